// "Around me": asks the device where it is, on a click only, and goes to the same list around that point.
(function () {
  'use strict';
  var button = document.getElementById('autour');
  var said = document.getElementById('autour-dit');
  if (!button || !navigator.geolocation || !window.isSecureContext) return; // browsers refuse it over plain HTTP
  button.hidden = false;
  button.addEventListener('click', function () {
    said.textContent = button.dataset.wait;
    navigator.geolocation.getCurrentPosition(function (position) {
      var query = new URLSearchParams(location.search);
      ['ou', 'zone', 'apres', 'rang'].forEach(function (name) { query.delete(name); });
      query.set('lat', position.coords.latitude.toFixed(5));
      query.set('lon', position.coords.longitude.toFixed(5));
      location.search = query.toString();
    }, function () { said.textContent = button.dataset.refused; }, { timeout: 15000, maximumAge: 60000 });
  });
  // The home page's "Open near me" is that click. The fragment is dropped, so that going back does not ask again.
  if (location.hash === '#near') {
    history.replaceState(null, '', location.pathname + location.search);
    button.click();
  }
})();
