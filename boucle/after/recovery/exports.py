"""The commune's paperwork: certificates, summaries of its requests, and spreadsheets."""

from collections.abc import Callable, Iterable, Iterator
from dataclasses import replace
from typing import Any

from django.db.models import Count, Q, QuerySet, Sum
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.after.recovery.enums import CostKind, Damage, Decision, Lodging, Tenure
from boucle.after.recovery.models import Cost, Recognition, Recovery, VictimFile
from boucle.after.recovery.queries import deadlines, files
from boucle.foundation.core import clock, formatting
from boucle.foundation.documents.blocks import Block, Document, Lines, Paragraph, Part, Table


def build_certificate(file: VictimFile) -> Document:
    recovery = file.recovery
    commune = recovery.territory
    signatory = str(commune.national.mayor)
    values = {"mayor": signatory, "place": commune.name, "day": formatting.format_date(clock.today())}
    facts = {
        _("First name and surname"): file.name,
        _("Address of the damage"): file.household.full_address,
        _("People in the household"): file.size or "",
        _("Occupancy status"): file.get_tenure_display(),
        _("Event"): recovery,
        _("Start of the event"): formatting.format_date(recovery.starts_at),
        _("End of the event"): formatting.format_date(recovery.ends_at),
        _("Damage to the home"): file.get_damage_display(),
    }
    for each in deadlines.list_own_standings(file):
        if each.recognition.decision == Decision.GRANTED:
            facts[str(each.recognition)] = f"{each.status} {each.recognition.reference}"
    blocks: list[Block] = [
        Paragraph(_("%(mayor)s certifies that the commune has recorded this household as a disaster victim.") % values),
        _build_facts(facts),
        Paragraph(_("This certificate is neither an expert’s report nor a claim to the insurer."), "note"),
        Paragraph(_("%(place)s, %(day)s. %(mayor)s (name, signature and stamp):") % values),
        Lines(3),
    ]
    return _build_document(recovery, _("Disaster victim’s certificate"), str(file), [Part("", blocks=blocks)])


def build_summary(standing: deadlines.Standing) -> Document:
    request = standing.recognition
    recovery = request.recovery
    start, end = request.period
    facts = {
        _("Commune"): f"{recovery.territory.name} ({recovery.territory.code.removeprefix('BE-')})",
        _("Start of the event"): formatting.format_datetime(start),
        _("End of the event"): formatting.format_datetime(end),
    }
    for each in deadlines.list_deadlines(recovery):
        if each.recognition == request and not each.is_for_residents:
            facts[_("Deadline for the request")] = each.date_label
    damaged = recovery.costs.filter(kind=CostKind.DAMAGE)
    public = [[each.title, formatting.format_amount(each.amount)] for each in damaged]
    parts = [
        Part("", blocks=[*(Paragraph(each, "note") for each in standing.warnings), _build_facts(facts)]),
        *_iter_damage(request),
        Part(_("Prevention measures"), blocks=[Paragraph(request.prevention) if request.prevention else Lines(3)]),
    ]
    if public:
        head = [_("For the whole event"), _("Amount before tax (€)")]
        parts.append(Part(str(CostKind.DAMAGE.label), blocks=[Table("", head, public, numbers=(False, True))]))
    document = _build_document(recovery, _("Summary for the request for recognition"), str(request), parts)
    return replace(document, state=formatting.format_date(clock.today()))


