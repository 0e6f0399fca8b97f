"""Notes, and people around a plan, by the real actions."""

import uuid
from datetime import timedelta
from typing import Any

from django.test import Client

from boucle.before.plans.enums import NoteType
from boucle.before.plans.models import Note, Plan, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.guard import forms as guard_forms
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from tests.factories import accounts, plans

TEXT = "La station s’arrête.\n\nLe réservoir tient une heure.\n\nLes halls sont prévenus."
OTHER_TEXT = "La station s’arrête.\n\nLe réservoir tient 70 minutes.\n\nLes halls sont prévenus par affiche."


def submit_note(section: Section, *, email: str = "", **fields: Any) -> lifecycle_actions.ProposalResult:
    fields.setdefault("text", "Au 14, l’eau manque la première.")
    return notes_actions.submit_note(section=section, contact=lifecycle_actions.ContactDetails(email=email), **fields)


def note(section: Section, **fields: Any) -> Note:
    """A note that a referent has published."""
    made = submit_note(section, **fields)
    by = rules.Principal(user=plans.manager(section.plan))
    lifecycle_actions.publish(contribution=made.contribution, by=by)
    return Note.objects.select_related("contribution", "section__contribution", "section__plan").get(
        pk=made.contribution.pk
    )


def change(section: Section, proposed: str = OTHER_TEXT, **fields: Any) -> Note:
    return note(section, type_=NoteType.CHANGE, proposed=proposed, **fields)


def section_owner(section: Section) -> User:
    """A user without any scope who is made the section's owner."""
    somebody = accounts.user(name="Service des travaux")
    Section.objects.filter(pk=section.pk).update(keeper=somebody)
    section.keeper = somebody
    return somebody


def staff(plan: Plan) -> User:
    """A member who sees everything in the territory, and writes nothing."""
    return accounts.referent(plan.territory, rights=frozenset({Right.SEE, Right.OPERATE}))


def client_for(user: User | None = None) -> Client:
    client = Client(headers={"accept-language": "fr"})
    if user is not None:
        client.force_login(user)
    return client


def page(client: Client, address: str, status: int = 200) -> str:
    answer = client.get(address)
    assert answer.status_code == status, address
    return answer.content.decode().replace("\xa0", " ")


def build_note_data(**changes: Any) -> dict[str, Any]:
    stamp = guard_forms.TIMESTAMP_SIGNER.sign(str(int(clock.now().timestamp()) - 60))
    sent = {"key": str(uuid.uuid4()), "stamp": stamp, "text": "Au 14, l’eau manque la première.", "speaker": "resident"}
    return {**sent, "consent": "on", **changes}


def build_section_data(section: Section, **changes: Any) -> dict[str, Any]:
    """Form data for a new version of a section."""
    row = section.contribution
    last = row.transitions.order_by("-number").values_list("number", flat=True).first()
    known = {"title": row.title, "text": row.text, "content": section.content}
    return {**known, "seen": last, "form_key": str(uuid.uuid4()), **changes}


def days(number: int) -> timedelta:
    return timedelta(days=number)
