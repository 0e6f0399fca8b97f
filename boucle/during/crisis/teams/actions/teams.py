"""Create a team, give it streets, manage its link, and text its members."""

from collections.abc import Sequence

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.during.crisis import actions, rules
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Room, Team
from boucle.during.crisis.teams import queries
from boucle.foundation.accounts.models import User
from boucle.foundation.core import ids, text
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.actions.notifier import cancel_notifications, notify
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks import actions as tasks_actions

MAX_TEXTED_STREETS = 3  # the others are on the page, and each segment of an SMS is billed


def get_or_create_team(*, situation: Situation, name: str) -> Team:
    """Return the team of that name, with a working link. The caller has locked the room."""
    team = queries.find_team(situation, name) or Team(situation=situation, name=name)
    if not team.link_key:
        team.link_key = ids.generate_secret()
        team.save()
    return team


@transaction.atomic
def assign_streets(*, room: Room, user: User, name: str, streets: Sequence[str], keeps_order: bool = False) -> Team:
    """Give the streets to the team of that name, which is created if needed, and take them from other teams.

    The team walks them in alphabetical order, or with `keeps_order` in the order given.
    """
    rules.check_operate(room, user)
    situation = actions.lock_room(room).situation
    if situation.is_closed:
        raise NotAllowedError(_("This situation is closed."))
    team = get_or_create_team(situation=situation, name=name)
    for other in queries.select_teams(situation).exclude(pk=team.pk):
        if taken := [street for street in other.streets if street in streets]:
            other.streets = [street for street in other.streets if street not in taken]
            other.save(update_fields=["streets"])
            text_streets(other, site_gettext("%(team)s, another team takes over: %(streets)s."), taken)
    if added := [street for street in streets if street not in team.streets]:
        team.streets = [*team.streets, *added] if keeps_order else sorted([*team.streets, *added])
        team.save(update_fields=["streets"])
        template = site_gettext("Door to door, %(team)s: %(streets)s.")
        entry = template % {"team": team.name, "streets": ", ".join(added)}
        entries.create_entry(room=room, draft=entries.EntryDraft(entry, is_follow_up=True), user=user)
        text_streets(team, template, added)
    return team


@transaction.atomic
def replace_link(*, team: Team, user: User) -> None:
    """Give the team a new link, for when the old one has leaked."""
    _disable_links(team, user, site_gettext("The link of the team “%(team)s” is replaced."))
    team.link_key = ids.generate_secret()
    team.save(update_fields=["link_key"])
    text_new_link(team=team)


@transaction.atomic
def dismiss_team(*, team: Team, user: User) -> None:
    """Disable the team's link and free its streets. It gets a new link with its next streets, task or member."""
    _disable_links(team, user, site_gettext("The link of the team “%(team)s” is disabled."))
    Team.objects.filter(pk=team.pk).update(link_key="", streets=[])


def text_new_link(*, team: Team) -> None:
    _text_members(team, site_gettext("%(team)s: your team has a new link.") % {"team": team.name})


@transaction.atomic
def merge_namesakes(*, situation: Situation) -> None:
    """Leave one team of each name, with the members and streets of all, and give each member its open tasks."""
    kept: dict[str, Team] = {}
    for team in sorted(situation.teams.all(), key=lambda each: (each.merged_into_id is not None, each.pk)):
        first = kept.setdefault(text.fold(team.name), team)
        if first != team:
            _merge(team, first)
    for team in kept.values():
        tasks = list(queries.select_team_tasks(team).open())
        for contact in queries.select_contacts(team):
            tasks_actions.assign_to_contact(tasks=tasks, contact=contact)


def _merge(team: Team, into: Team) -> None:
    team.members.update(team=into)
    into.streets = sorted({*into.streets, *team.streets})
    if team.link_key and not into.link_key:
        into.link_key = ids.generate_secret()
    into.save(update_fields=["streets", "link_key"])
    Team.objects.filter(pk=team.pk).update(streets=[], merged_into=into)


def _disable_links(team: Team, user: User, template: str) -> None:
    room = team.situation.room
    rules.check_operate(room, user)
    draft = entries.build_internal_draft(template % {"team": team.name}, is_follow_up=True)
    entries.create_entry(room=room, draft=draft, user=user)
    columns.overwrite(Team.objects.filter(pk=team.pk) | team.merged.all(), link_key="")
    cancel_notifications(prefix=queries.build_sms_prefix(team))


def text_streets(team: Team, template: str, streets: Sequence[str]) -> None:
    named = ", ".join(streets[:MAX_TEXTED_STREETS])
    if others := len(streets[MAX_TEXTED_STREETS:]):
        named += f" (+{others})"
    _text_members(team, template % {"team": team.name, "streets": named})


@site_language()
def _text_members(team: Team, message: str) -> None:
    notify(
        to=queries.select_contacts(team),
        key=f"{queries.build_sms_prefix(team)}{ids.uuid7().hex}",
        territory=team.situation.territory,
        situation=team.situation,
        text=message,
        path=team.path,
        is_urgent=True,
    )
