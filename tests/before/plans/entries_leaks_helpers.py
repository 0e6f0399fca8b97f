"""Helpers that `test_entries_leaks.py` shares with other tests."""

from typing import Any

from boucle.before.plans.entries import types
from boucle.before.plans.models import Plan, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.before.town.enums import Content, Ownership, StakeType
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.lifecycle.actions import ContactDetails
from tests.factories import plan_entries, plans

SECRET, SHOWN = "zzsecret", "zzouvert"
ASKED = "zzcle"  # in both: a search echoes it, and must find only the public markers
CLOSED: tuple[tuple[Content, dict[str, Any]], ...] = (
    (Content.STAKES, {"variety": StakeType.PRIORITY}),
    (Content.STAKES, {"variety": StakeType.VULNERABLE}),
    (Content.MEANS, {"ownership": Ownership.PRIVATE}),
    (Content.MEANS, {"ownership": Ownership.POOLED}),
    *((content, {}) for content in Content if content != Content.TEXT),
)


def marked(content: Content, word: str) -> dict[str, Any]:
    """Return sample data with the marker in every text field."""
    sample = plan_entries.SAMPLES[content]
    model = types.BY_CONTENT[content].model
    texts = {
        name
        for name in types.BY_CONTENT[content].labels
        if not model._meta.get_field(name).choices and name in sample and isinstance(sample[name], str)  # type: ignore[union-attr]  # plain fields
    }
    more = {"source": word} if any(field.name == "source" for field in model._meta.get_fields()) else {}
    steps = {"steps": [word]} if content == Content.CARDS else {}
    return {**sample, **{name: f"{ASKED} {word} {sample[name]}" for name in texts}, **more, **steps}


def create_marked_sections(plan: Plan) -> list[Section]:
    """Create private entries of every kind beside a public one, contacts, a staff text and a draft."""
    sections = {content: plan_entries.section(content, of=plan) for content in Content if content != Content.TEXT}
    person = ContactDetails(name=f"{SECRET} Anne", phone="06 99 99 99 99", email=f"{SECRET}@exemple.fr")
    for content, fields in CLOSED:
        type_ = types.BY_CONTENT[content]
        contact = person if type_.has_contact else None
        plan_entries.entry(
            sections[content], contact=contact, **{**marked(content, SECRET), **fields, "is_open": False}
        )
        if not type_.is_never_public:
            opened = {**marked(content, SHOWN), "is_open": True}
            plan_entries.entry(sections[content], contact=contact, **opened)
    keeper = plans.manager(plan)
    sections_actions.save_staff_text(section=sections[Content.RISKS], user=keeper, text=f"{SECRET} du personnel")
    gone = plan_entries.entry(sections[Content.RETURN], title=f"{SECRET} retiré")
    entries_editing.remove_entry(entry_set=plan_entries.find_set(gone), entry=gone, user=keeper)
    draft = plans.draft(plan, title="Brouillon", content="refuges")
    plan_entries.entry(draft, **{**marked(Content.REFUGES, SECRET), "is_open": True})
    return [*sections.values(), draft]
