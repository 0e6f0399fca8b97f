"""Turn the steps of action cards (a role's checklist) into measures, which become tasks when a plan is activated."""

from collections.abc import Sequence

from boucle.before.plans.cards import engine
from boucle.before.plans.models import Card, Measure, Scenario
from boucle.before.town.models import Entry

DERIVED_FIELDS = ("title", "detail", "minutes", "moment", "role", "discipline", "position")


def create_measures(entries: Sequence[Entry]) -> None:
    Measure.objects.bulk_create(
        measure for entry in entries if isinstance(entry, Card) for measure in _build_measures(entry)
    )


def update_measures(card: Card) -> None:
    """Make the card's measures match its steps. A new or reworded step joins every scenario that uses the card."""
    scenarios = list(Scenario.objects.filter(measures__card=card).distinct())
    old = list(card.measures.all())
    measures = _build_measures(card)
    for measure in measures:
        if same := next((each for each in old if each.title == measure.title), None):
            old.remove(same)
            measure.pk = same.pk
    Measure.objects.filter(pk__in=[each.pk for each in old]).delete()
    Measure.objects.bulk_update([measure for measure in measures if measure.pk], DERIVED_FIELDS)
    added = Measure.objects.bulk_create([measure for measure in measures if not measure.pk])
    for scenario in scenarios:
        scenario.measures.add(*added)


def _build_measures(card: Card) -> list[Measure]:
    shared = {"section_id": card.section_id, "card": card, "role": card.role, "discipline": card.discipline}
    return [
        Measure(position=position, **shared, **engine.parse_step(str(step)))
        for position, step in enumerate(card.steps, start=1)
    ]
