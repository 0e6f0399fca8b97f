"""Signals that the SMS app sends."""

from django.dispatch import Signal

# With `message`, an IncomingSms. A receiver returns True if it took the message as the answer to its own question.
reply_received = Signal()

# With `message`, when it is neither a keyword nor an answer. A receiver returns True once a person will read it.
unsolicited_received = Signal()

# With `message`, an OutgoingSms that the gateway accepted and then reported as not delivered.
delivery_failed = Signal()

# With `number`, when somebody who had replied STOP accepts messages again.
opt_out_removed = Signal()

# With `problem`: an ErrorType that stops the queue, or NEAR_LIMIT. Sent repeatedly while it lasts.
attention_needed = Signal()
NEAR_LIMIT = "near_limit"
