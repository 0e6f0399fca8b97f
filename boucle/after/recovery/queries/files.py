"""Select, rank, count and compare victims' files."""

from datetime import timedelta
from typing import Any

from django.db.models import Case as Switch
from django.db.models import Count, F, Q, QuerySet, When

from boucle.after.recovery.enums import AWAY, SETTLED, Damage, Lodging
from boucle.after.recovery.models import File, Notice, Recognition, Recovery
from boucle.during.cases import queries as cases_queries
from boucle.during.cases.engine import matching
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Household
from boucle.foundation.core import clock
from boucle.foundation.sms.enums import Status
from boucle.foundation.territories.addresses import stored

LODGING_NOTICE = timedelta(days=7)  # the time that staff get to find the next roof
MAX_FOUND = 20
IS_OPEN = Q(closed_at=None)
IS_VICTIM = ~Q(damage=Damage.NONE)
IS_TO_CHECK = Q(is_checked=False) | Q(has_news=True) | Q(may_be_duplicate=True)
IS_DISPLACED = Q(lodging__in=AWAY) | (Q(damage=Damage.UNINHABITABLE) & ~Q(lodging__in=SETTLED))
HAS_NO_LODGING = Q(lodging=Lodging.NOWHERE) | Q(damage=Damage.UNINHABITABLE, lodging__in=("", Lodging.HOME))
NEEDS_LODGING = HAS_NO_LODGING | Q(lodging=Lodging.SHELTER)
HAS_SENT_SMS = Q(sms__status__in=(Status.SENT, Status.DELIVERED))
IS_NOTIFIED = Q(is_settled=True) | Q(email__sent_at__isnull=False) | HAS_SENT_SMS


def select_files(recovery: Recovery) -> QuerySet[File]:
    return recovery.files.filter(merged_into=None)


def match_roofless() -> Q:
    """Nobody knows of a roof for tonight: none was found, the last one has ended, or they are in an unfit home."""
    return HAS_NO_LODGING | Q(lodging_until__lt=clock.today())


def match_to_rehouse() -> Q:
    is_ending = Q(lodging_until__lte=clock.today() + LODGING_NOTICE)
    return IS_OPEN & (NEEDS_LODGING | is_ending)


def build_tabs() -> dict[str, Q]:
    return {
        "rehouse": match_to_rehouse(),
        "check": IS_OPEN & IS_TO_CHECK,
        "followed": IS_OPEN & ~match_to_rehouse() & ~IS_TO_CHECK,
        "closed": ~IS_OPEN,
    }


def count_files(recovery: Recovery) -> dict[str, int]:
    conditions = build_tabs() | {
        "victims": IS_VICTIM,
        "displaced": IS_OPEN & IS_DISPLACED,
        "roofless": IS_OPEN & match_roofless(),
        "doubts": Q(may_be_duplicate=True),
    }
    return select_files(recovery).aggregate(**{name: Count("pk", filter=each) for name, each in conditions.items()})


def rank(files: QuerySet[File]) -> QuerySet[File]:
    gravity = Switch(
        When(lodging=Lodging.NOWHERE, then=0),
        When(match_roofless(), then=1),
        When(match_to_rehouse(), then=2),
        default=3,
    )
    dates = (F(name).asc(nulls_last=True) for name in ("next_on", "lodging_until"))
    return files.prefetch_related("contact", "owner").order_by(gravity, *dates, "pk")


def search(files: QuerySet[File], typed: str) -> QuerySet[File]:
    """Select by name, address, phone or number of the file."""
    wanted = matching.Query(typed)
    rows = files.exclude(contact=None).values_list(
        "pk", "contact__name", stored.build_search_text("street", "contact__"), "contact__phone"
    )
    return files.filter(pk__in=[pk for pk, *described in rows if str(pk) == typed or wanted.finds(*described)])


def select_commune_files(recovery: Recovery) -> QuerySet[File]:
    files = File.objects.filter(recovery__territory=recovery.territory_id, contact__isnull=False)
    return files.select_related("contact", "recovery__situation")


def select_lookalikes(file: File) -> QuerySet[File]:
    """Select the commune's other files, of any event, that share the building, the name, the phone or the email."""
    details = {
        "address_key": file.address_key,
        "contact__name__iexact": file.household.name,
        "contact__phone": file.household.phone,
        "contact__email__iexact": file.household.email,
    }
    is_alike = Q(pk__in=[])
    for lookup, value in details.items():
        if value:
            is_alike |= Q((lookup, value))
    return select_commune_files(file.recovery).filter(is_alike).exclude(pk=file.pk)


def select_listed(recovery: Recovery) -> QuerySet[Case]:
    return cases_queries.select_cases(recovery.situation).filter(territory=recovery.territory_id)


def select_cases(recovery: Recovery) -> QuerySet[Case]:
    """Select the commune's cases in the crisis that still have their name, and have no file yet."""
    return select_listed(recovery).exclude(key__contains=":purged:").exclude(files__recovery=recovery)


def search_cases(recovery: Recovery, *typed: str) -> list[Case]:
    wanted = [matching.Query(each) for each in typed]
    named = select_cases(recovery).filter(cases_queries.IS_NAMED)
    rows = named.values_list("pk", "name", "address", "phones")
    found = [pk for pk, *described in rows if any(each.finds(*described) for each in wanted)]
    return list(named.filter(pk__in=found[:MAX_FOUND]))


def attach_shelters(files: list[Any]) -> None:
    """Set each file's `shelter`: where the register has its case now, if anywhere."""
    ids = [file.case_id for file in files if file.case_id]
    stays = Household.objects.filter(Q(case__in=ids) | Q(case__merged_into__in=ids), left_at=None)
    shelters = {root or pk: name for pk, root, name in stays.values_list("case", "case__merged_into", "shelter__name")}
    for file in files:
        file.shelter = shelters.get(file.case_id, "")


def match_followed_cases() -> Q:
    followed = File.objects.filter(IS_OPEN, case__isnull=False).values("case")
    return Q(pk__in=followed) | Q(merged_into__in=followed)


def select_victims(recognition: Recognition) -> QuerySet[File]:
    """A closed file counts too: a household that is back home still has its claim to make."""
    is_concerned = Q(recognition=None) | Q(recognition=recognition)
    return select_files(recognition.recovery).filter(IS_VICTIM, is_concerned)


def select_unnotified(recognition: Recognition) -> QuerySet[File]:
    notified = Notice.objects.filter(IS_NOTIFIED, recognition=recognition).values("file")
    return select_victims(recognition).exclude(contact=None).exclude(pk__in=notified)
