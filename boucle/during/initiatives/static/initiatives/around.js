// The "Around me" button: on click, get the device's position and reload the list around it.
(function () {
  'use strict';
  var button = document.getElementById('autour');
  var statusLine = document.getElementById('autour-dit');
  if (!button || !navigator.geolocation || !window.isSecureContext) return; // browsers refuse geolocation over plain HTTP
  button.hidden = false;
  button.addEventListener('click', function () {
    statusLine.textContent = button.dataset.wait;
    navigator.geolocation.getCurrentPosition(function (position) {
      var query = new URLSearchParams(location.search);
      ['ou', 'zone', 'apres', 'rang'].forEach(function (name) { query.delete(name); });
      query.set('lat', position.coords.latitude.toFixed(5));
      query.set('lon', position.coords.longitude.toFixed(5));
      location.search = query.toString();
    }, function () { statusLine.textContent = button.dataset.refused; }, { timeout: 15000, maximumAge: 60000 });
  });
  // The home page's "Open near me" link counts as a click. Remove its fragment, so that Back does not ask again.
  if (location.hash === '#near') {
    history.replaceState(null, '', location.pathname + location.search);
    button.click();
  }
})();
