"""Live updates for open pages: boards, crisis rooms, tasks.

A write publishes a numbered event on a channel, in the same transaction. A page polls with a ticket (the signed channel
name) for later events. Responses use the server-sent events format but end at once with a retry delay, so a page holds
no thread or connection, works through any proxy and resumes after an outage.

A channel of `snapshots` carries a state instead, and is polled in the same way.

A live page puts `{% include "live/status.html" %}` in its `scripts` block. It then shows when it is stale (no network,
no response, server error, signed out), recovers by itself, and may use these attributes.

`<div id="…" data-refresh>` is replaced every 20 seconds by the element with the same id in the same page. With
`data-refresh="<url>"`, that URL returns the inner HTML alone. Focus, input and open `<details>` are preserved.
`data-every="<seconds>"` sets another period. A view shares such reloads between its readers with `fragments.share`.

`<div data-live="<url of a ticket>" data-after="<event number>">` receives each event as a DOM event named `live`.
If it has `data-refresh` too, it reloads every second for as long as the `data-event` number inside it is behind.

Its forms may use the outbox (`boucle.foundation.offline`); `views.acknowledge` answers them without rendering a page.
"""
