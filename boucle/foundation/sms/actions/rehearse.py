"""Queue a test SMS, and record that its link was opened or that it was answered."""

import re
from datetime import timedelta

from django.conf import settings
from django.db import transaction
from django.db.models import Value
from django.db.models.functions import Concat
from django.urls import reverse
from django.utils.crypto import get_random_string
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, ids, text
from boucle.foundation.sms import queries, rehearsals
from boucle.foundation.sms.actions import enqueue, outcome
from boucle.foundation.sms.enums import ErrorType
from boucle.foundation.sms.models import GatewayState, IncomingSms, OutgoingSms
from boucle.foundation.sms.rehearsals import BATCH_PREFIX, REPLY_WORD, Mark
from boucle.foundation.territories.models import Territory

CODE_LENGTH = 12
VALIDITY = timedelta(hours=1)  # later, nobody is waiting for the test
# The whole message must match, and a symbol counts as text: "Test 🆘" may be a call for help.
BARE_REPLY = re.compile(rf"[\s\"«“]*{REPLY_WORD}[\s\"»”.!]*", re.IGNORECASE)


@transaction.atomic
def start_rehearsal(*, number: str, territory: Territory) -> OutgoingSms:
    """Queue a test that has a link and asks for a reply where the gateway allows. It replaces one that is waiting."""
    if queries.get_gateway_state().error:  # a test often follows a repair
        outcome.resume_sending()
    enqueue.fail_queued(rehearsals.select_tests().filter(number=number, territory=territory), ErrorType.EXPIRED)
    code = get_random_string(CODE_LENGTH, ids.ALPHABET)
    requests = {}
    if queries.can_receive_replies():
        requests[Mark.ASKS_REPLY] = _("Reply %(word)s.") % {"word": REPLY_WORD}
    if queries.can_send_links():
        url = settings.ORIGIN.rstrip("/") + reverse("sms:test_link", args=[code])
        requests[Mark.HAS_LINK] = _("Open this link: %(url)s") % {"url": url}
    opening = _("Test message.") if requests else _("Test message. There is nothing to do.")
    return enqueue.enqueue_sms(
        batch=BATCH_PREFIX + "".join(f"{part}/" for part in (code, *requests)),
        number=number,
        text=" ".join([opening, *requests.values()]),
        territory=territory,
        expires_at=clock.now() + VALIDITY,
    )


@transaction.atomic
def forget_gateway() -> None:
    """Forget what earlier tests and reports proved, since the gateway's settings have changed."""
    rehearsals.select_tests().update(batch=Concat(Value("old-"), "batch"))
    GatewayState.objects.update(webhook_accepted_at=None, webhook_refused_at=None, reply_error="", reply_detail="")


def add_mark(*, message: OutgoingSms, mark: Mark) -> None:
    """Add a mark once. It is a single statement, because the link and the reply may arrive together."""
    unmarked = OutgoingSms.objects.filter(pk=message.pk).exclude(batch__contains=f"/{mark}/")
    unmarked.update(batch=Concat("batch", Value(f"{mark}/")))


def record_reply(message: IncomingSms) -> bool:
    """Return whether this SMS is only the word that a rehearsal asked its sender for, and if so record it."""
    if not BARE_REPLY.fullmatch(text.clean_line(message.text)):
        return False
    asked = rehearsals.select_marked(Mark.ASKS_REPLY).filter(
        number=message.number, attempts__gt=0, created_at__lte=message.received_at
    )
    if answered := next(filter(rehearsals.has_left, asked.reverse()), None):
        add_mark(message=answered, mark=Mark.REPLIED)
    return asked.exists()  # an attempt may have reached the phone although the gateway's answer was lost