def iter_victim_rows(rows: Iterable[VictimFile]) -> Iterator[list[Any]]:
    labels = {value: str(label) for value, label in (*Tenure.choices, *Lodging.choices)}  # translated once
    columns: dict[str, Callable[[VictimFile], Any]] = {
        _("File number"): lambda file: file.pk,
        _("First name and surname"): lambda file: file.name if file.contact else _("Erased file"),
        _("Address of the damage"): lambda file: file.household.full_address,
        _("Telephone"): lambda file: file.phones,
        _("Email"): lambda file: file.emails,
        _("People in the household"): lambda file: file.size,
        _("Occupancy status"): lambda file: labels.get(file.tenure, ""),
        _("Insurance company"): lambda file: file.insurer,
        _("Cause of the damage"): lambda file: str(file.recognition or ""),
        _("Damage to the home"): lambda file: file.damage_label,
        _("What is damaged"): lambda file: file.description,
        _("Where the household sleeps"): lambda file: labels.get(file.lodging, ""),
        _("Name or address of the lodging"): lambda file: file.lodging_place,
        _("Help needed"): lambda file: file.need_labels,
        _("Lodged until"): lambda file: file.lodging_until,
        _("Date of the declaration"): lambda file: timezone.localdate(file.opened_at),
        _("State of the file"): lambda file: file.state_label,
    }
    return _iter_rows(columns, rows)


def iter_cost_rows(rows: Iterable[Cost]) -> Iterator[list[Any]]:
    columns: dict[str, Callable[[Cost], Any]] = {
        _("Date"): lambda cost: cost.on,
        _("Type"): Cost.get_kind_display,
        _("What it is for"): lambda cost: cost.title,
        _("Supplier or association"): lambda cost: cost.supplier,
        _("Amount before tax (€)"): lambda cost: cost.amount,
        _("Number of hours"): lambda cost: cost.hours,
        _("Supporting documents"): lambda cost: ", ".join(each.name for each in cost.receipts.all()),
    }
    return _iter_rows(columns, rows)


def _iter_rows(columns: dict[str, Callable[[Any], Any]], rows: Iterable[Any]) -> Iterator[list[Any]]:
    yield list(columns)
    for row in rows:
        yield [read(row) for read in columns.values()]


def _iter_damage(request: Recognition) -> Iterator[Part]:
    """Where the event has several phenomena, damage of no stated cause is not this one's."""
    concerned = files.select_victims(request)
    has_rivals = request.recovery.recognitions.count() > 1
    own = concerned.filter(recognition=request) if has_rivals else concerned
    yield Part(_("Damage recorded so far"), blocks=[_build_facts(_count_damage(own))])
    if has_rivals and concerned.filter(recognition=None).exists():
        unassigned = _count_damage(concerned.filter(recognition=None))
        yield Part(_("Other damage, with several causes or none stated"), blocks=[_build_facts(unassigned)])


def _count_damage(concerned: QuerySet[VictimFile]) -> dict[str, Any]:
    victims = concerned.filter(files.IS_VICTIM)
    homes = [each.household.location for each in files.with_households(victims).exclude(case=None)]
    buildings = {each.key for each in homes if each.words and not each.is_doubtful}
    counts = victims.aggregate(
        households=Count("pk"),
        people=Sum("size", default=0),
        erased_buildings=Count("pk", filter=Q(counts_building=True)),
        unfit=Count("pk", filter=Q(damage=Damage.UNINHABITABLE)),
        unchecked=Count("pk", filter=files.build_tabs()["check"]),
        doubts=Count("pk", filter=Q(may_be_duplicate=True)),
        unsized=Count("pk", filter=Q(size=None)),
    )
    return {
        _("Stricken households"): counts["households"],
        _("People in these households"): counts["people"],
        _("Damaged buildings (distinct addresses)"): len(buildings) + counts["erased_buildings"],
        _("Files whose building is not identified"): sum(each.is_doubtful for each in homes) or "",
        _("Uninhabitable homes"): counts["unfit"],
        _("Other homes, still to assess"): concerned.filter(damage="").count() or "",
        _("Files that may count a household twice"): counts["doubts"] or "",
        _("Files still to check"): counts["unchecked"] or "",
        _("Files without a number of people"): counts["unsized"] or "",
        _("Files without an address"): sum(not each.words for each in homes) or "",
    }


def _build_facts(facts: dict[str, Any]) -> Table:
    return Table("", ["", ""], [[label, str(value)] for label, value in facts.items() if value != ""], widths=(1, 1))


def _build_document(recovery: Recovery, title: str, lede: str, parts: list[Part]) -> Document:
    return Document(title, parts, place=recovery.territory.name, logo=recovery.territory.logo, lede=lede)
