"""Name opinion groups, and match stored names to the current map."""

import dataclasses
from dataclasses import dataclass
from typing import Any

from django import forms
from django.core import signing
from django.core.exceptions import ValidationError
from django.db import transaction
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations import rules
from boucle.together.consultations.engine import group_matching
from boucle.together.consultations.engine.group_matching import Leans
from boucle.together.consultations.models import Consultation, GroupName
from boucle.together.consultations.models.group_names import MAX_NAME_LENGTH, MAX_SENTENCE_LENGTH
from boucle.together.consultations.opinions.maps import OpinionMap
from boucle.together.consultations.setup.actions.consultation import lock_consultation


@dataclass(frozen=True)
class GroupNames:
    """Names by group, and the orphaned ones that no longer match any group."""

    by_group: dict[int, GroupName]
    orphaned: list[GroupName]


def match_group_names(consultation: Consultation, opinion_map: OpinionMap) -> GroupNames:
    group_names = list(consultation.group_names.all())
    matches = (
        group_matching.match_names([group_name.leans for group_name in group_names], list_leans(opinion_map))
        if group_names
        else {}
    )
    by_group = {group: group_names[index] for group, index in matches.items()}
    return GroupNames(
        by_group, [group_name for index, group_name in enumerate(group_names) if index not in matches.values()]
    )


def list_leans(opinion_map: OpinionMap) -> list[dict[str, float]]:
    return group_matching.compute_leans(opinion_map.counts, opinion_map.statements)


def with_group_names(consultation: Consultation, opinion_map: OpinionMap) -> OpinionMap:
    """Return the map with its group names, which are not cached with it because they change independently."""
    return add_names(opinion_map, match_group_names(consultation, opinion_map))


def add_names(opinion_map: OpinionMap, names: GroupNames) -> OpinionMap:
    names_by_group = {
        group: group_matching.Name(group_name.name, group_name.sentence) for group, group_name in names.by_group.items()
    }
    return dataclasses.replace(opinion_map, names=names_by_group)


@transaction.atomic
def name_group(
    *, consultation: Consultation, user: User, name: str, sentence: str = "", leans: group_matching.Leans
) -> GroupName:
    """Name the group with this profile, replacing any previous name.

    Raise NotAllowedError if the name is empty or taken, or once the consultation is decided.
    """
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_can_name_groups(locked)
    name, sentence = text.clean_line(name), text.clean_line(sentence)
    _check_group_name(name, sentence)
    similar = [
        group_name.pk
        for group_name in locked.group_names.all()
        if group_matching.compute_similarity(group_name.leans, leans) >= group_matching.MIN_SIMILARITY
    ]
    locked.group_names.filter(pk__in=similar).delete()
    if locked.group_names.filter(name__iexact=name).exists():
        raise NotAllowedError(_("Another group has this name already."))
    created = GroupName.objects.create(
        consultation=locked, name=name, sentence=sentence, leans=dict(leans), named_at=clock.now(), named_by=user
    )
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)
    return created


def _check_group_name(name: str, sentence: str) -> None:
    if not name:
        raise NotAllowedError(_("Give the group a name."))
    if len(name) > MAX_NAME_LENGTH:
        raise NotAllowedError(_("Shorten the name: %(most)s signs at most.") % {"most": MAX_NAME_LENGTH})
    if len(sentence) > MAX_SENTENCE_LENGTH:
        raise NotAllowedError(_("Shorten the sentence: %(most)s signs at most.") % {"most": MAX_SENTENCE_LENGTH})


@transaction.atomic
def delete_group_name(*, consultation: Consultation, user: User, number: int) -> None:
    """Delete a group's name. Idempotent."""
    locked = lock_consultation(consultation)
    rules.check_facilitate(locked, user)
    rules.check_can_name_groups(locked)
    locked.group_names.filter(pk=number).delete()
    territories_actions.bump_revision(territory_id=locked.contribution.territory_id)


class GroupNameForm(forms.Form):
    """Name a group; `seen` is the signed profile of the group shown, since the map may change before submission."""

    letter = forms.CharField(widget=forms.HiddenInput)
    seen = forms.CharField(widget=forms.HiddenInput)
    name = forms.CharField(
        label=pgettext_lazy("group", "Name"),
        help_text=gettext_lazy("What its people would say of themselves."),
        max_length=MAX_NAME_LENGTH,
    )
    sentence = forms.CharField(label=gettext_lazy("In one sentence"), max_length=MAX_SENTENCE_LENGTH, required=False)

    def __init__(self, *args: Any, consultation: Consultation, **options: Any) -> None:
        super().__init__(*args, **options)
        self.consultation = consultation

    def clean_seen(self) -> Leans:
        try:
            leans: Leans = signing.loads(self.cleaned_data["seen"], salt=_get_signing_salt(self.consultation))
        except signing.BadSignature as error:
            raise ValidationError(_("Open this page again: it no longer says which group you saw.")) from error
        return leans


def sign_leans(consultation: Consultation, leans: Leans) -> str:
    return signing.dumps(dict(leans), salt=_get_signing_salt(consultation), compress=True)


def _get_signing_salt(consultation: Consultation) -> str:
    return f"group-name:{consultation.pk}"
