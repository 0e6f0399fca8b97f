// Show a table's rows on a map. Each row with `data-lat` becomes a pin whose popup repeats the row.
(function () {
  'use strict';
  var figure = document.getElementById('carte');
  if (!figure || !findRows().length) return;
  var button = figure.querySelector('button');
  figure.hidden = false;
  button.addEventListener('click', function () {
    button.disabled = true;
    window.boucleMap(figure, button, draw, function () { button.disabled = false; });
  });

  // Find the rows again at each click, because a live page may have changed them.
  function findRows() {
    return Array.prototype.slice.call(document.querySelectorAll('[data-lat]'));
  }

  function draw(shown) {
    var L = shown.L;
    var places = findRows().map(function (row) {
      var place = [Number(row.dataset.lat), Number(row.dataset.lon)];
      var name = row.querySelector('th').textContent.trim().replace(/\s+/g, ' ');
      var pin = L.marker(place, {
        title: name, alt: name, icon: L.divIcon({ className: 'spot one', html: '<span></span>', iconSize: [44, 44] })
      }).addTo(shown.map);
      shown.bindCard(pin, buildCard(row));
      return place;
    });
    shown.map.fitBounds(places, { padding: [44, 44], maxZoom: 16 });
    shown.place.focus();
  }

  // A popup has the row's name and links, its other cells under their headings, and directions.
  function buildCard(row) {
    var card = document.createElement('div');
    card.className = 'map-popup';
    var heading = document.createElement('h3');
    Array.prototype.forEach.call(row.querySelector('th').childNodes, function (part) { heading.appendChild(part.cloneNode(true)); });
    card.appendChild(heading);
    row.querySelectorAll('td[data-label]').forEach(function (cell) {
      if (cell.textContent.trim() === '–') return;
      var line = document.createElement('p');
      line.textContent = cell.dataset.label + ' : ' + cell.textContent.trim();
      card.appendChild(line);
    });
    var directions = figure.querySelector('template').content.cloneNode(true);
    directions.querySelectorAll('a').forEach(function (link) {
      link.href = link.getAttribute('href').replace(/LAT/g, row.dataset.lat).replace(/LON/g, row.dataset.lon);
    });
    card.appendChild(directions);
    return card;
  }
})();
