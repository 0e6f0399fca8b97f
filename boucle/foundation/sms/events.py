"""Signals that the SMS app sends."""

from django.dispatch import Signal

# Sent with `message`, an IncomingSms. A receiver returns True if the SMS answers a question that it asked.
reply_received = Signal()

# Sent with `message` if the SMS is neither a keyword nor an answer. A receiver returns True if staff will read it.
unsolicited_received = Signal()

# Sent with `before`, just before the messages created earlier are deleted.
purging = Signal()

# Sent with `number` when somebody who had replied STOP accepts messages again.
opt_out_removed = Signal()

# Sent repeatedly with `problem`, while it lasts. This is NEAR_LIMIT, or an ErrorType that stops the queue.
attention_needed = Signal()
NEAR_LIMIT = "near_limit"


# Sent with the `text` of a new message. A receiver returns True if it may be an emergency.
screening = Signal()
