"""The installable web app: its service worker, the pages that it saves, and the outbox of unsent forms.

`{% save_offline url… %}` in a page's `offline` block saves that page, and those listed, on the device.

`{% outbox %}` in a page's `outbox` block adds the status banner. The page's forms may then opt in:

- `<form method="post" data-outbox>` is stored on the device, then sent. If the server responds in time, the browser
  shows the response as usual. Otherwise the form waits in the outbox. A button with `data-online` bypasses the outbox.
- `data-outbox="background"` stays on the page and empties the form.
- `data-draft="blank"` ("bound" when it shows errors) also stores a form for new records as it is typed. Include
  `offline/draft.html` in the form, and load `offline/drafts.js` after the outbox.
- `data-label` names the item in the banner. `data-help`, with an optional phone number, marks a request for help.

Views need no change. `middleware` applies each submission once, and treats a 4xx status or an error message as a
rejection. An action can call `clock.acted_at()` to get the time at which the user submitted the form.
"""
