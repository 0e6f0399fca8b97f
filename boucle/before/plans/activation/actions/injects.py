"""Play injects, manually or automatically at their scheduled minute."""

from datetime import timedelta

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.before.plans import events
from boucle.before.plans import rules as plans_rules
from boucle.before.plans.activation import engine, queries, rules
from boucle.before.plans.activation.actions import activations
from boucle.before.plans.activation.actions.activations import lock_activation
from boucle.before.plans.models import Activation, Inject, Played, Scenario
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Nature

MAX_INJECTS = 300

MAX_OBSERVATION_LENGTH = 1000


@transaction.atomic
def play_inject(*, activation: Activation, inject: Inject, user: User, seen: str = "") -> Played:
    """Reveal an inject to the players and send it to the crisis room. Idempotent.

    Raises outside an exercise, after it has ended, or for an inject of another scenario.
    """
    rules.check_run(activation, user)
    locked = lock_activation(activation)
    rules.check_playable(locked)
    if inject.scenario_id != locked.scenario_id or inject.is_retired:
        raise NotAllowedError(_("This inject is no longer in this scenario."))
    return _deliver_inject(locked, inject, user, seen)


def _deliver_inject(activation: Activation, inject: Inject, by: User | None, seen: str = "") -> Played:
    """Record and broadcast an inject, once. The caller must hold the lock on the activation."""
    defaults = {"at": clock.now(), "by": by, "seen": text.clean_line(seen)[:MAX_OBSERVATION_LENGTH]}
    played, is_new = Played.objects.get_or_create(activation=activation, inject=inject, defaults=defaults)
    if is_new:
        events.inject_played.send(Played, played=played)
    return played


@transaction.atomic
def save_observation(*, played: Played, user: User, seen: str) -> Played:
    rules.check_run(played.activation, user)
    played.seen = text.clean_line(seen)[:MAX_OBSERVATION_LENGTH]
    played.save(update_fields=["seen"])
    return played


@transaction.atomic
def set_autoplay(*, activation: Activation, user: User, alone: bool) -> Activation:
    """Switch automatic playing of injects on or off."""
    rules.check_run(activation, user)
    locked = lock_activation(activation)
    rules.check_playable(locked)
    locked.plays_alone = alone
    locked.save(update_fields=["plays_alone"])
    return locked


def play_due_injects() -> int:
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
def create_injects(*, scenario: Scenario, user: User, timed: list[tuple[int, engine.Event]]) -> int:
    """Add the `timed` events to the scenario as injects, and return how many were created.

    An event is skipped if an inject with the same minute and title exists.
    """
    plans_rules.check_manage(scenario.plan, user)
    if not timed:
        raise NotAllowedError(_("No events in this period: select another."))
    if len(timed) > MAX_INJECTS:
        raise NotAllowedError(_("More than %(most)d events: select a shorter period.") % {"most": MAX_INJECTS})
    activations.lock_scenario(scenario)
    existing = set(queries.list_injects(scenario).values_list("minutes", "title"))
    new = []
    for minute, event in timed:
        title, rest = _split_title(event.title)
        if (minute, title) not in existing:
            text = "\n\n".join(filter(None, (rest, event.text)))
            new.append(Inject(scenario=scenario, minutes=minute, title=title, text=text[:2000]))
    Inject.objects.bulk_create(new)
    return len(new)


def _split_title(description: str) -> tuple[str, str]:
    max_length = activations.INJECT_FIELD_LENGTHS["title"]
    return (
        (description, "")
        if len(description) <= max_length
        else (f"{description[: max_length - 1].rstrip()}…", description)
    )
