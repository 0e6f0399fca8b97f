"""On an English site, which only the demo is, the model plan is in English and works as the French one does."""

from typing import Any

import pytest
from django.db import transaction

from boucle.before.plans.cards import engine as cards_engine
from boucle.before.plans.interview import model_text
from boucle.before.plans.models import Measure, Message, Plan
from boucle.before.plans.printing import calls, content, parts
from boucle.before.town.models import Role
from boucle.before.town.records.queries import find_town_hall
from boucle.during.crisis.alerts import forms as alerts_forms
from boucle.during.crisis.alerts import initial_data
from boucle.during.crisis.teams import engine as teams_engine
from boucle.foundation.core import clock, sms
from boucle.foundation.server.queries import stored_settings
from tests.before.plans.interview_helpers import draft_plan, get_verdicts
from tests.factories import plan_entries
from tests.site.french_words import iter_model_pairs


def list_completing_acts(title: str) -> list[teams_engine.Act]:
    return [act for act in teams_engine.Act if teams_engine.matches(act, title)]


def describe(plan: Plan) -> dict[str, Any]:
    """Return what Boucle reads in a plan's words, which must not depend on their language."""
    services = model_text.load_model(plan.territory)["services"]
    directory = plan.sections.get(content="directory")
    for number, label in enumerate(services.values()):
        plan_entries.entry(directory, function=label, public_phone=f"+3346571020{number}")
    plan.sections.update(reviewed_on=clock.today())
    whole = content.load_plan_content(plan, is_staff=True)
    measures = Measure.objects.filter(section__plan=plan).order_by("pk")
    messages = Message.objects.filter(section__plan=plan).order_by("pk")
    roles = Role.objects.filter(town=plan.territory).exclude(rank=None).order_by("rank")
    return {
        "verdicts": get_verdicts(plan),
        "has_hall": bool(find_town_hall(plan.territory)),
        "services": [len(calls.list_calls(whole, each.function, ()).services) for each in roles],
        "orders": [parts.is_order(each) for each in whole.sections],
        "tasks": [(each.minutes, each.is_standing, each.discipline) for each in measures],
        "acts": [list_completing_acts(each.title) for each in measures],
        "alerts": [initial_data.detect_order_kind(each) for each in messages],
        "unnamed_areas": [bool(alerts_forms.UNNAMED_AREA.search(each.text)) for each in messages],
        "lengths": [sms.measure_message(each.text).texts for each in messages],
    }


@pytest.mark.parametrize("country", ["FR", "BE"])
def test_an_english_plan_is_read_as_the_french_one_is(db: None, settings: Any, country: str) -> None:
    with transaction.atomic():
        french = describe(draft_plan(country))
        transaction.set_rollback(True)
    stored_settings.apply({})
    settings.LANGUAGE_CODE = "en"
    plan = draft_plan(country)
    assert plan.name.endswith(f"plan of {plan.territory.name}")
    english = describe(plan)
    for name, value in french.items():
        assert english[name] == value, name
    for message in Message.objects.all():
        assert (message.language, set(model_text.translate_alert(message.text))) == ("en", {"fr", "nl", "de"})


def test_a_translation_keeps_the_placeholders_and_the_deadline() -> None:
    for french, english in iter_model_pairs():
        assert sorted(model_text.PLACEHOLDER.findall(english)) == sorted(model_text.PLACEHOLDER.findall(french))
        assert cards_engine.parse_step(english)["minutes"] == cards_engine.parse_step(french)["minutes"]


def test_the_same_acts_complete_a_hazards_task_in_both_languages() -> None:
    path = model_text.DATA_DIR / "hazards.toml"
    french, english = (
        [
            title
            for each in model_text.load_file(path, code).values()
            for _role, _minutes, title in each.get("tasks", ())
        ]
        for code in ("fr", "en")
    )
    pairs = zip(french, english, strict=True)
    assert [pair for pair in pairs if list_completing_acts(pair[0]) != list_completing_acts(pair[1])] == []
