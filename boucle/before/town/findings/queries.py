"""Turn a town's findings into suggestions: one line for each thing that is new, changed or no longer listed."""

from collections import defaultdict
from collections.abc import Iterator, Sequence
from dataclasses import dataclass, field
from enum import StrEnum

from boucle.before.town.enums import FindingKind, StakeType
from boucle.before.town.findings import engine
from boucle.before.town.findings.engine import Facts, Thing
from boucle.before.town.models import Finding, HazardZone, Refuge, Role, Site
from boucle.before.town.records.queries import select_records
from boucle.foundation.core import text
from boucle.foundation.territories.enums import Dataset
from boucle.foundation.territories.models import Territory

Target = Site | Refuge | Role | HazardZone
LINKS = {Site: "stake", Refuge: "refuge", Role: "person", HazardZone: "zone"}
STAKE_TYPES: dict[str, str] = {
    FindingKind.SCHOOL: StakeType.SCHOOL,
    FindingKind.NURSERY: StakeType.SCHOOL,
    FindingKind.CARE: StakeType.CARE,
    FindingKind.HOSPITAL: StakeType.HOSPITAL,
    FindingKind.CAMP: StakeType.CAMP,
    FindingKind.WATER: StakeType.NETWORK,
    FindingKind.POWER: StakeType.NETWORK,
}


class State(StrEnum):
    NEW = "new"
    TWIN = "twin"  # it looks like a record that the town typed
    CHANGED = "changed"
    GONE = "gone"
    ASIDE = "aside"


@dataclass
class Suggestion:
    findings: list[Finding]  # official lists first
    state: State
    record: Target | None = None
    changes: list[str] = field(default_factory=list)  # the facts that accepting writes to the record

    @property
    def id(self) -> int:
        return min(each.pk for each in self.findings)

    @property
    def kind(self) -> FindingKind:
        return FindingKind(self.findings[0].kind)

    @property
    def facts(self) -> Facts:
        return engine.merge([each.facts for each in self.findings if self.state == State.GONE or not each.is_gone])

    @property
    def answered(self) -> Facts:
        return engine.merge([each.answered for each in self.findings if each.answered])

    @property
    def source(self) -> str:
        return ", ".join(dict.fromkeys(each.source for each in self.findings))

    @property
    def overwrites_an_edit(self) -> bool:
        if self.record is None:
            return False
        edited = engine.list_differences(self.answered, read_facts(self.record, self.answered))
        return not set(edited).isdisjoint(self.changes)


def find_town_hall_fact(town: Territory, name: str) -> str:
    """Return the town hall's "email" or "phone" in public data, or ""."""
    halls = Finding.objects.filter(town=town, kind=FindingKind.TOWN_HALL, is_gone=False)
    return next((str(facts[name]) for facts in halls.values_list("facts", flat=True) if name in facts), "")


def read_facts(record: Target, answered: Facts) -> Facts:
    """Describe a record in a source's terms."""
    if isinstance(record, HazardZone):
        return {"name": record.name}
    if isinstance(record, Role):
        return {"name": record.function} | ({"phone": record.public_phone} if record.public_phone else {})
    facts = {
        "name": record.name,
        "address": record.address,
        "point": [record.lat, record.lon] if record.lat is not None else None,
        "people": record.people if isinstance(record, Site) else None,
        "phone": record.contact.phone if record.contact and not _has_personal_phone(record, answered) else "",
    }
    return {name: value for name, value in facts.items() if value}


def _has_personal_phone(record: Site | Refuge, answered: Facts) -> bool:
    """A named contact's number is theirs, and no source may replace it, unless that source gave it."""
    if record.contact is None or not record.contact.name:
        return False
    return bool(engine.list_differences(answered, {"phone": record.contact.phone}))


def _list_writable(record: Target, answered: Facts) -> set[str]:
    if isinstance(record, HazardZone):
        return {"hectares", "outline"}
    if isinstance(record, Role):
        return {"phone"}
    optional = {"people": isinstance(record, Site), "phone": not _has_personal_phone(record, answered)}
    return {"name", "address", "point"} | {name for name, is_writable in optional.items() if is_writable}


