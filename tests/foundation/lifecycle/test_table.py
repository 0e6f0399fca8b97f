"""The full state × verb × role table, for every registered kind."""

import dataclasses
import itertools
from collections.abc import Callable, Iterator
from contextlib import contextmanager
from dataclasses import dataclass
from typing import Any

import pytest
from django.db import transaction
from django.urls import reverse

from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, registry, rules, transitions
from boucle.foundation.lifecycle.enums import Reason, Role, State, Verb
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions

WAITING = "published, a revision waits"
STARTS = [*State.values, WAITING]
VERBS = [verb for verb in Verb if verb != Verb.PROPOSE]
WHO = ["author", "referent", "coordinator", "system", "stranger", "neighbour", "watcher"]
EVERY_RIGHT = accounts.EVERY_RIGHT


@scenes.scene
def bron() -> Territory:
    return contributions.commune()


@dataclass
class Cast:
    """The users involved with one contribution."""

    row: Contribution
    other: Contribution
    by: dict[str, rules.Principal]

    def does(self, verb: Verb) -> Callable[[str], Contribution]:
        extra: dict[Verb, dict[str, Any]] = {
            Verb.REVISE: {"content": {"text": "Un autre texte."}},
            Verb.RETURN: {"question": "Est-ce ouvert le dimanche ?"},
            Verb.REJECT: {"reason": Reason.UNVERIFIABLE},
            Verb.MERGE: {"into": self.other},
        }
        functions = {Verb.RETURN: lifecycle_actions.return_to_author}
        function = functions.get(verb) or getattr(lifecycle_actions, verb.value)
        return lambda who: function(contribution=self.row, by=self.by[who], **extra.get(verb, {}))


@scenes.scene
def people(bron: Territory) -> dict[str, User]:
    """Everybody who may try; the stranger, the neighbour and the watcher must not succeed."""
    return {
        "referent": accounts.referent(bron, contributions.theme(), rights=EVERY_RIGHT),
        "coordinator": accounts.coordinator(bron),
        "stranger": accounts.stranger(),
        "neighbour": accounts.referent(contributions.commune("Oullins"), rights=EVERY_RIGHT),
        "watcher": accounts.referent(bron, contributions.theme(), rights=frozenset({Right.SEE})),
    }


def cast(bron: Territory, people: dict[str, User], kind: str, start: str) -> Cast:
    decider = people["coordinator"]
    made = contributions.proposed(bron, kind=kind)
    author = rules.Principal(secret=made.secret)
    state = State.PUBLISHED if start == WAITING else State(start)
    row = contributions.advance_to_state(made.contribution, state, author, decider)
    if start == WAITING:
        row = contributions.with_revision(row, author)
    by = {"author": author, "system": rules.SYSTEM, **{who: rules.Principal(user=user) for who, user in people.items()}}
    other = contributions.contribution(State.PUBLISHED, territory=bron, kind=kind, decider=decider)
    return Cast(row, other, by)


@contextmanager
def undone() -> Iterator[None]:
    point = transaction.savepoint_create()
    yield
    transaction.savepoint_rollback(point)


def expected(start: str, verb: Verb, who: str) -> State | type[Exception]:
    """Return the state that the table prescribes, or the exception."""
    state = State.PUBLISHED if start == WAITING else State(start)
    move = transitions.find_move(verb, state)
    if move is None or (move.about_revision and start != WAITING):
        return rules.NotAllowedError
    return move.target if who in Role.values and Role(who) in move.roles else rules.ForbiddenError


def list_cases():
    """All kinds share one state machine: CI tries initiatives from every state, and the other kinds from one."""
    for kind, start in itertools.product(contributions.kinds(), STARTS):
        is_in_ci = kind == "initiative" or start == State.PROPOSED
        yield pytest.param(kind, start, marks=[] if is_in_ci else pytest.mark.exhaustive)


@pytest.mark.parametrize(("kind", "start"), list(list_cases()))
def test_each_verb_does_what_the_table_says_and_nothing_else(
    bron: Territory, people: dict[str, User], kind: str, start: str
) -> None:
    scene = cast(bron, people, kind, start)
    before = scene.row.transitions.count()
    for verb, who in itertools.product(VERBS, WHO):
        wanted = expected(start, verb, who)
        with undone():
            case = f"{who} does {verb} on {start}"
            if isinstance(wanted, State):
                assert rules.can_move(scene.row, verb, scene.by[who]), case
                row = scene.does(verb)(who)
                assert (row.state, row.transitions.count()) == (wanted, before + 1), case
                assert queries.verify_history(row) is None, case
                line = queries.get_last_transition(row)
                assert line is not None
                assert (line.verb, line.role) == (verb, who), case
            else:
                assert not rules.can_move(scene.row, verb, scene.by[who]), case
                with pytest.raises(wanted):
                    scene.does(verb)(who)
                assert scene.row.transitions.count() == before, case


def test_every_kind_of_the_registry_has_a_sample() -> None:
    assert set(contributions.SAMPLES) >= set(registry.KINDS)  # each is walked through every state above


def test_the_page_of_a_row_is_where_the_route_of_its_kind_says(monkeypatch: pytest.MonkeyPatch) -> None:
    for kind in registry.KINDS.values():
        address = reverse(kind.url_name, args=["A1B2C3D"]) if kind.url_name else ""
        assert queries.build_detail_path(kind.code, "A1B2C3D") == address
    without = dataclasses.replace(registry.get_kind("initiative"), url_name="")
    monkeypatch.setitem(registry.KINDS, "initiative", without)
    assert queries.build_detail_path("initiative", "A1B2C3D") == ""


def test_the_table_leaves_no_state_without_a_way_out() -> None:
    for state in State:
        assert any(transitions.find_move(verb, state) for verb in VERBS), state


@pytest.mark.parametrize("right", [Right.SEE, Right.DECIDE, Right.EDIT, Right.EXPORT])
def test_the_four_rights_are_separate(bron: Territory, db: None, right: Right) -> None:
    by = rules.Principal(user=accounts.referent(bron, contributions.theme(), rights=frozenset({Right.SEE, right})))
    row = contributions.contribution(territory=bron)
    assert rules.can_see(row, by)
    assert rules.can_move(row, Verb.PUBLISH, by) is (right == Right.DECIDE)
    assert rules.can_move(row, Verb.REVISE, by) is (right in {Right.EDIT, Right.DECIDE})
    assert rules.has_right(row, by.user, Right.EXPORT) is (right == Right.EXPORT)


def test_a_coordinator_without_the_right_to_decide_does_not_decide(bron: Territory, db: None) -> None:
    by = rules.Principal(user=accounts.coordinator(bron, rights=frozenset({Right.SEE})))
    row = contributions.contribution(territory=bron)
    assert not rules.can_move(row, Verb.PUBLISH, by)


def test_an_author_cannot_restore_what_a_referent_archived(bron: Territory, db: None) -> None:
    referent = rules.Principal(user=accounts.referent(bron, rights=EVERY_RIGHT))
    made = contributions.proposed(bron)
    row = lifecycle_actions.publish(contribution=made.contribution, by=referent)
    row = lifecycle_actions.archive(contribution=row, by=referent, reason=Reason.DANGEROUS)
    with pytest.raises(rules.NotAllowedError):
        lifecycle_actions.restore(contribution=row, by=rules.Principal(secret=made.secret))
    assert lifecycle_actions.restore(contribution=row, by=referent).state == State.PUBLISHED
