// The live board: show other people's cards, run the timer and submit forms without reloading. Drafts survive a lost
// network and a change of step.
(function () {
  'use strict';
  var page = document.querySelector('[data-live]');
  var board = document.querySelector('.board');
  if (!page) return;

  page.addEventListener('live', function (event) {
    var told = event.detail;
    if (told.step !== undefined) return livePage.reload(window.location.pathname);
    if (told.card && board && String(told.on) === board.dataset.step) showCard(told);
    if (told.seconds !== undefined) startClock(told.seconds, told.paused);
    if (told.answered !== undefined) showAnswered(told.answered);
  });

  function showCard(told) {
    var old = document.getElementById('card-' + told.card);
    if (told.aside) return old && old.remove();
    var list = board.querySelector('[data-lane="' + told.lane + '"]') || board.querySelector('[data-lane]');
    if (!list) return;
    var card = old || document.createElement('li');
    card.id = 'card-' + told.card;
    card.dataset.card = told.card;
    card.textContent = told.text;
    if (told.by) {
      var by = document.createElement('small');
      by.className = 'soft by';
      by.textContent = told.by;
      card.appendChild(by);
    }
    if (card.parentNode !== list) list.appendChild(card);
    card.classList.add('new');
    window.setTimeout(function () { card.classList.remove('new'); }, 1500);
  }

  function showAnswered(number) {
    var place = document.querySelector('[data-answered]');
    if (place) place.textContent = place.textContent.replace(/\d+/, number);
  }

  // Timer

  var clock = document.querySelector('.clock[data-seconds]');
  var timer = null;
  function startClock(seconds, isPaused) {
    if (!clock) return;
    var end = Date.now() + seconds * 1000;
    window.clearInterval(timer);
    function show() {
      var left = Math.max(0, Math.round((end - Date.now()) / 1000));
      clock.textContent = Math.floor(left / 60) + ':' + String(left % 60).padStart(2, '0');
      clock.classList.toggle('late', left === 0);
    }
    show();
    if (!isPaused) timer = window.setInterval(show, 1000);
  }
  if (clock) startClock(Number(clock.dataset.seconds), clock.dataset.paused !== undefined);

  // Drafts

  document.querySelectorAll('form[data-draft]').forEach(function (form) {
    var text = form.querySelector('textarea');
    var name = 'workshop-draft-' + form.dataset.draft;
    text.value = text.value || window.sessionStorage.getItem(name) || '';
    text.addEventListener('input', function () { window.sessionStorage.setItem(name, text.value); });
    if (!form.querySelector('.said')) { // a full-page submission: clear the draft
      form.addEventListener('submit', function () { window.sessionStorage.removeItem(name); });
    }
    form.addEventListener('queued', function () {
      window.sessionStorage.removeItem(name);
      text.value = '';
      text.focus();
      var key = form.querySelector('[name="form_key"]');
      if (key) key.value = createKey();
    });
  });

  document.querySelectorAll('form').forEach(function (form) {
    var said = form.querySelector('.said');
    if (!said) return;
    form.addEventListener('submit', function (event) {
      event.preventDefault();
      var text = form.querySelector('textarea');
      var input = text ? text.value : '';
      said.textContent = page.dataset.waiting;
      var latest = form.latestWrite = livePage.send(form, input || form.querySelector('.button').textContent, event.submitter);
      form.dispatchEvent(new Event('queued'));
      latest.then(function (error) {
        if (latest !== form.latestWrite) return;
        said.textContent = error || page.dataset.sent;
        if (error && text && !text.value) text.value = input;
      });
    });
  });

  // A UUID without hyphens. `crypto.randomUUID` does not exist over plain HTTP.
  function createKey() {
    return Array.from(crypto.getRandomValues(new Uint8Array(16)), function (byte) { return byte.toString(16).padStart(2, '0'); }).join('');
  }
})();
