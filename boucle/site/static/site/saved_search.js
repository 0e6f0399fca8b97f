// Search in a static copy: filter the page's own list, and show the matching places on a map.
(function () {
  'use strict';
  var input = document.getElementById('quoi');
  var count = document.getElementById('saved-count');
  var holder = document.getElementById('saved-map');
  var rows = Array.from(document.querySelectorAll('#saved-entries > li'));
  var texts = rows.map(function (row) { return ' ' + split(row.textContent + ' ' + row.dataset.words).join(' '); });
  var shown = null;
  var pins = null;

  function split(text) {
    var folded = text.toLowerCase().normalize('NFD').replace(/\p{M}/gu, '').replace(/œ/g, 'oe');
    return folded.match(/[\p{L}\p{N}]+/gu) || [];
  }

  // Show the rows in which every query word is the start of a word. A plural also matches its singular.
  function filter() {
    var words = split(input.value).map(function (word) { return new RegExp(' ' + word.replace(/(...)([sx])$/, '$1($2| |$$)')); });
    var found = rows.filter(function (row, index) {
      row.hidden = !words.every(function (word) { return word.test(texts[index]); });
      return !row.hidden;
    });
    count.textContent = count.dataset.text.replace('NN', found.length);
    if (shown) draw(found.filter(function (row) { return row.dataset.lat; }));
  }

  function draw(places) {
    pins.clearLayers();
    places.forEach(function (row) {
      var card = document.createElement('div');
      card.className = 'map-popup';
      card.innerHTML = row.innerHTML;
      var name = row.firstElementChild.textContent;
      var icon = shown.L.divIcon({ className: 'spot one', html: '<span></span>', iconSize: [44, 44] });
      var pin = shown.L.marker([Number(row.dataset.lat), Number(row.dataset.lon)], { title: name, alt: name, icon: icon });
      shown.bindCard(pin.addTo(pins), card);
    });
    if (places.length) shown.map.fitBounds(pins.getBounds(), { padding: [44, 44], maxZoom: 16, animate: false });
  }

  input.value = new URLSearchParams(location.search).get('q') || '';
  input.addEventListener('input', filter);
  filter();
  if (!document.querySelector('[data-lat]')) return;
  window.addEventListener('load', function () {
    window.boucleMap(holder, holder.firstElementChild, function (tools) {
      shown = tools;
      pins = tools.L.featureGroup().addTo(tools.map);
      // The map has no height until its stylesheet has loaded, so redraw it when it is resized.
      new ResizeObserver(function () { tools.map.invalidateSize(); filter(); }).observe(tools.place);
    }, function () { holder.hidden = true; });
  });
})();
