// Pick a point by clicking on a map. If the form has a radius field, draw that circle around the point.
(function () {
  'use strict';
  var holder = document.getElementById('epingle');
  var field = document.getElementById('id_point');
  if (!holder || !field) return;
  var radius = document.getElementById(holder.dataset.radius || '');
  var button = holder.querySelector('button');
  holder.hidden = false;
  button.addEventListener('click', function () {
    button.disabled = true;
    window.boucleMap(holder, button, choose, function () { button.disabled = false; });
  });

  function choose(shown) {
    var L = shown.L;
    var map = shown.map;
    var pin = null;
    var circle = null;

    function placePin(where) {
      if (pin) pin.remove();
      if (radius) draw(where);
      pin = L.marker(where, { keyboard: false, icon: L.divIcon({ className: 'spot one', html: '<span></span>', iconSize: [44, 44] }) }).addTo(map);
    }

    function draw(where) {
      if (circle) circle.remove();
      var metres = 1000 * (Number(radius.value) || 1);
      circle = L.circle(where, { radius: metres, className: 'reach', interactive: false }).addTo(map);
    }

    function selectPoint(where) {
      placePin(where);
      field.value = where.lat.toFixed(5) + ', ' + where.lng.toFixed(5);
      field.dispatchEvent(new Event('change', { bubbles: true }));
    }

    var entered = field.value.split(',').map(Number);
    if (entered.length === 2 && entered.every(isFinite) && field.value) { placePin(entered); map.setView(entered, 17); }
    if (radius) {
      radius.addEventListener('input', function () {
        if (!pin) return;
        draw(pin.getLatLng());
        map.fitBounds(circle.getBounds());
      });
    }
    map.on('click', function (event) { selectPoint(event.latlng); });
    shown.place.addEventListener('keydown', function (event) {
      if (event.key !== 'Enter' || event.target !== shown.place) return;
      event.preventDefault();
      selectPoint(map.getCenter());
    });
    holder.dispatchEvent(new CustomEvent('map:shown', { bubbles: true, detail: shown }));
    shown.place.focus();
  }
})();
