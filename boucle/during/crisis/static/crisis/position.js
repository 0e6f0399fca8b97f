// "I am there": asks the telephone where it is, on a press only, and sends it with the form.
(function () {
  'use strict';
  var place = document.getElementById('position');
  if (!place || !navigator.geolocation || !window.isSecureContext) return; // browsers refuse it over plain HTTP
  var statusLine = place.querySelector('[role=status]');
  var form = place.closest('form');
  place.hidden = false;
  place.querySelector('button').addEventListener('click', function () {
    statusLine.textContent = statusLine.dataset.wait;
    navigator.geolocation.getCurrentPosition(function (position) {
      form.elements.lat.value = position.coords.latitude.toFixed(5);
      form.elements.lon.value = position.coords.longitude.toFixed(5);
      form.elements.point.value = '';
      statusLine.textContent = statusLine.dataset.found;
    }, function () { statusLine.textContent = statusLine.dataset.refused; }, { enableHighAccuracy: true, timeout: 15000, maximumAge: 60000 });
  });
})();
