"""Handlers for the dashboard buttons that only facilitators can use."""

from django.shortcuts import get_object_or_404
from django.utils.translation import gettext as _

from boucle.foundation.accounts.models import User
from boucle.foundation.core.form_pages import clean_or_refuse
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.together.workshops.cards.actions import conversion
from boucle.together.workshops.enums import Stage
from boucle.together.workshops.formats.presets import FORMATS, TABLE_FORMATS
from boucle.together.workshops.formats.step_kinds import STEP_KINDS
from boucle.together.workshops.models import Photo
from boucle.together.workshops.steps import commands, forms
from boucle.together.workshops.steps.actions import editing, photos
from boucle.together.workshops.steps.actions import workshop as steps_workshop
from boucle.together.workshops.tables import actions as tables_actions


def _get_user(command: commands.Command) -> User:
    assert isinstance(command.user, User)
    return command.user


def _end_or_reopen(command: commands.Command) -> str:
    # The form says which state it wants, so that a double click does not reopen the workshop.
    is_ended = command.workshop.stage == Stage.ENDED
    if command.get_text("stage") == command.workshop.stage:
        return ""
    if is_ended:
        steps_workshop.reopen_workshop(workshop=command.workshop, user=_get_user(command))
        return _("The workshop is open again.")
    commands.check_warned_of_objections(command, table_id=None)
    steps_workshop.end_workshop(workshop=command.workshop, user=_get_user(command))
    return _("The workshop has ended. Its report stays private until you publish it.")


def _add_step(command: commands.Command) -> None:
    kind = command.get_text("kind")
    user = _get_user(command)
    table = command.step.table if command.shown else None
    if kind in STEP_KINDS:
        step = editing.add_step(workshop=command.workshop, user=user, kind=kind, table=table)
    elif table is None and kind.removeprefix("format-") in FORMATS:
        step = editing.add_format(workshop=command.workshop, user=user, format_code=kind.removeprefix("format-"))
    else:
        raise NotAllowedError(_("Choose a step to add."))
    command.shown = step.number


def _add_tables(command: commands.Command) -> None:
    if command.get_text("format") not in TABLE_FORMATS:
        raise NotAllowedError(_("Choose a format: its steps can be changed afterwards."))
    tables_actions.add_tables(
        breakout=command.step,
        user=_get_user(command),
        format_code=command.get_text("format"),
        count=command.get_int("count"),
    )


def _add_photo(command: commands.Command) -> str:
    data = clean_or_refuse(forms.PhotoForm(command.request.POST, command.request.FILES))
    photos.add_photo(
        step=command.step,
        user=_get_user(command),
        image=data["photo"],
        description=data["description"],
    )
    return _("The photo is added.")


def _delete_photo(command: commands.Command) -> str:
    photo = get_object_or_404(Photo, pk=command.get_int("photo"), step__workshop=command.workshop)
    photos.delete_photo(photo=photo, user=_get_user(command))
    return _("The photo is deleted.")


def _convert_card(command: commands.Command) -> str:
    contribution = conversion.convert_card(
        card=command.card, user=_get_user(command), target=command.get_text("future")
    )
    return _("“%(title)s” is proposed. A referent decides on it.") % {"title": contribution.title}


def _get_posted_account(command: commands.Command) -> User:
    other = User.objects.filter(email__iexact=command.get_text("email").strip(), is_active=True).first()
    if other is None:
        raise NotAllowedError(_("No account has this address: invite the person first."))
    return other


def _hand_over(command: commands.Command) -> str:
    other = _get_posted_account(command)
    steps_workshop.hand_over(workshop=command.workshop, user=_get_user(command), to=other)
    command.workshop.facilitator = other
    return _("%(name)s is now the facilitator.") % {"name": other.name or other.email}


def _add_cofacilitator(command: commands.Command) -> str:
    other = _get_posted_account(command)
    steps_workshop.add_cofacilitator(workshop=command.workshop, user=_get_user(command), other=other)
    return _("%(name)s is now a co-facilitator.") % {"name": other.name or other.email}


HANDLERS: dict[str, commands.Handler] = commands.HANDLERS | {
    "end": _end_or_reopen,
    "steps": _add_step,
    "tables": _add_tables,
    "photos": _add_photo,
    "photos/remove": _delete_photo,
    "become": _convert_card,
    "hand-over": _hand_over,
    "share": _add_cofacilitator,
    "unshare": lambda command: steps_workshop.remove_cofacilitator(
        workshop=command.workshop, user=_get_user(command), other_id=command.get_int("user")
    ),
    "reorder": lambda command: editing.move_step(
        step=command.step, user=_get_user(command), position=command.get_int("position")
    ),
    "seat": lambda command: tables_actions.distribute_seats(breakout=command.step, user=_get_user(command)),
}
