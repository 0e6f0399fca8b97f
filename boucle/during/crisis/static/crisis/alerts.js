// The alerts of a room while their page is open: what somebody else wrote or approved is shown by reading it again.
(function () {
  'use strict';
  var page = document.querySelector('[data-live]');
  if (!page) return;
  page.addEventListener('live', function (event) {
    if (event.detail.what === 'alert') livePage.reload();
  });
})();
