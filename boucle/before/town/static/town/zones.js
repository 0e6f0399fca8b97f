// Draw a hazard zone corner by corner. The form's `drawing` field follows, as GeoJSON.
(function () {
  'use strict';
  const holder = document.getElementById('zone-map');
  const field = document.getElementById('zone-form').elements.drawing;
  holder.hidden = false;
  window.boucleMap(holder, document.getElementById('zone-drawing'), show, () => { holder.hidden = true; });

  function show({ L, map, add }) {
    // Show the zones that exist already. Clicking the label instead would scroll the page down to it.
    holder.querySelector('.map-layers .is-zones').parentNode.control.click();
    const corners = field.value ? JSON.parse(field.value).coordinates[0].slice(0, -1) : [];
    const layer = L.layerGroup().addTo(map);

    function redraw() {
      const points = corners.map(([lon, lat]) => [lat, lon]);
      layer.clearLayers();
      L.polygon(points, { interactive: false }).addTo(layer);
      points.forEach(point => L.circleMarker(point, { radius: 5, interactive: false }).addTo(layer));
      field.value = corners.length > 2 ? JSON.stringify({ type: 'Polygon', coordinates: [[...corners, corners[0]]] }) : '';
    }

    map.doubleClickZoom.disable();
    map.on('click', ({ latlng }) => { corners.push([latlng.wrap().lng, latlng.lat]); redraw(); });
    add('bottomleft', holder.dataset.undo, () => { corners.pop(); redraw(); });
    redraw();
  }
})();
