// Drag cards with a mouse, into another column or onto a similar card. Keyboard and touch users do the same with the
// page's forms.
(function () {
  'use strict';
  var board = document.querySelector('[data-move], [data-group]');
  var token = document.querySelector('[name="csrfmiddlewaretoken"]');
  if (!board || !token) return;
  var dragged = null;

  // The listeners are on the board, because cards are added and removed while it is open.
  board.addEventListener('pointerdown', function (event) {
    var card = event.target.closest('[data-card]');
    if (card) card.draggable = true;
  });
  board.addEventListener('dragstart', function (event) {
    dragged = event.target.closest('[data-card]');
    event.dataTransfer.effectAllowed = 'move';
    event.dataTransfer.setData('text/plain', dragged.textContent.trim());
  });
  board.addEventListener('dragover', function (event) {
    var place = find(event);
    board.querySelectorAll('.over').forEach(function (each) { if (each !== place) each.classList.remove('over'); });
    if (!place) return;
    event.preventDefault();
    place.classList.add('over');
  });
  board.addEventListener('drop', function (event) {
    var place = find(event);
    if (!place) return;
    event.preventDefault();
    if (board.dataset.group) {
      var name = place.querySelector('label').textContent.trim();
      send(board.dataset.group, [['cards', place.dataset.card], ['cards', dragged.dataset.card], ['name', name.slice(0, 200)]]);
    } else {
      var from = dragged.closest('[data-lane]').dataset.lane;
      send(board.dataset.move, [['card', dragged.dataset.card], ['lane', place.dataset.lane], ['seen_lane', from]]);
    }
  });

  // Return the drop target, which is another card or a column.
  function find(event) {
    if (!dragged) return null;
    var place = event.target.closest(board.dataset.group ? '[data-card]' : '.lane');
    if (place && !board.dataset.group) place = place.querySelector('[data-lane]');
    return place === dragged || (place && place.contains(dragged)) ? null : place;
  }

  function send(address, fields) {
    var form = document.createElement('form');
    form.method = 'post';
    form.action = address;
    fields.concat([['on', board.dataset.step], ['csrfmiddlewaretoken', token.value]]).forEach(function (field) {
      var input = document.createElement('input');
      input.type = 'hidden';
      input.name = field[0];
      input.value = field[1];
      form.appendChild(input);
    });
    document.body.appendChild(form);
    form.submit();
  }
})();
