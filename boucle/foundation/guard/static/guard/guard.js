// Solve a proof of work while the user fills in the form, if the server asks for one. If the user finishes first, the
// submission waits for the proof.
(function () {
  'use strict';
  var form = document.querySelector('form[data-challenge]');
  if (!form || !window.Worker) return;
  var MAX_WAIT = 15000; // milliseconds; the form is then sent without a proof
  var isDone = false;
  var waiting = null;

  function finish(proof) {
    if (isDone) return;
    isDone = true;
    form.elements.proof.value = proof;
    if (!waiting) return;
    if (form.requestSubmit) form.requestSubmit(waiting.submitter);
    else form.submit();
  }

  function giveUp() { finish(''); }

  fetch(form.dataset.challenge).then(function (response) { return response.json(); }).then(function (challenge) {
    var worker = new Worker(form.dataset.worker);
    worker.onmessage = function (event) {
      worker.terminate();
      finish(event.data);
    };
    worker.onerror = giveUp;
    worker.postMessage(challenge);
  }).catch(giveUp);
  form.addEventListener('submit', function (event) {
    if (isDone || form.querySelector('[name=in_danger][value=yes]:checked')) return;
    event.preventDefault();
    waiting = event;
    window.setTimeout(giveUp, MAX_WAIT);
    form.querySelector('[role=status]').textContent = form.dataset.working;
  });
})();
