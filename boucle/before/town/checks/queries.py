"""What is left to confirm, and the private links through which holders confirm their details."""

from datetime import date, timedelta
from typing import Any

from django.db.models import Exists, OuterRef, Q, QuerySet

from boucle.before.town.checks import engine
from boucle.before.town.enums import Content
from boucle.before.town.models import Holder, Register, Reserve, Role
from boucle.before.town.records import numbers, queries, types
from boucle.foundation.core import clock
from boucle.foundation.core.counts import count_together
from boucle.foundation.core.tokens import TokenSigner
from boucle.foundation.territories.models import Territory

LINK_LIFETIME = timedelta(days=30)
PEOPLE = "people"
SIGNER = TokenSigner("town.check")
# The records that staff confirm. Roles and groups are confirmed with their holder, and risks are reviewed in the plan.
WALKED = (Content.DIRECTORY, Content.RESERVE, Content.STAKES, Content.REFUGES, Content.MEANS)
PERSONAL = (Content.DIRECTORY, Content.RESERVE)


def _match_pending(town: Territory) -> Q:
    """Match what is due, and what has not been confirmed since the last check began."""
    due = engine.compute_due_date(town.country, clock.today())
    started = Register.objects.filter(town=town).values("check_started_on")
    never = Q(checked_on=None) & (
        Q(added_on__lt=due) | Q(Exists(started.filter(check_started_on__gte=OuterRef("added_on"))))
    )
    return never | Q(checked_on__lt=due) | Q(checked_on__lt=started)


def select_pending_holders(town: Territory) -> QuerySet[Holder]:
    """A number without a name or a role, such as a tractor's, is confirmed with its place or its equipment."""
    has_role = [Exists(model.objects.filter(contact=OuterRef("contact"))) for model in (Role, Reserve)]
    is_somebody = ~Q(contact__name="") | has_role[0] | has_role[1]
    return queries.select_current_holders(town).filter(is_somebody, _match_pending(town) | Q(has_left=True))


def select_pending_records(town: Territory, content: str) -> QuerySet[Any]:
    records: QuerySet[Any] = queries.select_records(types.BY_CONTENT[content].model, town).filter(_match_pending(town))
    if content == Content.DIRECTORY:
        records = records.exclude(public_phone__in=numbers.NATIONAL_PHONES)
    return records.filter(contact=None) if content in PERSONAL else records


def is_checking(town: Territory) -> bool:
    """Return whether a check is under way: one was started, or contacts are due without one."""
    holders = select_pending_holders(town).filter(_match_pending(town))
    return bool(find_start(town)) or holders.exists() or select_pending_records(town, Content.DIRECTORY).exists()


def count_pending(town: Territory) -> dict[str, int]:
    records = {content.value: select_pending_records(town, content) for content in WALKED}
    return count_together({PEOPLE: select_pending_holders(town), **records})


def find_start(town: Territory) -> date | None:
    """Return the day on which the current check began. It lasts until the next one is due."""
    day = Register.objects.filter(town=town).values_list("check_started_on", flat=True).first()
    return day if day and day >= engine.compute_due_date(town.country, clock.today()) else None


def build_token(holder: Holder) -> str:
    return SIGNER.sign(f"{holder.pk}.{holder.link_version}.{clock.today().toordinal()}")


def find_holder(token: str) -> Holder | None:
    """Return the holder of a link, unless it has expired, they hold no role, or staff have corrected their details."""
    if not (value := SIGNER.unsign(token)):
        return None
    pk, version, day = map(int, value.split("."))
    if date.fromordinal(day) + LINK_LIFETIME < clock.today():
        return None
    holders = Holder.objects.filter(Holder.IS_CURRENT, pk=pk, link_version=version)
    return holders.select_related("contact", "town").first()


def format_details(holder: Holder) -> str:
    """Return what a form shows of a holder, to detect a simultaneous edit."""
    return " · ".join(filter(None, (holder.contact.name, holder.contact.phone, holder.contact.email)))
