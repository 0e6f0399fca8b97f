"""Record what staff, door-to-door teams and residents say about a party."""

from dataclasses import dataclass, replace
from datetime import datetime
from uuid import UUID, uuid5

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions
from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Declaration, Household, Party, StatusUpdate
from boucle.during.crisis.people import addresses, engine, queries
from boucle.during.crisis.people.actions import calls, listing, status
from boucle.during.crisis.shelters.actions import register
from boucle.during.mutual_aid.enums import Stage
from boucle.during.mutual_aid.matching.actions import workflow
from boucle.during.mutual_aid.matching.identity import find_author_contact
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.danger import detector
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import match_containing


@dataclass(frozen=True, kw_only=True)
class Report:
    source: StatusSource
    status: str = ""  # empty: only a note, or nobody answered
    seen_at: datetime | None = None  # the date of the status that the author's page showed
    user: User | None = None
    team: str = ""
    place: str = ""
    note: str = ""
    details: str = ""  # kept with the note, but already understood, so they raise no alarm
    is_unanswered: bool = False
    counts: dict[str, int] | None = None
    need: Need | None = None


@dataclass(frozen=True, kw_only=True)
class PartyDraft:
    kind: PartyKind
    name: str
    size: int = 1
    phone: str = ""
    address: str = ""


@transaction.atomic
def record(*, party: Party, report: Report) -> Party:
    """Add the report to the party's history, and return the party as it now is. A report is never refused."""
    root = Party.objects.select_related("situation").get(pk=party.merged_into_id or party.pk)
    if report.status == PartyStatus.WELL and root.instruction == Instruction.RETURN:  # back home
        stays = Party.objects.filter(queries.match_group(root)).values("stay")
        for stay in Household.objects.filter(pk__in=stays, left_at=None):
            register.set_presence(household=stay, user=report.user, is_present=False)
    saved = _record_on_list(root, report)
    for twin in queries.select_twins(root):
        # Where somebody is holds in every crisis. Having been warned holds only for the same order.
        is_whereabouts = report.status in (*engine.OUT, *engine.GRAVITY)
        if is_whereabouts or twin.instruction == root.instruction:
            has_seen = (twin.status, report.seen_at) == (root.status, root.status_at)
            _record_on_list(twin, replace(report, seen_at=twin.status_at if has_seen else None))
    return saved


def _find_seen_at(party: Party, report: Report) -> datetime | None:
    """Return the date of the status that the report may replace, even if that one is graver."""
    if party.counts and party.counts["missing"] and report.counts is None:
        return None  # only new counts say that a site's missing people were found
    if not report.team or party.status_at is None:
        return report.seen_at
    # A team that corrects its own mark knows it, even on a page that could not be reloaded since.
    if party.updates.filter(team=report.team, at=party.status_at, status=party.status).exists():
        return party.status_at
    return None if party.status in ("missing", *engine.CASUALTIES) else report.seen_at  # an empty house ends neither


@site_language()
def _record_on_list(root: Party, report: Report) -> Party:
    report = replace(report, seen_at=_find_seen_at(root, report))
    if report.team and report.status in engine.OUT and root.counts and root.counts["left"] < root.headcount:
        note = _("The team found the site empty: check its counts.")  # that does not say where the others are
        report = replace(report, status="", note=f"{note} {report.note}".strip())
    values, now = dict(vars(report)), clock.acted_at()
    values["note"] = f"{report.note} {values.pop('details')}".strip()
    updates = [StatusUpdate(party=root, at=now, **values)]
    # Whoever ends an emergency has read it, and may well repeat its words in their note.
    is_judged = report.status in engine.GRAVITY or (root.status in engine.GRAVE and report.seen_at == root.status_at)
    if report.note and not is_judged and detector.may_be_in_danger(report.note):
        note = _("Set automatically, because this note may describe a danger.")
        who = {"source": report.source, "user": report.user, "team": report.team}
        updates.append(StatusUpdate(party=root, at=now, status=PartyStatus.HELP, note=note, **who))
    [saved] = status.add_updates(updates)
    if saved.status != root.status or saved.status not in engine.GRAVE:
        Party.objects.filter(pk=root.pk).update(taken_by=None, taken_until=None)
    if root.kind != PartyKind.ADDRESS:
        if report.status or report.is_unanswered:
            calls.count_try(saved, report.user, report.source, is_unanswered=report.is_unanswered)
        calls.align_calls(saved, report.user)
    if saved.status != root.status and engine.GRAVITY.keys() & {saved.status, root.status}:
        text = _("List of people, no. %(number)d: %(status)s (%(source)s).")
        text %= {"number": root.pk, "status": PartyStatus(saved.status).label, "source": report.source.label}
        text = " ".join([text, *(automatic.note for automatic in updates[1:])])
        draft = entries.EntryDraft(text, sender=report.team or str(report.user or ""), is_follow_up=True)
        entries.create_entry(room=actions.get_or_create_room(root.situation), draft=draft)
    return saved


