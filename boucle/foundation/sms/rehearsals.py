"""The test SMS, and how far it has got.

A rehearsal is an ordinary OutgoingSms. Its batch is "test/CODE/", followed by a mark for each thing that the text
asked for and for each that has happened: "test/CODE/link/reply/opened/". A test of `boucle sms` has no marks.
"""

from dataclasses import dataclass
from enum import StrEnum

from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core import clock
from boucle.foundation.sms import queries
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.sms.enums import ErrorType, Status, StepState
from boucle.foundation.sms.models import MAX_PENDING, OutgoingSms
from boucle.foundation.territories.models import Territory

BATCH_PREFIX = "test/"
REPLY_WORD = "TEST"  # not "OK" or "OUI", which answer call-outs and matches


class Mark(StrEnum):
    HAS_LINK = "link"
    ASKS_REPLY = "reply"
    OPENED = "opened"
    REPLIED = "replied"


@dataclass(frozen=True)
class Step:
    label: str
    state: StepState
    note: str = ""


def select_tests() -> QuerySet[OutgoingSms]:
    return OutgoingSms.objects.filter(batch__startswith=BATCH_PREFIX)


def select_marked(mark: Mark) -> QuerySet[OutgoingSms]:
    return select_tests().filter(batch__contains=f"/{mark}/")


def find_last(territory: Territory) -> OutgoingSms | None:
    return select_tests().filter(territory=territory).last()


def find_by_code(code: str) -> OutgoingSms | None:
    return select_marked(Mark.HAS_LINK).filter(batch__startswith=f"{BATCH_PREFIX}{code}/").last()


def has_mark(message: OutgoingSms, mark: Mark) -> bool:
    return f"/{mark}/" in message.batch


def has_left(message: OutgoingSms) -> bool:
    """Return whether the gateway took the message. Its receipt may arrive before its answer."""
    return message.sent_at is not None or message.status == Status.DELIVERED


def list_steps(message: OutgoingSms) -> list[Step]:
    queue = Step(_("Left the queue"), *_check_queue(message))
    has_failed = queue.state == StepState.FAILED or message.status == Status.FAILED
    pending = StepState.BLOCKED if has_failed else StepState.WAITING
    return [
        queue,
        Step(_("Delivery receipt"), *_check_receipt(message, pending)),
        Step(_("Link opened"), *_check_link(message, pending)),
        Step(_("Reply received"), *_check_reply(message, pending)),
    ]


def _check_queue(message: OutgoingSms) -> tuple[StepState, str]:
    if has_left(message):
        return StepState.PASSED, ""
    if message.status == Status.FAILED:
        return StepState.FAILED, message.get_error_display()
    if message.expires_at <= clock.now():  # only a running worker records the expiry
        return StepState.FAILED, str(ErrorType.EXPIRED.label)
    if error := queries.get_blocking_error(message.territory_id) or message.error:
        state = queries.get_gateway_state()
        return StepState.QUEUED, str(GatewayError(ErrorType(error), state.detail if state.error == error else ""))
    if clock.now() - message.created_at > MAX_PENDING:
        return StepState.QUEUED, _("the background worker may be stopped, or busy with more urgent SMS")
    return StepState.QUEUED, ""


def _check_receipt(message: OutgoingSms, pending: StepState) -> tuple[StepState, str]:
    if message.status == Status.DELIVERED:
        return StepState.PASSED, ""
    if message.status == Status.FAILED and has_left(message):
        return StepState.FAILED, message.get_error_display()
    if not queries.can_receive_receipts():
        return StepState.UNSUPPORTED, str(queries.get_webhook_error() or "")
    return pending, ""


def _check_link(message: OutgoingSms, pending: StepState) -> tuple[StepState, str]:
    if has_mark(message, Mark.OPENED):
        return StepState.PASSED, ""
    if not queries.can_send_links():
        return StepState.UNSUPPORTED, ""
    if not has_mark(message, Mark.HAS_LINK):
        return StepState.NOT_ASKED, ""
    return pending, _("open the link on the phone, then press its button") if pending == StepState.WAITING else ""


def _check_reply(message: OutgoingSms, pending: StepState) -> tuple[StepState, str]:
    if has_mark(message, Mark.REPLIED):
        return StepState.PASSED, ""
    error = queries.get_reply_error()
    if not queries.can_receive_replies():
        return StepState.UNSUPPORTED, str(error or "")
    if not has_mark(message, Mark.ASKS_REPLY):
        return StepState.NOT_ASKED, ""
    hint = _("reply %(word)s, and nothing else") % {"word": REPLY_WORD}
    return pending, str(error or hint) if pending == StepState.WAITING else ""
