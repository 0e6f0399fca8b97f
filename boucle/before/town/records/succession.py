"""The question that a form asks when a holder's name changes: a correction, or a successor?"""

from collections.abc import Sequence
from typing import Any

from django import forms
from django.utils.translation import gettext as _

from boucle.before.town.records import queries
from boucle.foundation.accounts.models import Scope, User
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory

CORRECTION, SUCCESSOR, DEPARTURE = "correction", "successor", "departure"
FIELDS = ("name_change", "keeps_details")


class NameChangeMixin(forms.BaseForm):
    """After validation, `is_correction` and `ended_scopes` hold the answer. The first is None if nothing was asked."""

    editor: User | None = None
    is_correction: bool | None = None
    ended_scopes: tuple[Scope, ...] = ()

    def ask_about_name(self, town: Territory, old: Contact | None, prefix: str = "") -> None:
        """Call this from `clean`. The fields are `name`, `phone` and `email`, after `prefix`."""
        name = self.cleaned_data[f"{prefix}name"]
        if old is None or not old.name or f"{prefix}name" not in self.changed_data:
            return
        scopes = queries.list_removable_scopes(town, old, self.editor) if self.editor else []
        answer = self._ask(_list_answers(old, name, scopes))
        if answer is None:
            return
        self.is_correction = answer == CORRECTION
        if answer == DEPARTURE:
            self.ended_scopes = tuple(scopes)
        if not self.is_correction:
            self._question_inherited_details(town, old, prefix)

    def _ask(self, answers: dict[str, Any]) -> str | None:
        if len(answers) == 1:
            return next(iter(answers))
        self.fields["name_change"] = forms.ChoiceField(
            label=_("A correction, or a successor?"), choices=list(answers.items()), widget=forms.RadioSelect
        )
        # Released forms posted `keeps_details` alone.
        answer = str(self.data.get(self.add_prefix("name_change"), SUCCESSOR if "keeps_details" in self.data else ""))
        if answer in answers:
            return answer
        self.add_error("name_change", _("The name has changed: say whether this is the same person."))
        return None

    def _question_inherited_details(self, town: Territory, old: Contact, prefix: str) -> None:
        """A successor must not get the predecessor's number or mailbox because the form showed it."""
        parts = [part for part in ("phone", "email") if f"{prefix}{part}" not in self.changed_data]
        if known := queries.find_contact_by_name(town, self.cleaned_data[f"{prefix}name"], old.pk):
            self.cleaned_data |= {f"{prefix}{part}": getattr(known, part) for part in parts}
            return
        inherited = [part for part in parts if getattr(old, part)]
        if not inherited:
            return
        self.fields["keeps_details"] = forms.BooleanField(label=_("Keep them: they go with the role"), required=False)
        if self.add_prefix("keeps_details") in self.data:
            return
        message = _("This was %(name)s’s. Change it, empty it, or tick the box below.") % {"name": old.name}
        for part in inherited:
            self.add_error(f"{prefix}{part}", message)


def _list_answers(old: Contact, name: str, scopes: list[Scope]) -> dict[str, Any]:
    answers = {CORRECTION: _("A correction: this is the same person")} if name else {}
    if not scopes:
        return answers | {SUCCESSOR: _("A successor to %(name)s") % {"name": old.name}}
    former = {"name": old.name, "email": scopes[0].user.email}
    return answers | {
        DEPARTURE: _("%(name)s leaves, and loses their access (%(email)s)") % former,
        SUCCESSOR: _("%(name)s leaves, but keeps their access") % former,
    }


def complete_details(town: Territory, typed: ContactDetails, others: Sequence[ContactDetails] = ()) -> ContactDetails:
    """Return the fullest details, stored or among `others`, that agree with all that was typed."""
    known = queries.find_contact_by_name(town, typed.name, None)
    stored = [ContactDetails(known.name, known.email, known.phone)] if known else []
    fuller = (each for each in (*stored, *others) if _is_part_of(typed, each))
    return max(fuller, key=lambda each: bool(each.phone) + bool(each.email), default=typed)


def _is_part_of(one: ContactDetails, other: ContactDetails) -> bool:
    keys = (queries.build_person_key(fold(each.name), each.phone, each.email) for each in (one, other))
    return all(not mine or mine == theirs for mine, theirs in zip(*keys, strict=True))
