// Code shared by all interactive maps: loading Leaflet on demand, tiles, borders, geolocation and popups.
(function () {
  'use strict';

  // Replace the element `old` with a map, then call `ready` with the map and its helper functions.
  window.boucleMap = function (holder, old, ready, failed) {
    var data = holder.dataset;
    data.styles.split(' ').forEach(function (url) {
      var link = document.createElement('link');
      link.rel = 'stylesheet';
      link.href = url;
      document.head.appendChild(link);
    });
    var script = document.createElement('script');
    script.src = data.script;
    script.onload = function () {
      fetch(data.outline).then(function (response) { return response.json(); }).then(draw).catch(failed);
    };
    script.onerror = failed;
    document.head.appendChild(script);

    function draw(ground) {
      var L = window.L;
      var place = document.createElement('div');
      place.className = 'leaflet-place';
      place.setAttribute('role', 'application');
      place.setAttribute('aria-label', data.label);
      place.tabIndex = 0;
      old.replaceWith(place);
      var map = L.map(place, { zoomSnap: 0.5, attributionControl: false, zoomControl: false, maxZoom: 19 });
      L.control.zoom({ zoomInTitle: data.nearer, zoomOutTitle: data.farther }).addTo(map);
      if (data.tiles) {
        L.control.attribution({ prefix: data.zooms ? data.hatched : false }).addTo(map);
        (data.zooms ? createStreetLayer(L, data) : createExternalLayer(L, data)).addTo(map);
      }
      map.fitBounds([[ground.box[1], ground.box[0]], [ground.box[3], ground.box[2]]]);
      if (ground.svg) L.svgOverlay(drawBorders(ground), ground.bounds, { className: data.tiles ? 'ground over' : 'ground' }).addTo(map);
      labelTowns(L, map, ground.towns);
      // Resize the map for printing, so that it stays centred.
      window.matchMedia('print').addEventListener('change', function () { map.invalidateSize({ animate: false }); });
      ready(createHelpers(L, map, place, data));
    }
  };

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
    return L.tileLayer(data.tiles, { attribution: data.attribution, maxZoom: 19, referrerPolicy: 'strict-origin' });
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
    var name = 'http://www.w3.org/2000/svg';
    var svg = document.createElementNS(name, 'svg');
    svg.setAttribute('viewBox', ground.svg);
    svg.setAttribute('preserveAspectRatio', 'none');
    ground.paths.forEach(function (each) {
      var path = document.createElementNS(name, 'path');
      path.setAttribute('d', each.d);
      svg.appendChild(path);
    });
    return svg;
  }
})();