@transaction.atomic
def record_counts(*, site: Party, expected: int, counts: dict[str, int], user: User, seen_at: datetime | None) -> Party:
    Party.objects.filter(pk__in=[site.pk, *(twin.pk for twin in queries.select_twins(site))]).update(size=expected)
    # A site that needs a coach still needs it until everybody has left.
    waiting = site.status if site.status in ("help", "transport", "refuses") else PartyStatus.WARNED
    new = engine.get_site_status(expected, counts, waiting)
    return record(
        party=site, report=Report(source=StatusSource.STAFF, status=new, counts=counts, user=user, seen_at=seen_at)
    )


@transaction.atomic
def add_party(
    *, situation: Situation, draft: PartyDraft, report: Report, form_key: UUID, place: Territory | None = None
) -> Party:
    """List a party that staff or a resident describes. A form that is sent twice counts once.

    `place` is a resident's commune, or their group if they named none.
    """
    origin = "self" if report.source == StatusSource.SELF else "staff"
    key = f"{origin}:{uuid5(form_key, f'{draft} {report.status} {report.place} {report.note}')}"
    new = _build_party(situation, draft, key)
    [party] = listing.add_parties(situation=situation, drafts=[new])
    if party is not new:
        return party
    # Residents do not choose a crisis. Tell each one that evacuates their address, may do so, or seems to list them.
    others = queries.select_overlapping(situation).filter(match_containing((place or situation.territory).pk))
    for other in others.order_by("pk") if origin == "self" else ():
        [twin] = listing.add_parties(situation=other, drafts=[_build_party(other, draft, key)])
        may_be_inside = not party.zone_id and addresses.select_evacuated_zones(other).exists()
        if not (twin.zone_id or may_be_inside or twin.similar_to_id or twin.status_at):
            twin.delete()
    return record(party=party, report=report)


def save_declaration(need: Need, *, draft: PartyDraft, report: Report) -> None:
    Declaration.objects.get_or_create(need=need, defaults={"status": report.status, "size": draft.size})


@transaction.atomic
def list_declaration(*, declaration: Declaration, situation: Situation, user: User) -> Party:
    """Put a waiting answer on a crisis's list, and close the request that stood for it."""
    need = declaration.need
    row = need.contribution
    contact = find_author_contact(row) or Contact()
    draft = PartyDraft(
        kind=PartyKind.HOUSEHOLD, name=contact.name, size=declaration.size, phone=contact.phone, address=contact.street
    )
    report = Report(source=StatusSource.SELF, status=declaration.status, note=row.text, need=need)
    with clock.backdate(row.created_at):  # later news about the household must not look older than this
        party = add_party(situation=situation, draft=draft, report=report, form_key=row.uid)
    workflow.close_need(need, Stage.REFERRED, service=situation.located_name, user=user)
    return party


@transaction.atomic
def move_party(*, party: Party, situation: Situation) -> None:
    """Move a party that `queries.is_movable` accepts to another crisis's list, with its history."""
    former_id = party.situation_id
    twin = situation.parties.filter(key=party.key).first()
    Party.objects.filter(similar_to=party).update(similar_to=None)
    party.situation = situation
    party.key = f"{party.key}:moved" if twin else party.key
    party.street = ""
    party.similar_to = party.taken_by = party.taken_until = None
    party.zone = addresses.find_evacuated_zone(situation, party.address)
    party.instruction = Instruction.LEAVE if party.zone else ""
    if party.zone:
        addresses.StreetIndex.load(situation).place(party)
    party.save()
    if twin:
        listing.link(party=party, other=twin)
    else:
        listing.propose_links(situation, [party])
    status.refresh([party.pk])
    status.announce(former_id)


def _build_party(situation: Situation, draft: PartyDraft, key: str) -> Party:
    identity = listing.describe(situation, draft.name, [draft.phone], draft.address, "")
    party = Party(key=key, kind=draft.kind, size=draft.size, **identity)
    if zone := addresses.find_evacuated_zone(situation, draft.address):
        party.zone, party.instruction = zone, Instruction.LEAVE
        addresses.StreetIndex.load(situation).place(party)
    return party


def link_request(*, party: Party, need: Need, user: User) -> Party:
    """Confirm that a request for help comes from this party."""
    new = PartyStatus.HELP if need.urgent_since else ""
    return record(party=party, report=Report(source=StatusSource.REQUEST, status=new, user=user, need=need))
