"""Build a step of the questionnaire, and save it."""

from typing import Any

from django.db import transaction

from boucle.before.plans.interview import actions, group_forms, queries, released
from boucle.before.plans.interview.forms import StepForm
from boucle.before.town.records.actions import locking
from boucle.foundation.accounts.models import User
from boucle.foundation.territories.models import Territory


def build_form(town: Territory, user: User, step: str, data: Any = None, *, is_partial: bool = False) -> StepForm:
    """`is_partial`: `data` is a dict that holds only what was typed, and not all that a page posts."""
    form_class = group_forms.get_steps(town, is_update=False)[step]
    form = form_class(data, territory=town, answers=queries.get_answers(town), step=step)
    if is_partial:
        for row in form.rows:
            row.bind(None, user)
        released.complete(data, form.rows)
    for row in form.rows:
        row.bind(data, user)
    return form


def is_valid(form: StepForm) -> bool:
    return all([form.is_valid(), *(row.is_valid() for row in form.rows)])


@transaction.atomic
def submit(town: Territory, user: User, step: str, data: Any, *, is_partial: bool = False) -> StepForm:
    """Save the whole step if it is valid, or none of it."""
    locking.lock_town(town)
    form = build_form(town, user, step, data, is_partial=is_partial)
    form.is_saved = is_valid(form)
    if form.is_saved:
        form.save(user)
        answers = form.cleaned_data | {queries.SAVED: True}
        actions.save_step(territory=town, user=user, step=step, data=answers, is_paused="pause" in data)
    return form
