"""Select the notifications that staff must deliver by phone."""

from django.db.models import Q, QuerySet

from boucle.during.mutual_aid.models import (
    Notification,
)
from boucle.during.mutual_aid.models.notifications import UNSENT
from boucle.foundation.core import clock
from boucle.foundation.messages.models import MAX_PENDING

HAS_ERROR = Q(email__error_type__gt="") | Q(sms__error__gt="") | Q(email__next_at=None, sms__next_at=None)
IS_UNDELIVERED = UNSENT & Q(called_at=None, is_obsolete=False)


def select_callbacks() -> QuerySet[Notification]:
    """Return the notifications that staff must phone, because no email, SMS or call has delivered them."""
    has_failed = HAS_ERROR | Q(created_at__lt=clock.now() - MAX_PENDING)
    pending = Notification.objects.filter(has_failed, IS_UNDELIVERED)
    return pending.select_related("need__contribution", "need__owner", "contact").order_by("due_at", "pk")
