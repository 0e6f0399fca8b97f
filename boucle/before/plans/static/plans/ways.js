// Show each slider's value beside it, and tick a slider's box when it moves.
(function () {
  'use strict';
  document.querySelectorAll('.place').forEach(function (place) {
    var box = place.querySelector('[type=checkbox]');
    place.querySelectorAll('[type=range]').forEach(function (slider) {
      slider.addEventListener('input', function () {
        place.querySelector('output[for="' + slider.id + '"]').value = slider.value;
        box.checked = true;
      });
    });
  });
})();
