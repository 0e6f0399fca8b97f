// Draws an alert's area: each press on the map adds a corner to the `polygon` field.
(function () {
  'use strict';
  const holder = document.getElementById('area-map');
  const field = document.getElementById('id_polygon');
  if (!holder || !field) return;
  const [open, undo] = holder.querySelectorAll('button');
  holder.hidden = false;
  open.addEventListener('click', () => {
    open.disabled = true;
    window.boucleMap(holder, open, draw, () => { open.disabled = false; });
  });

  function draw({ L, map, place }) {
    const layer = L.layerGroup().addTo(map);
    const readRings = () => field.value.split('|').map(ring => ring.trim().split(/\s+/).map(pair => pair.split(',').map(Number))
      .filter(corner => corner.length === 2 && corner.every(isFinite)));
    const read = () => readRings().pop(); // of an area in several parts, only the last is edited
    function show() {
      layer.clearLayers();
      L.polygon(readRings().map(ring => [ring]), { className: 'reach', interactive: false }).addTo(layer);
      for (const corner of read()) L.circleMarker(corner, { radius: 5, className: 'reach', interactive: false }).addTo(layer);
    }
    function write(corners) {
      const format = ring => ring.map(corner => corner.map(degrees => degrees.toFixed(4)).join(',')).join(' ');
      field.value = [...readRings().slice(0, -1), corners].map(format).join(' | ');
      show();
    }
    const add = ({ lat, lng }) => write([...read(), [lat, lng]]);
    map.on('click', event => add(event.latlng));
    place.addEventListener('keydown', event => {
      if (event.key !== 'Enter' || event.target !== place) return;
      event.preventDefault();
      add(map.getCenter());
    });
    field.addEventListener('input', show);
    undo.addEventListener('click', () => write(read().slice(0, -1)));
    undo.hidden = false;
    show();
    if (read().length > 2) map.fitBounds(readRings().flat());
    place.focus();
  }
})();
