"""Reads of letters and subscriptions."""

import math
from datetime import datetime, timedelta

from django.db.models import Count, Max, Min, QuerySet
from django.urls import reverse
from django.utils import formats, timezone
from django.utils.translation import gettext as _
from django.utils.translation import pgettext

from boucle.foundation.core import clock, text, tokens
from boucle.foundation.lifecycle import registry as kinds
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages import registry
from boucle.foundation.messages.enums import Template, Trouble
from boucle.foundation.messages.models import Letter, Subscription
from boucle.foundation.situations import queries as situations
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories

UNSUBSCRIBE_SIGNER = tokens.TokenSigner("boucle.messages.leave")
CONFIRM_SIGNER = tokens.TokenSigner("boucle.messages.confirm", timedelta(days=7))
MOST_NEWS = 200
ASTRAY = timedelta(days=2)  # no letter waits that long: what is due further off was put there by a clock that was wrong


def due() -> QuerySet[Letter]:
    """Letters whose time has come, the longest wait first."""
    return Letter.objects.filter(next_at__lte=clock.now()).order_by("next_at", "id")


def seconds_to_next() -> float:
    """Until the next letter is due; infinite when none waits."""
    found = Letter.objects.filter(next_at__isnull=False).aggregate(next=Min("next_at"))["next"]
    return math.inf if found is None else max(0.0, (found - clock.now()).total_seconds())


def astray() -> QuerySet[Letter]:
    return Letter.objects.filter(next_at__gt=clock.now() + ASTRAY)


def in_trouble() -> QuerySet[Letter]:
    """Letters that have not left, and say why."""
    return Letter.objects.exclude(trouble="").order_by("trouble", "id")


def troubled() -> dict[str, tuple[int, str]]:
    """How many letters meet each trouble, and the last error of one of them."""
    letters = in_trouble().order_by().values("trouble").annotate(count=Count("id"), last=Max("error"))
    return {row["trouble"]: (row["count"], row["last"]) for row in letters}


def is_post_closed() -> bool:
    """Whether the mail server took nothing at the last try."""
    return Letter.objects.filter(trouble=Trouble.POST, next_at__isnull=False).exists()


def has_left_since(moment: datetime) -> bool:
    return Letter.objects.filter(sent_at__gt=moment).exists()


def find_recipient(letter: Letter) -> str:
    """The recipient's address, read at the moment of sending; empty when there is none any more."""
    if letter.contact is not None:
        return text.clean_address(letter.contact.email)
    return text.clean_address(letter.user.email) if letter.user is not None and letter.user.is_active else ""


def find_phone(letter: Letter) -> tuple[str, str]:
    """The number of a neighbour who left no address, and the country that it is written in."""
    contact = letter.contact
    if contact is None or contact.email or letter.template != Template.HELP:
        return "", ""
    return contact.phone, contact.contribution.territory.country if contact.contribution else ""


def leave_path(letter: Letter) -> str:
    """The one-click way out of what the letter belongs to; empty for a letter that nobody subscribed to."""
    if letter.template == Template.SITUATION_REPORT:
        return str(letter.once.get("leave_path", ""))
    if letter.template != Template.DIGEST:
        return ""
    return reverse("messages:leave", args=[leave_token(letter.context["subscription"])])


def leave_token(subscription_id: int) -> str:
    """Signed, so that nobody leaves for somebody else; without an end: the link of an old mail must work."""
    return UNSUBSCRIBE_SIGNER.sign(subscription_id)


def left_id(token: str) -> str:
    """The id in a leave link, empty when the link is forged."""
    return UNSUBSCRIBE_SIGNER.unsign(token)


def is_leave_token(token: str) -> bool:
    return bool(left_id(token))


def subscription(token: str) -> Subscription | None:
    """The subscription that a leave link names; None when it is forged or already left."""
    found = left_id(token)
    if not found:
        return None
    return Subscription.objects.select_related("contact", "territory", "theme").filter(pk=found).first()


def confirm_token(subscription_id: int) -> str:
    return CONFIRM_SIGNER.sign(subscription_id)


def to_confirm(token: str) -> Subscription | None:
    """The subscription that a confirmation link names, within its week."""
    if not (found := CONFIRM_SIGNER.unsign(token)):
        return None
    return Subscription.objects.select_related("contact", "territory", "theme").filter(pk=found).first()


def news(subscription: Subscription, until: datetime) -> list[Contribution]:
    """What was published for the first time since the last digest, still public, newest first; never of an exercise."""
    if subscription.search:
        return registry.searches().news(subscription, until, MOST_NEWS)
    contributions = Contribution.objects.filter(
        transitions__verb=Verb.PUBLISH,
        transitions__source=State.PROPOSED,
        transitions__at__gt=subscription.told_until,
        transitions__at__lte=until,
        territory__in=territories.descendants_ids(subscription.territory),
        state=State.PUBLISHED,
        nature__in=PUBLIC_NATURES,
    )
    contributions = contributions.exclude(kinds.withheld())
    if subscription.theme_id:
        contributions = contributions.filter(theme__in=situations.theme_and_descendants_ids(subscription.theme_id))
    return list(
        contributions.select_related("territory", "theme").distinct().order_by("-published_at", "-id")[:MOST_NEWS]
    )


def what(subscription: Subscription) -> str:
    """What is followed, in the language in force."""
    if subscription.search:
        return registry.searches().words(subscription)
    return subscription.theme.name if subscription.theme else _("every theme")


def list_path(subscription: Subscription) -> str:
    """The page where everything that is followed stands: the saved search, or the closest home around the territory."""
    if subscription.search:
        return registry.searches().path(subscription)
    home = territories.open_around(subscription.territory)
    kind = min(kinds.KINDS.values(), key=lambda each: each.number)
    query = f"?theme={subscription.theme.slug}" if subscription.theme else ""
    return reverse(f"{kind.url_name.split(':')[0]}:list", args=[home.slug]) + query


def say_moment(moment: datetime) -> str:
    """A day and an hour as letters say them, in the language in hand."""
    here = timezone.localtime(moment)
    pattern = pgettext("time in a letter", "H:i") if here.minute else pgettext("whole hour in a letter", "H:i")
    words = {"day": formats.date_format(here, "DATE_FORMAT"), "time": formats.time_format(here, pattern)}
    return _("%(day)s at %(time)s") % words
