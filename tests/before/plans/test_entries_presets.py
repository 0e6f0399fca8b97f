"""Plan messages offered as presets when writing an alert."""

from boucle.before.plans.entries import presets
from boucle.before.town.enums import Content
from tests.factories import contributions, plan_entries, plans


def test_messages_of_a_territory_come_first_then_what_is_published_around_it(db: None) -> None:
    bron, around = contributions.commune(), contributions.metropole()
    for place, title in ((around, "Toute la métropole"), (bron, "La veille")):
        section = plan_entries.section(Content.MESSAGES, plans.plan(place))
        plan_entries.entry(section, title=title, hazard="flood", is_open=place == around)
    messages = presets.list_preset_messages(bron)
    assert [message.title for message in messages] == ["La veille", "Toute la métropole"]
    assert (messages[0].text, messages[0].language, messages[0].hazard) == (
        "COUPURE. Ville de Bron. Rechargez.",
        "fr",
        "flood",
    )
    assert [message.title for message in presets.list_preset_messages(around)] == ["Toute la métropole"]


def test_messages_of_a_private_plan_are_offered_to_its_own_territory_only(db: None) -> None:
    bron, around = contributions.commune(), contributions.metropole()
    closed = plans.plan(around, is_open=False)
    plan_entries.entry(plan_entries.section(Content.MESSAGES, closed), title="Pas encore relu")
    assert [message.title for message in presets.list_preset_messages(around)] == ["Pas encore relu"]
    assert presets.list_preset_messages(bron) == []
