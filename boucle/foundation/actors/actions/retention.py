"""Expire unanswered requests between actors. Purge old requests, and people left on a map of actors."""

from datetime import timedelta

from django.db import transaction

from boucle.foundation.actors.enums import RequestStatus
from boucle.foundation.actors.models import Meeting, Stakeholder, Tie
from boucle.foundation.core import clock

RETENTION = timedelta(days=90)  # after the answer; accepted ties are never purged
MAPPED_PERSON_RETENTION = timedelta(days=3 * 365)  # after the last update


@transaction.atomic
def expire_and_purge_requests() -> int:
    today = clock.today()
    now = clock.now()
    expired = {"answer": RequestStatus.ASKED, "expires_on__lt": today}
    changed = Meeting.objects.filter(**expired).update(answer=RequestStatus.EXPIRED, answered_at=now, words="")
    changed += Tie.objects.filter(**expired).update(answer=RequestStatus.EXPIRED, answered_at=now)
    old = {"answered_at__lt": now - RETENTION}
    changed += Meeting.objects.filter(**old).delete()[0]
    return changed + Tie.objects.filter(**old).exclude(answer=RequestStatus.ACCEPTED).delete()[0]


def purge_mapped_people() -> int:
    return Stakeholder.objects.filter(is_person=True, updated_on__lt=clock.today() - MAPPED_PERSON_RETENTION).delete()[
        0
    ]
