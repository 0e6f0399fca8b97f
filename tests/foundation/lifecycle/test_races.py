"""Two people at the same moment: real threads, each with a connection of its own."""

import uuid
from typing import Any

from django.db import transaction

from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, queries, registry, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution, Delivery
from tests.factories import accounts, contributions
from tests.foundation.lifecycle.races_helpers import run_concurrently


def test_of_two_concurrent_publishers_one_wins_and_the_other_gets_an_error(transactional_db: None) -> None:
    row = contributions.contribution()
    people = [rules.Principal(user=accounts.coordinator(row.territory)) for _ in range(2)]
    results = run_concurrently(
        *[lambda by=by: lifecycle_actions.publish(contribution=row, by=by, seen=1) for by in people]
    )
    assert sorted(type(result) for result in results if not isinstance(result, Contribution)) == [rules.StaleError]
    row.refresh_from_db()
    assert (row.state, row.transitions.count(), queries.verify_history(row)) == (State.PUBLISHED, 2, None)


def test_without_a_form_the_second_gets_an_already_done_error(transactional_db: None) -> None:
    row = contributions.contribution()
    by = rules.Principal(user=accounts.coordinator(row.territory))
    results = run_concurrently(*[lambda: lifecycle_actions.publish(contribution=row, by=by)] * 2)
    assert [type(result) for result in results if not isinstance(result, Contribution)] == [rules.NotAllowedError]


def test_of_two_that_claim_at_once_one_holds(transactional_db: None) -> None:
    row = contributions.contribution()
    people = [accounts.referent(row.territory) for _ in range(2)]
    results = run_concurrently(
        *[lambda user=user: lifecycle_actions.claim(contribution=row, user=user) for user in people]
    )
    assert [type(result) for result in results if not isinstance(result, Contribution)] == [rules.NotAllowedError]


def test_a_form_sent_twice_at_once_makes_one_row(transactional_db: None) -> None:
    bron, key = contributions.commune(), uuid.uuid4()
    content = contributions.content(bron)

    def send() -> lifecycle_actions.ProposalResult:
        return lifecycle_actions.propose(
            kind="initiative", territory=bron, content=content, by=rules.ANONYMOUS, form_key=key
        )

    results = run_concurrently(send, send, send)
    assert sorted(result.is_new for result in results) == [False, False, True]
    assert Contribution.objects.count() == 1


def test_merging_each_into_the_other_at_once_ends_with_one_survivor(transactional_db: None) -> None:
    one, other = contributions.contribution(State.PUBLISHED), contributions.contribution(State.PUBLISHED)
    by = rules.Principal(user=accounts.coordinator(one.territory))
    results = run_concurrently(
        lambda: lifecycle_actions.merge(contribution=one, into=other, by=by),
        lambda: lifecycle_actions.merge(contribution=other, into=one, by=by),
    )
    assert [type(result) for result in results if not isinstance(result, Contribution)] == [rules.NotAllowedError]
    assert Contribution.objects.filter(state=State.PUBLISHED).count() == 1


def test_two_workers_never_do_the_same_delivery(transactional_db: None, monkeypatch: Any) -> None:
    done: list[int] = []
    monkeypatch.setattr(registry, "JOBS", {"counted": registry.Job("counted", done.append)})
    for _ in range(5):
        contributions.contribution()
    taken = run_concurrently(jobs.process_outbox, jobs.process_outbox)
    assert (sum(taken), len(set(done)), Delivery.objects.count()) == (5, 5, 0)


def test_a_writer_that_gives_up_leaves_the_row_to_the_next(transactional_db: None) -> None:
    row = contributions.contribution()
    by = rules.Principal(user=accounts.coordinator(row.territory))

    def gives_up() -> None:
        with transaction.atomic():
            lifecycle_actions.publish(contribution=row, by=by)
            raise InterruptedError

    results = run_concurrently(gives_up)
    assert isinstance(results[0], InterruptedError)
    assert lifecycle_actions.publish(contribution=row, by=by).state == State.PUBLISHED
