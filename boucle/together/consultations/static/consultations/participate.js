// Optional enhancements for participants: drafts and votes survive a lost network, and totals update live.
(function () {
  'use strict';
  var prefix = 'boucle:part:';

  function load(key) {
    try { return JSON.parse(localStorage.getItem(prefix + key)); } catch (error) { return null; }
  }
  function store(key, value) {
    try {
      if (value === null) localStorage.removeItem(prefix + key);
      else localStorage.setItem(prefix + key, JSON.stringify(value));
    } catch (error) { /* storage is unavailable: the values stay in the form */ }
  }

  document.addEventListener('outbox:settled', function (event) {
    if (!event.detail.answer.error) store('typed:' + event.detail.item.url, null);
  });

  // Keep a form's draft until the server accepts it, which shows as a different page without errors.
  var submitted = load('submitted');
  var currentForm = document.querySelector('form[data-keep]');
  if (submitted && !document.querySelector('main [role=alert]') && !(currentForm && currentForm.dataset.keep === submitted)) {
    store('typed:' + submitted, null);
    store('submitted', null);
  }
  Array.prototype.forEach.call(document.querySelectorAll('form[data-keep]'), function (form) {
    var key = 'typed:' + form.dataset.keep;
    function listValues() {
      return Array.from(new FormData(form).entries()).filter(function (pair) {
        return pair[0] !== 'csrfmiddlewaretoken' && pair[0] !== 'key';
      });
    }
    var before = JSON.stringify(listValues());
    var draft = load(key);
    var hasError = document.querySelector('main [role=alert]');
    if (draft && !hasError && draft.before === before && JSON.stringify(draft.typed) !== before) {
      Array.prototype.forEach.call(form.elements, function (field) {
        if (!field.name || field.type === 'hidden' || field.type === 'submit') return;
        var values = draft.typed.filter(function (pair) { return pair[0] === field.name; }).map(function (pair) { return pair[1]; });
        if (field.type === 'radio' || field.type === 'checkbox') field.checked = values.indexOf(field.value) >= 0;
        else field.value = values[0] || '';
      });
      document.getElementById('restored-draft').hidden = false;
    } else {
      store(key, null);
      if (load('submitted') === form.dataset.keep) store('submitted', null);
    }
    form.addEventListener('input', function () { store(key, { before: before, typed: listValues() }); });
    form.addEventListener('change', function () { store(key, { before: before, typed: listValues() }); });
    form.addEventListener('submit', function (event) {
      if (navigator.onLine) {
        store('submitted', form.dataset.keep);
        return;
      }
      event.preventDefault();
      outbox.send(form, document.querySelector('h1').textContent.trim(), event.submitter);
    });
  });

  // Offline voting: queue the vote, and show the next of the statements embedded in the page.
  function nextOffline(form) {
    var list = document.getElementById('suite');
    var remaining = list ? JSON.parse(list.textContent).slice(1) : [];
    if (list) list.textContent = JSON.stringify(remaining);
    if (!remaining.length) { form.hidden = true; return; }
    form.elements.item.value = remaining[0].number;
    form.querySelector('.statement').textContent = '« ' + remaining[0].text + ' »';
    var left = form.querySelector('[data-left]');
    if (left) {
      left.dataset.left -= 1;
      left.textContent = left.textContent.replace(/\d+/, left.dataset.left);
    }
  }
  function queueVote(event) {
    var form = event.target.closest ? event.target.closest('form[data-votes]') : null;
    if (!form) return;
    var trigger = event.detail.requestConfig && event.detail.requestConfig.triggeringEvent;
    outbox.send(form, form.querySelector('.statement').textContent, trigger && trigger.submitter);
    nextOffline(form);
  }
  document.addEventListener('htmx:sendError', queueVote);
  document.addEventListener('htmx:timeout', queueVote);
  document.addEventListener('htmx:responseError', function (event) {
    if (event.detail.xhr.status < 500) location.reload(); // the reloaded page explains the error
    else queueVote(event);
  });
  document.addEventListener('htmx:beforeRequest', function (event) {
    if (navigator.onLine) return;
    event.preventDefault();
    queueVote(event);
  });

  // Ballots: show the remaining dots or budget.
  var ballot = document.querySelector('form[data-ballot]');
  if (ballot) {
    var counter = ballot.querySelector('[data-till]');
    var kind = ballot.dataset.ballot;
    var limit = ballot.dataset.most === '' ? null : Number(ballot.dataset.most);
    var money = new Intl.NumberFormat(document.documentElement.lang, { style: 'currency', currency: 'EUR', maximumFractionDigits: 0 });
    var count = function () {
      if (!counter || limit === null || kind === 'ranking' || kind === 'one') return;
      var placed = 0;
      Array.prototype.forEach.call(ballot.querySelectorAll('.options > li'), function (line) {
        var field = line.querySelector('input');
        var cost = line.querySelector('[data-cost]');
        if (field.type === 'checkbox') placed += field.checked ? (kind === 'knapsack' ? Number(cost ? cost.dataset.cost : 0) : 1) : 0;
        else placed += Number(field.value) || 0;
      });
      var left = limit - placed;
      var shown = kind === 'knapsack' ? money.format(Math.abs(left)) : Math.abs(left);
      counter.textContent = left === 0 ? counter.dataset.none : (left > 0 ? counter.dataset.left : counter.dataset.over).replace('{number}', shown);
      counter.classList.toggle('over', left < 0);
    };
    Array.prototype.forEach.call(ballot.querySelectorAll('.stepper input'), function (field) {
      var what = ballot.querySelector('label[for="' + field.id + '"]').textContent;
      [['−', -1, ballot.dataset.less], ['+', 1, ballot.dataset.more]].forEach(function (step) {
        var button = document.createElement('button');
        button.type = 'button';
        button.className = 'step';
        button.textContent = step[0];
        button.setAttribute('aria-label', step[2].replace('{what}', what));
        button.addEventListener('click', function () {
          field.value = Math.min(Number(field.max), Math.max(0, (Number(field.value) || 0) + step[1]));
          field.dispatchEvent(new Event('input', { bubbles: true }));
        });
        if (step[1] < 0) field.before(button); else field.after(button);
      });
    });
    ballot.addEventListener('input', count);
    ballot.addEventListener('change', count);
    count();
  }

  // Rankings: reorder the list itself.
  var ranking = document.querySelector('.ranking');
  if (ranking) {
    var lines = function () { return Array.from(ranking.children); };
    lines().sort(function (one, other) {
      return (Number(one.querySelector('select').value) || 99) - (Number(other.querySelector('select').value) || 99);
    }).forEach(function (line) { ranking.append(line); });
    var rank = function () {
      lines().forEach(function (line, at) { line.querySelector('select').value = String(at + 1); });
      ranking.dispatchEvent(new Event('input', { bubbles: true }));
    };
    lines().forEach(function (line) {
      var moves = document.createElement('span');
      moves.className = 'moves';
      [['↑', -1, ranking.dataset.up], ['↓', 1, ranking.dataset.down]].forEach(function (step) {
        var button = document.createElement('button');
        button.type = 'button';
        button.className = 'step';
        button.textContent = step[0];
        button.setAttribute('aria-label', step[2].replace('{what}', line.querySelector('label').textContent));
        button.addEventListener('click', function () {
          if (step[1] < 0 && line.previousElementSibling) line.previousElementSibling.before(line);
          if (step[1] > 0 && line.nextElementSibling) line.nextElementSibling.after(line);
          rank();
          button.focus();
        });
        moves.append(button);
      });
      line.querySelector('select').after(moves);
      line.querySelector('select').addEventListener('change', function () { ranking.dispatchEvent(new Event('input', { bubbles: true })); });
    });
  }

  // Two-axis placements: keep the chart and the number fields in step.
  var plane = document.querySelector('.plane');
  if (plane) {
    var across = document.getElementById('id_across'), up = document.getElementById('id_up');
    var point = plane.querySelector('[data-point]');
    var draw = function () {
      var isPlaced = across.value !== '' && up.value !== '';
      point.setAttribute('visibility', isPlaced ? 'visible' : 'hidden');
      if (!isPlaced) return;
      point.setAttribute('cx', Math.max(-100, Math.min(100, Number(across.value))));
      point.setAttribute('cy', Math.max(-100, Math.min(100, Number(up.value))));
    };
    plane.addEventListener('click', function (event) {
      var place = new DOMPoint(event.clientX, event.clientY).matrixTransform(plane.getScreenCTM().inverse());
      across.value = Math.round(Math.max(-100, Math.min(100, place.x)));
      up.value = Math.round(Math.max(-100, Math.min(100, -place.y)));
      across.dispatchEvent(new Event('input', { bubbles: true }));
      draw();
    });
    across.addEventListener('input', draw);
    up.addEventListener('input', draw);
    draw();
  }

  Array.prototype.forEach.call(document.querySelectorAll('[data-print]'), function (button) {
    button.hidden = false;
    button.addEventListener('click', function () { window.print(); });
  });
})();
