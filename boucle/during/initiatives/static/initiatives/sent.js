// The form was submitted, so delete its draft from this device.
(function () {
  'use strict';
  try { localStorage.removeItem('boucle:' + location.pathname); } catch (error) { /* no storage here */ }
})();
