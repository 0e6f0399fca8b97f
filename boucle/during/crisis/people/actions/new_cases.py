"""List the people whom staff or residents describe, and move them to another room."""

from dataclasses import dataclass
from uuid import UUID, uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.cases import queries
from boucle.during.cases.actions import links, listing, reports, sharing, status
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.engine import lookalikes
from boucle.during.cases.enums import CaseKind, CaseStatus, Instruction, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis.models import Declaration, Zone
from boucle.during.crisis.people import addresses
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, ids
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import find_commune_in_address, is_within, match_containing

RECORDS = (*lookalikes.LISTS, "stay")  # origins whose name and address are those of another record


@dataclass(frozen=True, kw_only=True)
class CaseDraft:
    kind: CaseKind
    name: str
    size: int = 1
    phone: str = ""
    address: str = ""


@transaction.atomic
def add_case(
    *, situation: Situation, draft: CaseDraft, report: Report, form_key: UUID, place: Territory | None = None
) -> Case:
    """List a case that staff or a resident describes. A form that is sent twice counts once.

    `place` is a resident's commune, or their group if they named none.
    """
    origin = "self" if report.source == StatusSource.SELF else "staff"
    key = f"{origin}:{uuid5(form_key, f'{draft} {report.status} {report.place} {report.note}')}"
    case, is_new = add_row(situation=situation, draft=draft, key=key, place=place)
    return reports.record(case=case, report=report) if is_new else case


def add_row(*, situation: Situation, draft: CaseDraft, key: str, place: Territory | None = None) -> tuple[Case, bool]:
    """List a row under the orders in force, unless its key is known. Return it, and whether it is new."""
    new = _build_case(situation, draft, key)
    new.territory = place or find_commune(situation, draft.address)
    [case] = listing.add_cases(situation=situation, drafts=[new])
    if case is new:
        _share_with_other_crises(case, is_self_declared=case.origin == "self")
    return case, case is new


def change_address(*, row: Case, address: str) -> None:
    """Correct a row's address, and so its door. Only a member takes somebody out of a zone."""
    row.address, row.street, row.number = address[:200], "", 0
    if zone := addresses.find_evacuated_zone(row.situation, address):
        _place_in_zone(row, zone)
    row.save(update_fields=["address", "zone", "instruction", "street", "number"])
    status.refresh([row.pk])


@transaction.atomic
def correct_case(*, case: Case, user: User, size: int, name: str | None = None, address: str | None = None) -> None:
    """Correct who a case is. It cannot count fewer people than the registers have."""
    rows = Case.objects.filter(queries.match_group(case))
    if not rows.exclude(key__startswith="register:").exclude(key__startswith="stay:").update(size=size):
        key = f"staff:{ids.uuid7()}"
        row, _is_new = add_row(
            situation=case.situation, draft=CaseDraft(kind=CaseKind.HOUSEHOLD, name="", size=size), key=key
        )
        Case.objects.filter(pk=row.pk).update(name=case.name)
        links.link(case=case, other=row)
    if name is not None:
        identity = listing.describe(case.situation, name, [], "", "")
        Case.objects.filter(pk=case.pk).update(name=identity["name"], name_key=identity["name_key"])
    if address is not None and address != case.address:
        change_address(row=case, address=address)
    note = site_gettext("Corrected. Number of people: %(size)d.") % {"size": size}
    saved = reports.record(case=case, report=Report(source=StatusSource.STAFF, user=user, details=note))
    if saved.headcount > size:
        raise NotAllowedError(_("More people than that are in a register. Correct it first."))
    if not saved.similar_to_id:
        links.propose_links(saved.situation, [saved])


def find_commune(situation: Situation, address: str) -> Territory:
    return find_commune_in_address(address, inside=situation.territory) or situation.territory


def _share_with_other_crises(case: Case, *, is_self_declared: bool) -> None:
    """List a new case in each crisis that evacuates its address. Residents choose no crisis: tell those that may."""
    others = queries.select_overlapping(case.situation).filter(match_containing(case.territory_id))
    for other in others.order_by("pk"):
        zone = addresses.find_evacuated_zone(other, case.address)
        may_be_inside = is_self_declared and not case.zone_id and addresses.select_evacuated_zones(other).exists()
        if not ((zone or may_be_inside) and sharing.share_if_granted(situation=other, case=case)):
            continue
        if zone:
            sharing.mark_ordered(situation=other, case_ids=[case.pk])
        if zone and not case.zone_id:
            _place_in_zone(case, zone)
            case.save(update_fields=["zone", "instruction", "street", "number"])


def _place_in_zone(case: Case, zone: Zone) -> None:
    case.zone, case.instruction = zone, Instruction.LEAVE
    addresses.StreetIndex.load(zone.room.situation).place(case)


def save_declaration(need: Need, *, draft: CaseDraft, report: Report) -> None:
    Declaration.objects.get_or_create(need=need, defaults={"status": report.status, "size": draft.size})


@transaction.atomic
def list_declaration(*, declaration: Declaration, situation: Situation, user: User) -> Case:
    """Put a waiting answer on a crisis's list, and close the request that stood for it."""
    need = declaration.need
    row = need.contribution
    contact = find_author_contact(row) or Contact()
    draft = CaseDraft(
        kind=CaseKind.HOUSEHOLD, name=contact.name, size=declaration.size, phone=contact.phone, address=contact.street
    )
    report = Report(source=StatusSource.SELF, status=declaration.status, note=row.text)
    with clock.backdate(row.created_at):  # later news about the household must not look older than this
        case = add_case(situation=situation, draft=draft, report=report, form_key=row.uid)
    Need.objects.filter(pk=need.pk).update(case=case)
    workflow.close_need(need, Stage.REFERRED, service=situation.located_name, user=user)
    return case


@transaction.atomic
def move_case(*, case: Case, situation: Situation) -> None:
    """Move a case that `queries.is_movable` accepts to another crisis's list, with its history."""
    former_ids = list(queries.select_crises(case).values_list("pk", flat=True))
    twin = situation.held_cases.filter(key=case.key).exclude(pk=case.pk).first()
    case.listings.all().delete()
    Case.objects.filter(similar_to=case).update(similar_to=None)
    case.situation = situation
    if not is_within(case.territory_id, situation.territory_id):
        case.territory = situation.territory
    case.key = f"{case.key}:moved" if twin else case.key
    case.street = case.instruction = ""
    case.zone_id = case.similar_to_id = case.taken_by_id = None
    case.taken_until = None
    if zone := addresses.find_evacuated_zone(situation, case.address):
        _place_in_zone(case, zone)
    case.save()
    if twin:
        links.link(case=case, other=twin)
    else:
        links.propose_links(situation, [case])
    status.refresh([case.pk])
    status.announce(*former_ids)


def _build_case(situation: Situation, draft: CaseDraft, key: str) -> Case:
    identity = listing.describe(situation, draft.name, [draft.phone], draft.address, "")
    case = Case(key=key, kind=draft.kind, size=draft.size, **identity)
    if zone := addresses.find_evacuated_zone(situation, draft.address):
        _place_in_zone(case, zone)
    return case


def link_request(*, case: Case, need: Need, user: User) -> Case:
    """Confirm that a request for help from before the crisis comes from this case."""
    Need.objects.filter(pk=need.pk).update(case=case)
    new = CaseStatus.HELP if need.urgent_since else ""
    return reports.record(case=case, report=Report(source=StatusSource.REQUEST, status=new, user=user))
