"""Add, edit and remove injects (the fictional events of an exercise), and play them manually or on schedule."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import events
from boucle.before.plans import rules as plans_rules
from boucle.before.plans.activation import engine, queries, rules
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.activation.actions.activations import lock_activation
from boucle.before.plans.models import Activation, Inject, Played, Scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, text
from boucle.foundation.core.text import truncate
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Nature

MAX_INJECTS = 300
MAX_OBSERVATION_LENGTH = 1000
INJECT_FIELD_LENGTHS = {"title": 160, "role": 60, "expected": 500}
MAX_TEXT_LENGTH = 2000


@transaction.atomic
def add_inject(*, scenario: Scenario, user: User, form_key: UUID | None = None, **fields: Any) -> Inject:
    """Add an inject to the scenario. Idempotent on `form_key`.

    `fields` are `minutes` (from the start), `title`, `text` (Markdown), `role` and `expected`.
    """
    plans_rules.check_manage(scenario.plan, user)
    activations.lock_scenario(scenario)
    result = form_keys.find_replay(Inject, form_key)
    return result or _save_inject(Inject(scenario=scenario, form_key=form_key), fields)


@transaction.atomic
def update_inject(*, inject: Inject, user: User, **fields: Any) -> Inject:
    """Update an inject.

    An inject that was already played is retired and replaced by a copy, so that past exercises keep the old text.
    """
    plans_rules.check_manage(inject.scenario.plan, user)
    activations.lock_scenario(inject.scenario)
    reloaded = Inject.objects.select_related("scenario__plan").get(pk=inject.pk)
    if not reloaded.played.exists():
        return _save_inject(reloaded, fields)
    _retire_inject(reloaded)
    current = {name: getattr(reloaded, name) for name in ("minutes", "title", "text", "role", "expected")}
    return _save_inject(Inject(scenario=reloaded.scenario), current | fields)


@transaction.atomic
def remove_inject(*, inject: Inject, user: User) -> None:
    """Delete an inject, or retire it if it has been played."""
    plans_rules.check_manage(inject.scenario.plan, user)
    activations.lock_scenario(inject.scenario)
    reloaded = Inject.objects.filter(pk=inject.pk).first()
    if reloaded is None:
        return
    if reloaded.played.exists():
        _retire_inject(reloaded)
    else:
        reloaded.delete()


def _retire_inject(inject: Inject) -> None:
    inject.is_retired = True
    inject.save(update_fields=["is_retired"])


def _save_inject(inject: Inject, fields: dict[str, Any]) -> Inject:
    for name, value in fields.items():
        setattr(inject, name, value)
    for name, max_length in INJECT_FIELD_LENGTHS.items():
        setattr(inject, name, text.clean_line(getattr(inject, name))[:max_length])
    inject.text = text.clean(inject.text)[:MAX_TEXT_LENGTH]
    if not inject.title:
        raise NotAllowedError(_("Briefly describe the event."))
    inject.save()
    return inject


@transaction.atomic
def play_inject(*, activation: Activation, inject: Inject, user: User, observation: str = "") -> Played:
    """Reveal an inject to the players and send it to the crisis room. Idempotent.

    `observation` is the controller's note on how the players reacted. Raises outside a running exercise, or for an
    inject of another scenario.
    """
    rules.check_run(activation, user)
    locked = lock_activation(activation)
    rules.check_playable(locked)
    if inject.scenario_id != locked.scenario_id or inject.is_retired:
        raise NotAllowedError(_("This inject is no longer in this scenario."))
    return _deliver_inject(locked, inject, user, observation)


def _deliver_inject(activation: Activation, inject: Inject, by: User | None, observation: str = "") -> Played:
    """Record and broadcast an inject, once. The caller must hold the lock on the activation."""
    defaults = {"at": clock.now(), "by": by, "seen": text.clean_line(observation)[:MAX_OBSERVATION_LENGTH]}
    played, is_new = Played.objects.get_or_create(activation=activation, inject=inject, defaults=defaults)
    if is_new:
        events.inject_played.send(Played, played=played)
    return played


@transaction.atomic
def save_observation(*, played: Played, user: User, observation: str) -> Played:
    rules.check_run(played.activation, user)
    played.seen = text.clean_line(observation)[:MAX_OBSERVATION_LENGTH]
    played.save(update_fields=["seen"])
    return played


@transaction.atomic
def set_autoplay(*, activation: Activation, user: User, is_on: bool) -> Activation:
    rules.check_run(activation, user)
    locked = lock_activation(activation)
    rules.check_playable(locked)
    locked.plays_alone = is_on
    locked.save(update_fields=["plays_alone"])
    return locked


def play_due_injects() -> int:
    """Play the injects whose minute has come in exercises set to autoplay, and return how many were played."""
    running = Activation.objects.filter(
        plays_alone=True, ended_at=None, situation__closed_at=None, situation__nature=Nature.EXERCISE
    )
    return sum(_play_activation_injects(activation) for activation in running)


@transaction.atomic
def _play_activation_injects(activation: Activation) -> int:
    locked = lock_activation(activation)
    if locked.scenario is None or locked.ended_at is not None:  # it may have ended before the lock was taken
        return 0
    minutes = (clock.now() - locked.started_at) / timedelta(minutes=1)
    due = queries.list_injects(locked.scenario).filter(minutes__lte=minutes)
    waiting = list(due.exclude(played__activation=locked))
    for inject in waiting:
        _deliver_inject(locked, inject, None)
    return len(waiting)


@transaction.atomic
def create_injects(*, scenario: Scenario, user: User, injects: list[Inject]) -> list[int]:
    """Save the injects and return their ids. One is skipped if an inject with the same minute and title exists."""
    plans_rules.check_manage(scenario.plan, user)
    activations.lock_scenario(scenario)
    existing = set(queries.list_injects(scenario).values_list("minutes", "title"))
    new = [each for each in injects if (each.minutes, each.title) not in existing]
    return [each.pk for each in Inject.objects.bulk_create(new)]


@transaction.atomic
def remove_injects(*, scenario: Scenario, user: User, ids: list[int]) -> None:
    for inject in scenario.injects.filter(pk__in=ids):
        remove_inject(inject=inject, user=user)


def build_injects(scenario: Scenario, timed_events: list[tuple[int, engine.Event]]) -> dict[int, Inject]:
    """Return an unsaved inject for each (minute, event) pair, by the event's line."""
    if not timed_events:
        raise NotAllowedError(_("No events in this period: select another."))
    if len(timed_events) > MAX_INJECTS:
        raise NotAllowedError(_("More than %(limit)d events: select a shorter period.") % {"limit": MAX_INJECTS})
    injects = {}
    for minute, event in timed_events:
        title, rest = _split_title(event.title)
        text = "\n\n".join(filter(None, (rest, event.text)))
        injects[event.line] = Inject(scenario=scenario, minutes=minute, title=title, text=text[:MAX_TEXT_LENGTH])
    return injects


def _split_title(description: str) -> tuple[str, str]:
    title = truncate(description, INJECT_FIELD_LENGTHS["title"])
    return title, "" if title == description else description
