"""Pages that change while they are open: boards, situation rooms, tasks.

Whoever writes something tells a *channel*, in the same transaction; each telling is an *event* with a number. An open
page has a *ticket*, the signed name of its channel, and asks with it for the events after the last one that it saw.

Responses have the format of server-sent events, but each ends at once and says when to ask again. So an open page holds
no thread and no database connection, any proxy lets it through, and after an outage it goes on from its last event.

A live page puts `{% include "live/status.html" %}` in its `scripts` block. It then shows when it is stale (no network,
no response, server error, signed out), recovers by itself, and may use:

- `<div id="…" data-refresh>`: replaced every 20 seconds by the element with the same id in the same page. With
  `data-refresh="<url>"`, that URL returns the inner HTML alone. Focus, input and open `<details>` are preserved.
- `<div data-live="<url of a ticket>" data-after="<event number>">`: receives each event as a DOM event named `live`.
- `<form method="post" action="…" data-retry>`: sent in the background, and shown as pending until the server responds.
  The view must be idempotent and respond with `views.acknowledge`.
"""
