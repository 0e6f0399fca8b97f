// What all interactive maps share: streets, borders, the town's layers, aerial photos, geolocation and popups.
(function () {
  'use strict';
  var SVG = 'http://www.w3.org/2000/svg';

  // Replace the element `old` with a map. If it holds a static map, open on the same area.
  window.boucleLeaflet = function (data, old, ground) {
    var L = window.L;
    var base = old.querySelector('[data-frame]');
    var place = document.createElement('div');
    place.className = 'leaflet-place';
    place.setAttribute('role', 'application');
    place.setAttribute('aria-label', data.label);
    place.tabIndex = 0;
    old.replaceWith(place);
    var map = L.map(place, { zoomSnap: 0.5, attributionControl: false, zoomControl: false, maxZoom: 19 });
    L.control.zoom({ zoomInTitle: data.nearer, zoomOutTitle: data.farther }).addTo(map);
    if (data.tiles || data.photos) L.control.attribution({ prefix: data.zooms ? data.hatched : false }).addTo(map);
    if (data.tiles) (data.zooms ? createStreetLayer(L, data) : createExternalLayer(L, data)).addTo(map);
    map.fitBounds(base ? parseBox(base.dataset.frame) : [[ground.box[1], ground.box[0]], [ground.box[3], ground.box[2]]]);
    if (ground.svg) L.svgOverlay(drawBorders(ground), ground.bounds, { className: data.tiles ? 'borders over' : 'borders' }).addTo(map);
    labelTowns(L, map, ground.towns);
    offerLayers(L, map, place, data, ground);
    // Resize the map for printing, so that it stays centred.
    window.matchMedia('print').addEventListener('change', function () { map.invalidateSize({ animate: false }); });
    return createHelpers(L, map, place, data);
  };

  function parseBox(text) {
    var sides = text.split(',').map(Number);
    return [sides.slice(0, 2), sides.slice(2)];
  }

  // Put a checkbox under the map for each layer. Nothing is fetched until one is ticked.
  function offerLayers(L, map, place, data, ground) {
    var urls = ('staff' in data ? ground.staffLayers : ground.layers) || {};
    var row = Object.assign(document.createElement('div'), { className: 'map-layers cluster screen' });
    map.createPane('zones').style.zIndex = 350; // under what the page draws

    function offer(text, key, build) {
      var label = Object.assign(document.createElement('label'), { className: 'choice' });
      var box = Object.assign(document.createElement('input'), { type: 'checkbox' });
      var note = document.createElement('small');
      var built = null;
      note.setAttribute('role', 'status');
      label.append(box, Object.assign(document.createElement('i'), { className: 'layer-key is-' + key }), text, note);
      row.append(label);
      box.addEventListener('change', function () {
        note.textContent = '';
        built = built || build(note);
        built.then(function (layer) {
          if (box.checked) layer.addTo(map);
          else layer.remove();
          if (layer.getLayers && !layer.getLayers().length) note.textContent = data.unmapped;
        }, function () {
          built = null;
          box.checked = false;
          note.textContent = data.unavailable;
        });
      });
    }

    Object.keys(urls).forEach(function (key) {
      offer(data[key], key, function () {
        return fetch(urls[key]).then(function (response) { return response.json(); }).then(function (found) {
          return L.layerGroup(found.items.map(function (item) { return drawItem(L, item); }));
        });
      });
    });
    if (data.photos) offer(data.photosLabel, 'photos', function (note) { return Promise.resolve(createPhotoLayer(L, place, data, note)); });
    // The map may be in a form, which must not take these boxes for its own fields.
    L.DomEvent.on(row, 'input change', L.DomEvent.stopPropagation);
    if (row.firstChild) place.after(row);
  }

  // A name shows on hover or touch. Clicks still reach the map, where they may place a pin or a corner.
  function drawItem(L, item) {
    var text = item.name + ' · ' + item.kind;
    var layer = L.geoJSON(item.geometry, {
      pane: 'zones', className: 'hazard',
      pointToLayer: function (_, at) { return L.circleMarker(at, { radius: 7, className: 'town-place' }); }
    });
    return layer.bindTooltip(Object.assign(document.createElement('span'), { textContent: text }), { sticky: true });
  }

  // The photos go under the street names, in place of the streets.
  function createPhotoLayer(L, place, data, note) {
    var options = { attribution: data.photosCredit, maxZoom: 19, referrerPolicy: 'strict-origin', zIndex: 0 };
    var wms = { layers: data.photosLayer, format: 'image/jpeg', version: '1.3.0' };
    var layer = data.photosLayer ? L.tileLayer.wms(data.photos, Object.assign(wms, options)) : L.tileLayer(data.photos, options);
    layer.on('tileload', function () { place.classList.toggle('has-photos', Boolean(layer._map)); note.textContent = ''; });
    layer.on('tileerror', function () { note.textContent = data.unavailable; });
    return layer.on('remove', function () { place.classList.remove('has-photos'); });
  }

  // Show the pins, zones and dots of a static map at the same positions.
  function copyMarks(L, map, svg) {
    var corners = L.latLngBounds(parseBox(svg.querySelector('[data-corners]').dataset.corners));
    var origin = map.project(corners.getNorthWest(), 0);
    var scale = (map.project(corners.getSouthEast(), 0).x - origin.x) / svg.viewBox.baseVal.width;
    var overlay = document.createElementNS(SVG, 'svg');
    overlay.setAttribute('viewBox', svg.getAttribute('viewBox'));
    overlay.append.apply(overlay, svg.querySelectorAll('.zone, .dots'));
    L.svgOverlay(overlay, corners, { className: 'room-map copied' }).addTo(map);
    svg.querySelectorAll('.pin, .dot').forEach(function (pin) {
      var isDot = pin.matches('.dot');
      var at = isDot ? [pin.cx.baseVal.value, pin.cy.baseVal.value] : pin.getAttribute('d').match(/-?[\d.]+/g).slice(0, 2).map(Number);
      var link = pin.closest('a');
      var title = link ? link.getAttribute('aria-label') : pin.textContent;
      L.marker(map.unproject(origin.add(L.point(at).multiplyBy(scale)), 0), {
        title: title, keyboard: Boolean(link), icon: L.divIcon({ className: 'spot one', html: '<span></span>', iconSize: [44, 44] })
      }).on('click keypress', function () { if (link) location.hash = link.getAttribute('href'); }).addTo(map);
    });
  }

  function createHelpers(L, map, place, data) {
    var here = null; // the marker of the user's position, once located
    var isPopupOpen = false;
    map.on('popupopen', function (event) {
      var link = event.popup.getElement().querySelector('.map-popup a');
      event.popup.getElement().querySelector('.leaflet-popup-close-button').setAttribute('aria-label', data.close);
      isPopupOpen = true;
      if (link) link.focus({ preventScroll: true });
    });
    map.on('popupclose', function () {
      isPopupOpen = false;
      place.focus({ preventScroll: true });
    });

    // Add a button to the map, and return it.
    function add(position, label, act) {
      var control = L.control({ position: position });
      var button = document.createElement('button');
      control.onAdd = function () {
        button.type = 'button';
        button.className = 'map-button';
        button.textContent = label;
        L.DomEvent.disableClickPropagation(button);
        button.addEventListener('click', function () { act(button); });
        return button;
      };
      control.addTo(map);
      return button;
    }

    // Attach a popup to a marker.
    function bindCard(marker, card) {
      return marker.unbindPopup().bindPopup(card, { minWidth: 220, maxWidth: 280, maxHeight: 260, autoPanPaddingTopLeft: [8, 108] });
    }

    // Fetch a marker's popup from a URL and open it, adding the distance from the user if they are located.
    function openCard(marker, url) {
      fetch(url).then(function (response) {
        if (!response.ok) throw new Error(response.status);
        return response.text();
      }).then(function (html) {
        var card = document.createElement('div');
        card.className = 'map-popup';
        card.innerHTML = html;
        var away = card.querySelector('.away');
        if (away && here) away.textContent = data.away.replace('NN', formatDistance(map.distance(here.getLatLng(), marker.getLatLng())));
        bindCard(marker, card).openPopup();
      });
    }

    if (navigator.geolocation) {
      add('topright', data.here, function (button) {
        navigator.geolocation.getCurrentPosition(function (position) {
          if (here) here.remove();
          here = L.marker([position.coords.latitude, position.coords.longitude], {
            title: data.here, alt: data.here, keyboard: false, zIndexOffset: 2000,
            icon: L.divIcon({ className: 'spot here', html: '<span></span>', iconSize: [24, 24] })
          }).addTo(map);
          map.setView(here.getLatLng(), Math.max(16, map.getZoom()));
        }, function () { button.textContent = data.refused; }, { timeout: 15000, maximumAge: 60000 });
      });
    }
    return {
      L: L, map: map, place: place, add: add, bindCard: bindCard, openCard: openCard,
      copyMarks: function (svg) { copyMarks(L, map, svg); place.focus(); },
      isPopupOpen: function () { return isPopupOpen; }
    };
  }

  function formatDistance(metres) {
    var kilometres = metres / 1000;
    var language = document.documentElement.lang;
    return metres < 950 ? Math.round(metres / 50) * 50 + ' m'
      : kilometres.toLocaleString(language, { maximumFractionDigits: kilometres < 10 ? 1 : 0 }) + ' km';
  }

  // Third-party tile servers require a referrer. Send only the site's origin, not the page's URL.
  function createExternalLayer(L, data) {
    return L.tileLayer(data.tiles, { attribution: data.attribution, maxZoom: 19, referrerPolicy: 'strict-origin', className: 'third-party' });
  }

  // This server's tiles are SVG stored for some zooms only. They are enlarged for the other zooms.
  function createStreetLayer(L, data) {
    var zooms = data.zooms.split(' ').map(Number);

    function getStoredZoom(zoom) {
      return zooms.filter(function (each) { return each <= zoom; }).pop() || zooms[0];
    }

    var Streets = L.TileLayer.extend({
      getTileSize: function () {
        var side = 256 * Math.pow(2, this._tileZoom - getStoredZoom(this._tileZoom));
        return L.point(side, side);
      },
      getTileUrl: function (tile) {
        return L.Util.template(this._url, { z: getStoredZoom(tile.z), x: tile.x, y: tile.y });
      },
      // An image cannot use the site's font, so the names are taken out of it and into the page.
      createTile: function (coords, done) {
        // A saved copy opened from a disk may show files but not read them.
        if (location.protocol === 'file:') return L.TileLayer.prototype.createTile.call(this, coords, done);
        var tile = document.createElement('div');
        tile.className = 'street-tile step-' + Math.min(3, coords.z - getStoredZoom(coords.z));
        tile.setAttribute('aria-hidden', 'true');
        fetch(this.getTileUrl(coords)).then(function (response) {
          if (!response.ok) throw new Error(response.status);
          return response.text();
        }).then(function (svg) {
          var names = /<g[ >].*<\/g>/s;
          var image = Object.assign(new Image(), { alt: '', src: 'data:image/svg+xml,' + encodeURIComponent(svg.replace(names, '')) });
          tile.innerHTML = svg.slice(0, svg.indexOf('>') + 1) + (svg.match(names) || '') + '</svg>';
          tile.prepend(image);
          return image.decode();
        }).then(function () { done(null, tile); }, function (error) { done(error, tile); });
        return tile;
      },
      _abortLoading: function () {}, // Leaflet's own would remove every tile that is not a loaded image
      // While new tiles load, those of the previous zoom stay visible under them.
      _retainParent: function (x, y, z, least) {
        var step = Math.pow(2, getStoredZoom(z) - getStoredZoom(z - 1));
        var tile = this._tiles[Math.floor(x / step) + ':' + Math.floor(y / step) + ':' + (z - 1)];
        if (tile && (tile.active || tile.loaded)) tile.retain = true;
        if (tile && tile.active) return true;
        return z - 1 > least && this._retainParent(Math.floor(x / step), Math.floor(y / step), z - 1, least);
      },
      _retainChildren: function (x, y, z, most) {
        var step = Math.pow(2, getStoredZoom(z + 1) - getStoredZoom(z));
        for (var i = x * step; i < (x + 1) * step; i += 1) {
          for (var j = y * step; j < (y + 1) * step; j += 1) {
            var tile = this._tiles[i + ':' + j + ':' + (z + 1)];
            if (tile && (tile.active || tile.loaded)) tile.retain = true;
            else if (z + 1 < most) this._retainChildren(i, j, z + 1, most);
          }
        }
      }
    });
    return new Streets(data.tiles, { attribution: data.attribution, minZoom: zooms[0], maxZoom: 19 });
  }

  // Label the towns that the tiles do not name, largest first, skipping labels that would overlap.
  function labelTowns(L, map, towns) {
    var layer = L.layerGroup().addTo(map);

    function place() {
      var taken = towns.filter(function (town) { return town.onTile; }).map(function (town) {
        var at = map.project([town.lat, town.lon]);
        return { x: at.x, y: at.y, half: 7 * town.name.length };
      });
      layer.clearLayers();
      towns.forEach(function (town) {
        if (town.onTile) return;
        var at = map.project([town.lat, town.lon]);
        var half = 5 * town.name.length;
        if (taken.some(function (other) { return Math.abs(other.y - at.y) < 24 && Math.abs(other.x - at.x) < half + other.half; })) return;
        taken.push({ x: at.x, y: at.y, half: half });
        var name = document.createElement('span');
        name.textContent = town.name;
        L.marker([town.lat, town.lon], {
          interactive: false, keyboard: false, zIndexOffset: -5000,
          icon: L.divIcon({ className: 'town-name', html: name, iconSize: [2 * half, 20] })
        }).addTo(layer);
      });
    }
    place();
    map.on('zoomend', place);
  }

  function drawBorders(ground) {
    var svg = document.createElementNS(SVG, 'svg');
    svg.setAttribute('viewBox', ground.svg);
    svg.setAttribute('preserveAspectRatio', 'none');
    ground.paths.forEach(function (each) {
      var path = document.createElementNS(SVG, 'path');
      path.setAttribute('d', each.d);
      svg.appendChild(path);
    });
    return svg;
  }
})();