def _get_record(finding: Finding) -> Target | None:
    return finding.stake or finding.refuge or finding.person or finding.zone


def _describe(finding: Finding) -> Thing:
    record = _get_record(finding)
    owner = f"{LINKS[type(record)]} {record.pk}" if record else ""
    return Thing(STAKE_TYPES.get(finding.kind, finding.kind), finding.facts, finding.reference, owner)


def list_suggestions(town: Territory) -> list[Suggestion]:
    """Return the lines to answer, and those that were set aside."""
    rows = Finding.objects.filter(town=town).select_related("stake__contact", "refuge__contact", "person", "zone")
    by_family: defaultdict[str, list[Finding]] = defaultdict(list)
    for finding in rows.defer("geometry", "zone__geometry"):
        by_family[STAKE_TYPES.get(finding.kind, finding.kind)].append(finding)
    lines = []
    for findings in by_family.values():
        for indexes in engine.group([_describe(each) for each in findings]):
            members = sorted((findings[index] for index in indexes), key=lambda each: each.dataset == Dataset.PLACES)
            lines.append(_build_line(members))
    suggestions = [line for line in lines if line is not None]
    linked = {_get_record(each) for findings in by_family.values() for each in findings}
    _find_twins(town, [each for each in suggestions if each.state == State.NEW], linked)
    return sorted(suggestions, key=_rank)


def _rank(line: Suggestion) -> tuple[int, bool, str, int]:
    name = line.facts.get("name", "")
    is_listed_in_order = line.kind in (*engine.ZONES, *engine.SERVICES)
    return FindingKind.values.index(line.kind), not name, "" if is_listed_in_order else text.fold(name), line.id


def _build_line(findings: list[Finding]) -> Suggestion | None:
    record = next((found for each in findings if (found := _get_record(each)) is not None), None)
    if all(each.is_gone for each in findings):
        return Suggestion(findings, State.GONE, record) if record else None
    if record is None:
        is_answered = any(each.answered is not None for each in findings)
        return Suggestion(findings, State.ASIDE if is_answered else State.NEW)
    line = Suggestion(findings, State.CHANGED, record)
    news = set(engine.list_differences(line.answered, line.facts)) & _list_writable(record, line.answered)
    line.changes = [
        name for name in engine.list_differences(read_facts(record, line.answered), line.facts) if name in news
    ]
    return line if line.changes else None


def _find_twins(town: Territory, lines: Sequence[Suggestion], linked: set[Target | None]) -> None:
    """Pair typed records with new lines, the most alike first. A line then only fills the record's blanks."""
    things = {number: Thing(STAKE_TYPES.get(line.kind, line.kind), line.facts) for number, line in enumerate(lines)}
    index = engine.Index()
    for position, thing in things.items():
        index.add(position, thing)
    pairs = []
    for record, family in _iter_records(town) if lines else ():
        typed = Thing(family, read_facts(record, {}))
        pairs += [(record, typed, each) for each in index.find(typed) if engine.are_alike(typed, things[each])]
    taken = set(linked)
    for record, typed, number in sorted(pairs, key=lambda pair: engine.rank_pair(pair[1], things[pair[2]])):
        line = lines[number]
        if record in taken or line.record:
            continue
        taken.add(record)
        line.state = State.TWIN
        line.record = record
        line.changes = [name for name in line.facts if name in _list_writable(record, {}) and name not in typed.facts]


def _iter_records(town: Territory) -> Iterator[tuple[Target, str]]:
    for stake in select_records(Site, town).select_related("contact"):
        yield stake, stake.variety
    for refuge in select_records(Refuge, town).select_related("contact"):
        yield refuge, FindingKind.HALL
    for person in select_records(Role, town).filter(stands_in_for=None):
        if service := engine.find_service(person.function):
            yield person, service


def list_pending(town: Territory) -> list[Suggestion]:
    return [each for each in list_suggestions(town) if each.state != State.ASIDE]
