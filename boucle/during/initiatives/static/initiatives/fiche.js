// Enable the print button.
(function () {
  'use strict';
  var button = document.getElementById('imprimer');
  if (!button || !window.print) return;
  button.hidden = false;
  button.addEventListener('click', function () { window.print(); });
})();
