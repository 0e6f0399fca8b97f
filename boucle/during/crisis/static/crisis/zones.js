// The operational map: zones and markers on Leaflet, and drawing with Leaflet-Geoman into the form's `drawing` field.
(function () {
  'use strict';
  const holder = document.getElementById('zone-map');
  const form = document.getElementById('zone-form');
  const data = holder.dataset;
  const OVERLAP = 26; // pixels
  const layers = new Map(); // by key of the legend
  window.boucleMap(holder, document.getElementById('zone-drawing'), show, () => {});

  function show(shown) {
    const { L, map } = shown;
    holder.dispatchEvent(new CustomEvent('map:shown', { bubbles: true, detail: shown }));
    for (const { kind, geometry } of JSON.parse(document.getElementById('zone-shapes').textContent)) {
      const style = { className: 'zone ' + kind + (geometry.type.endsWith('Polygon') ? ' area' : ''), interactive: false };
      L.geoJSON(geometry, { style, pointToLayer: (_, at) => L.circleMarker(at, { radius: 2, ...style }) }).addTo(getLayer(shown, kind));
    }
    for (const at of JSON.parse(document.getElementById('help-points').textContent) || []) {
      L.circleMarker(at, { radius: 5, className: 'spot-help', interactive: false }).addTo(getLayer(shown, 'help'));
    }
    showPlaces(shown);
    if (!form) return;
    document.head.append(
      Object.assign(document.createElement('link'), { rel: 'stylesheet', href: data.pluginStyles }),
      Object.assign(document.createElement('script'), { src: data.plugin, onload: () => offerDrawing(shown) })
    );
  }

  // The keys of the legend that share a layer become its switch.
  function getLayer({ L, map }, shape) {
    const key = holder.querySelector(`.legend .spot-${shape}`)?.closest('li');
    if (!key) return map;
    if (layers.has(key)) return layers.get(key);
    const layer = L.layerGroup().addTo(map);
    const box = Object.assign(document.createElement('input'), { type: 'checkbox', checked: true });
    const label = document.createElement('label');
    box.addEventListener('change', () => (box.checked ? layer.addTo(map) : layer.remove()));
    label.append(box);
    for (const each of holder.querySelectorAll(`.legend [data-layer="${key.dataset.layer}"]`)) {
      label.appendChild(document.createElement('span')).append(...each.childNodes);
      if (each !== key) each.remove();
    }
    key.append(label);
    layers.set(key, layer);
    return layer;
  }

  // Rows come gravest first, and so do markers from the top. A marker counts those that it hides, and lists them.
  function showPlaces({ L, map, bindCard }) {
    const rows = [...holder.querySelectorAll('[data-lat]')];
    const markers = rows.map((row, index) => {
      const html = holder.querySelector(`.legend .spot-${row.dataset.shape}`).cloneNode(true);
      const icon = L.divIcon({ className: 'spot place', html, iconSize: [36, 36] });
      const options = { title: row.querySelector('a').textContent, icon, zIndexOffset: 5000 * (rows.length - index) };
      const marker = L.marker([row.dataset.lat, row.dataset.lon], options).addTo(getLayer({ L, map }, row.dataset.shape));
      return bindCard(marker, () => listAround(marker));
    });
    const project = marker => map.project(marker.getLatLng());

    function listAround(marker) {
      const card = Object.assign(document.createElement('div'), { className: 'map-popup' });
      rows.filter((_, index) => project(markers[index]).distanceTo(project(marker)) < OVERLAP).forEach(row => {
        const line = card.appendChild(document.createElement('p'));
        line.append(row.querySelector('a').cloneNode(true), document.createElement('br'), row.querySelector('td').textContent);
      });
      return card;
    }

    function countHidden() {
      const visible = [];
      for (const marker of markers.filter(each => map.hasLayer(each))) {
        const at = project(marker), key = marker.getElement().firstChild;
        const top = visible.find(other => other.at.distanceTo(at) < OVERLAP);
        delete key.dataset.count;
        marker.setOpacity(top ? 0 : 1);
        if (top) top.key.dataset.count = Number(top.key.dataset.count || 1) + 1;
        else visible.push({ at, key });
      }
    }
    map.on('zoomend', countHidden);
    holder.addEventListener('change', countHidden);
    countHidden();
  }

  // The field follows every point, so that the form can be sent without finishing the shape.
  function offerDrawing({ L, map, place, add }) {
    const field = form.elements.drawing;
    const isLine = () => form.elements.kind.value === 'road';
    const write = layer => {
      field.value = layer.getLatLngs().flat().map(at => `${at.lat.toFixed(5)},${at.wrap().lng.toFixed(5)}`).join(' ');
    };
    let drawn = null;
    L.PM.reInitLayer(map);
    map.pm.setGlobalOptions({ snappable: false, tooltips: false, allowSelfIntersection: true });
    const button = add('bottomleft', data.draw, () => {
      const wasBusy = field.value || map.pm.globalDrawModeEnabled();
      field.value = '';
      reset(!wasBusy);
    });
    button.classList.add('draws');

    function edit(layer) {
      drawn = layer;
      layer.on('pm:edit', () => write(layer)).pm.enable({ snappable: false });
    }

    function reset(startsDrawing) {
      const points = field.value.split(' ').map(pair => pair.split(',').map(Number))
        .filter(point => point.length === 2 && point.every(isFinite));
      map.pm.disableDraw();
      if (drawn) drawn.remove();
      if (points.length) edit((isLine() || points.length < 3 ? L.polyline : L.polygon)(points).addTo(map));
      else if (startsDrawing) map.pm.enableDraw(isLine() ? 'Line' : 'Polygon');
      const isBusy = Boolean(field.value || startsDrawing);
      button.textContent = isBusy ? data.erase : data.draw;
      place.classList.toggle('is-drawing', isBusy);
      document.getElementById('zone-help').hidden = !isBusy;
    }

    map.on('pm:drawstart', ({ workingLayer }) => workingLayer.on('pm:vertexadded', () => write(workingLayer)));
    map.on('pm:create', ({ layer }) => { write(layer); edit(layer); });
    form.addEventListener('change', event => {
      if (event.target.name === 'kind') reset(map.pm.globalDrawModeEnabled());
    });
    reset(false);
    if (drawn) map.fitBounds(drawn.getBounds(), { maxZoom: 17, padding: [44, 44] });
  }
})();
