"""Erase a contribution at its author's request. Its history remains, without its notes."""

from django.db import transaction

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import registry, rules, transitions
from boucle.foundation.lifecycle.actions import record
from boucle.foundation.lifecycle.actions.archive import withdraw
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.personal_data.actions import columns, endings


@transaction.atomic
def erase(*, contribution: Contribution, by: rules.Principal) -> None:
    """Withdraw a contribution if needed, then delete its content, revisions, contacts and kind-specific rows.

    Only the author may do this. The private link stops working.
    """
    locked = record.lock(contribution)
    if not rules.is_author(locked, by):
        raise rules.ForbiddenError(rules.get_out_of_scope_message())
    endings.record_rows("contribution", locked)
    _erase(locked, by)


@endings.unrecorded()
def _erase(locked: Contribution, by: rules.Principal) -> None:
    if transitions.find_move(Verb.WITHDRAW, State(locked.state)) and locked.merged_into_id is None:
        locked = withdraw(contribution=locked, by=by)
    registry.get_kind(locked.kind).before_erase(locked)
    _delete_kind_rows(locked)
    columns.blank(locked.transitions.all())
    locked.revisions.all().delete()
    locked.contacts.all().delete()
    locked.title = ""
    locked.text = ""
    locked.address = ""
    locked.secret_hash = ""
    locked.lat = locked.lon = locked.tile = locked.author = None
    locked.erased_at = clock.now()
    locked.save()


def _delete_kind_rows(contribution: Contribution) -> None:
    label = registry.get_kind(contribution.kind).model._meta.app_label
    for relation in Contribution._meta.related_objects:
        model = relation.related_model
        if isinstance(model, type) and model._meta.app_label == label:
            model._default_manager.filter(**{relation.field.name: contribution}).delete()
