// The interactive map of a list. Leaflet is loaded on a click, or at once if the URL has vue=carte.
(function () {
  'use strict';
  var figure = document.getElementById('carte');
  var button = document.getElementById('mobile');
  if (!figure || !button) return;
  button.hidden = false;
  var isPressed = false;
  button.addEventListener('click', function () { isPressed = true; load(); });
  if (figure.dataset.view === 'carte') window.addEventListener('load', load);

  function load() {
    button.disabled = true;
    window.boucleMap(figure, figure.querySelector('svg'), draw, function () { button.disabled = false; });
  }

  function draw(shown) {
    var L = shown.L;
    var map = shown.map;
    var data = figure.dataset;
    button.parentNode.remove();
    var layer = L.layerGroup().addTo(map);
    var lastRequest = 0;

    function marker(spot) {
      var label = spot.title || data.many.replace('NN', spot.more ? spot.count + '+' : spot.count);
      var countText = spot.card ? '' : (spot.more ? spot.count + '+' : String(spot.count));
      var pin = L.marker([spot.lat, spot.lon], {
        title: label, alt: label, keyboard: true,
        icon: L.divIcon({ className: spot.card ? 'spot one' : 'spot many', html: '<span>' + countText + '</span>', iconSize: [44, 44] })
      });
      pin.on('click keypress', function (event) {
        if (event.originalEvent && event.originalEvent.key && event.originalEvent.key !== 'Enter') return;
        if (spot.card) shown.openCard(pin, spot.card);
        else if (spot.list) location.search = spot.list;
        else if (map.getZoom() === map.getMaxZoom()) search(spot.box.map(formatDegrees).join(','));
        else map.fitBounds([[spot.box[1], spot.box[0]], [spot.box[3], spot.box[2]]]);
      });
      return pin;
    }

    function box() {
      var bounds = map.getBounds();
      return [bounds.getWest(), bounds.getSouth(), bounds.getEast(), bounds.getNorth()].map(formatDegrees).join(',');
    }

    function formatDegrees(side) { return side.toFixed(5); }

    // Search within a box, keeping the page's other filters.
    function search(zone) {
      var query = new URLSearchParams(location.search);
      ['ou', 'lat', 'lon', 'distance', 'apres', 'rang'].forEach(function (name) { query.delete(name); });
      query.set('zone', zone);
      location.search = query.toString();
    }

    function refresh() {
      var number = lastRequest += 1;
      var url = data.clusters + (data.clusters.indexOf('?') < 0 ? '?' : '&');
      fetch(url + 'z=' + Math.round(map.getZoom()) + '&box=' + box()).then(function (response) {
        return response.json();
      }).then(function (found) {
        if (number !== lastRequest || shown.isPopupOpen()) return;
        layer.clearLayers();
        found.clusters.forEach(function (spot) { marker(spot).addTo(layer); });
      });
    }

    refresh();
    map.on('moveend popupclose', refresh);
    map.once('dragend zoomend', function () {
      shown.add('bottomleft', data.search, function () { search(box()); });
    });
    if (isPressed) shown.place.focus();
  }
})();
