"""Factories for list sections and their entries, through the actions."""

from typing import Any

from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.models import Plan, Section
from boucle.before.town.enums import Content
from boucle.before.town.models import Entry, Record
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.lifecycle.actions import ContactDetails
from tests.factories import plans

SAMPLES: dict[Content, dict[str, Any]] = {
    Content.RISKS: {"hazard": "flood", "label": "Le ruisseau déborde rue du Thier", "consequence": "Deux caves."},
    Content.STAKES: {"variety": "care", "name": "Maison des Aulnes", "address": "rue du Thier", "people": 42},
    Content.DIRECTORY: {"function": "Bourgmestre", "organisation": "Commune", "public_phone": "04 65 71 22 33"},
    Content.MEANS: {"variety": "energy", "name": "Groupe de 15 kVA", "quantity": 2, "holder": "Travaux", "minutes": 40},
    Content.REFUGES: {"name": "Salle des fêtes", "address": "place du Marché", "seats": 120, "beds": 30},
    Content.CARDS: {"title": "Ouvrir la salle", "role": "Logistique", "steps": ["Prendre les clés", "Ouvrir"]},
    Content.MESSAGES: {"title": "La veille", "channel": "sms", "text": "COUPURE. Ville de Bron. Rechargez."},
    Content.RESERVE: {"name": "Réserve communale", "people": 12, "skills": "porte à porte", "minutes": 60},
    Content.RETURN: {"title": "Analyser l’eau", "service": "Eaux", "delay": "sous deux jours"},
}
SOMEBODY = ContactDetails(name="Anne Inventée", phone="06 00 00 00 01", email="anne@exemple.fr")


def section(content: Content, of: Plan | None = None, **fields: Any) -> Section:
    """A published section that lists this; not published when the plan is closed."""
    made = plans.section if of is None or of.is_public else plans.draft
    return made(of, content=content.value, **fields)


def entry(of: Section, contact: ContactDetails | None = None, **fields: Any) -> Entry:
    """An entry with invented text."""
    content = Content(of.content)
    return entries_editing.add_entry(
        entry_set=SectionEntries(of),
        user=plans.manager(of.plan),
        fields={**SAMPLES[content], **fields},
        contact=contact,
    )


def find_set(entry: Entry) -> SectionEntries:
    """The list of the first section that shows this entry."""
    return SectionEntries(entry.sections.earliest("pk") if isinstance(entry, Record) else entry.section)
