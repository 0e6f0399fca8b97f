"""The installable web app: its service worker, the pages that it saves, and the outbox of unsent forms.

`{% save_offline url… %}` in a page's `offline` block saves that page, and those listed, on the device.

`{% outbox %}` in a page's `outbox` block adds the status banner. The page's forms may then opt in:

- `<form method="post" data-outbox>` is stored on the device, then sent. If the server answers in time, the browser
  shows its answer as usual; otherwise the form waits in the outbox. A button with `data-online` bypasses the outbox.
- `data-outbox="background"` stays on the page and empties the form.
- `data-label` names the item in the banner. `data-help`, with an optional phone number, marks a request for help.

The view needs no change: `middleware` applies each item once, and takes a 4xx or an error message for a refusal. An
action records when the user acted with `clock.acted_at()`.
"""
