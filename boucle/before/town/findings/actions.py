"""Store what a source found, and apply the town's answers to its records."""

from collections import defaultdict
from collections.abc import Mapping, Sequence
from typing import Any

from django.db import transaction

from boucle.before.town.enums import FindingKind
from boucle.before.town.exposure import actions as exposure_actions
from boucle.before.town.findings import display, engine, queries
from boucle.before.town.findings.engine import Facts, Found
from boucle.before.town.findings.queries import State, Suggestion, Target
from boucle.before.town.models import Finding, HazardZone, Refuge, Role, Site
from boucle.before.town.records import types
from boucle.before.town.records.actions import editing, locking
from boucle.before.town.records.sets import TownEntries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.models import Territory

ADD, UPDATE = "add", "update"
DESCRIBED = ("source", "kind", "reference", "facts", "geometry", "is_gone")


@transaction.atomic
def store_findings(*, town: Territory, dataset: str, found: Sequence[Found], is_complete: bool) -> None:
    """Store a source's answer. Only a complete one can show that something has gone; a file may be an extract."""
    locking.lock_town(town)
    rows = Finding.objects.filter(town=town, dataset=dataset)
    fresh = {
        each.key: Finding(town=town, dataset=dataset, key=each.key, **{name: getattr(each, name) for name in DESCRIBED})
        for each in found
    }
    Finding.objects.bulk_create(
        fresh.values(),
        update_conflicts=True,
        unique_fields=["town", "dataset", "key"],
        update_fields=DESCRIBED,
    )
    if is_complete:
        missing = [pk for pk, key in rows.values_list("pk", "key") if key not in fresh]
        rows.filter(pk__in=missing, answered__isnull=True).delete()
        rows.filter(pk__in=missing).update(is_gone=True)


@transaction.atomic
def answer_suggestions(*, town: Territory, user: User, choices: Mapping[int, str]) -> int:
    """Apply a choice (ADD, UPDATE, or "" to set aside) to each line that was shown. Return how many were accepted.

    A line that somebody answered meanwhile is skipped, so a form may be sent twice.
    """
    accounts_rules.check_coordinate(user, town.pk)
    locking.lock_town(town)
    lines = [each for each in queries.list_suggestions(town) if each.id in choices]
    added = [each for each in lines if _is_added(each, choices[each.id])]
    updated = [each for each in lines if choices[each.id] == UPDATE and each.state in (State.TWIN, State.CHANGED)]
    for line in updated:
        _update_record(line, user)
    for line in lines:
        if line.state == State.TWIN and line not in updated:
            line.record = None
    _add_records(town, user, added, choices)
    _save_answers([each for each in lines if each.state != State.ASIDE or each.record])
    return len(added) + len(updated)


def _is_added(line: Suggestion, choice: str) -> bool:
    """A prevention plan is added by naming its hazard."""
    adding = Hazard.values if line.kind == FindingKind.PLAN else [ADD]
    return choice in adding and line.state in (State.NEW, State.TWIN, State.ASIDE)


def _save_answers(lines: Sequence[Suggestion]) -> None:
    kept: list[Finding] = []
    gone: list[Finding] = []
    for line in lines:
        for finding in line.findings:
            finding.answered = finding.facts
            if line.record:
                setattr(finding, queries.LINKS[type(line.record)], line.record)
            (gone if finding.is_gone else kept).append(finding)
    Finding.objects.filter(pk__in=[each.pk for each in gone]).delete()
    Finding.objects.bulk_update(kept, ["answered", *queries.LINKS.values()], batch_size=50)


def _add_records(town: Territory, user: User, lines: Sequence[Suggestion], choices: Mapping[int, str]) -> None:
    surroundings = display.Surroundings(town)
    by_model: defaultdict[Any, list[Suggestion]] = defaultdict(list)
    for line in lines:
        by_model[_choose_model(line.kind)].append(line)
    for line in by_model.pop(HazardZone, []):
        zone = {"name": line.facts["name"], "geometry": line.findings[0].geometry, "source": line.source}
        hazard = choices[line.id] if line.kind == FindingKind.PLAN else line.facts.get("hazard", Hazard.FLOOD)
        line.record = exposure_actions.save_zone(town=town, user=user, hazard=hazard, is_public=True, **zone)
    for model, own in by_model.items():
        drafts = [_build_draft(model, line, surroundings.complete(line)) for line in own]
        records: Any = editing.add_entries(entry_set=TownEntries(town, types.BY_MODEL[model]), user=user, drafts=drafts)
        for line, record in zip(own, records, strict=True):
            line.record = record


def _choose_model(kind: FindingKind) -> type[Target]:
    if kind in engine.SERVICES:
        return Role
    if kind in engine.ZONES:
        return HazardZone
    return Refuge if kind == FindingKind.HALL else Site


def _build_draft(model: type[Target], line: Suggestion, facts: Facts) -> editing.EntryDraft:
    """Sensitive sites are private, as in the questionnaire. Residents need to know the shelters."""
    fields = _build_fields(model, facts) | {"source": fit(Site, "source", line.source), "is_open": model is Refuge}
    fields["is_distinct"] = any(each.reference for each in line.findings)  # a school's sites share its name
    if model is Site:
        fields["variety"] = queries.STAKE_TYPES[line.kind]
    return editing.EntryDraft(fields, _build_contact(model, facts))


def _build_fields(model: type[Target], facts: Facts) -> dict[str, Any]:
    if model is Role:
        service = {"function": fit(Role, "function", facts.get("name", "")), "public_phone": facts.get("phone")}
        return {name: value for name, value in service.items() if value}
    lat, lon = facts.get("point", (None, None))
    people = facts.get("people") if model is Site else None
    fields = {"name": facts.get("name"), "address": facts.get("address"), "lat": lat, "lon": lon, "people": people}
    return {name: value for name, value in fields.items() if value is not None}


def _build_contact(model: type[Target], facts: Facts) -> ContactDetails | None:
    return ContactDetails(phone=facts["phone"]) if "phone" in facts and model is not Role else None


def _update_record(line: Suggestion, user: User) -> None:
    record = line.record
    facts = {name: line.facts[name] for name in line.changes}
    assert record is not None
    if isinstance(record, HazardZone):
        exposure_actions.update_zone(zone=record, user=user, geometry=line.findings[0].geometry)
        return
    model = type(record)
    entry_set = TownEntries(record.town, types.BY_MODEL[model])
    contact = _build_contact(model, facts)
    if contact and record.contact:
        contact = ContactDetails(name=record.contact.name, email=record.contact.email, phone=contact.phone)
    editing.update_entry(
        entry_set=entry_set, entry=record, user=user, fields=_build_fields(model, facts), contact=contact
    )
