// Without a basemap, the houses of the address base show where the streets are. `data-houses` gives their URL.
(() => {
  'use strict';
  const LABEL_ZOOM = 16;

  function showStreets({ L, map }, url) {
    const layer = L.layerGroup().addTo(map);
    let latest = 0;
    async function refresh() {
      const number = ++latest;
      const box = map.getBounds().pad(0.3);
      const response = await fetch(`${url}?box=${[box.getSouth(), box.getWest(), box.getNorth(), box.getEast()]}`);
      const { streets } = await response.json();
      if (number !== latest) return;
      layer.clearLayers();
      L.polyline(streets.flatMap(street => street.houses.map(house => [house, house])), { className: 'street', interactive: false }).addTo(layer);
      const taken = [];
      for (const street of streets) {
        const at = map.project(street);
        const gap = map.getZoom() < LABEL_ZOOM ? 60 : 20;
        if (taken.some(other => Math.abs(other.y - at.y) < gap && Math.abs(other.x - at.x) < 140)) continue;
        taken.push(at);
        const html = Object.assign(document.createElement('span'), { textContent: street.name });
        const icon = L.divIcon({ className: 'street-name', html, iconSize: [200, 16] });
        L.marker([street.lat, street.lon], { icon, interactive: false, keyboard: false, zIndexOffset: -4000 }).addTo(layer);
      }
    }
    map.on('moveend', refresh);
    refresh();
  }

  document.addEventListener('map:shown', ({ target, detail }) => {
    if (!target.dataset.tiles) showStreets(detail, target.closest('[data-houses]').dataset.houses);
  });
})();
