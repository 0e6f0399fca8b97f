"""The hash chain: what the database refuses, and what is noticed when somebody goes around it."""

from io import StringIO
from typing import Any

import pytest
from django.core.management import CommandError, call_command
from django.db import DatabaseError, connection, transaction

from boucle.foundation.lifecycle import queries
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from config.translations import insert_no_break_spaces
from tests.factories import contributions


def execute(sql: str, *values: Any) -> None:
    with connection.cursor() as cursor:
        cursor.execute(sql, values)


def execute_without_triggers(sql: str, *values: Any) -> None:
    """Tamper as a database administrator could. Rolled back with the test's transaction."""
    if connection.vendor == "postgresql":
        execute("SET CONSTRAINTS ALL IMMEDIATE")
        execute("ALTER TABLE lifecycle_transition DISABLE TRIGGER USER")
    else:
        execute("DROP TRIGGER lifecycle_transition_no_update")
        execute("DROP TRIGGER lifecycle_transition_no_delete")
    execute(sql, *values)


@pytest.mark.parametrize(
    "sql",
    [
        "UPDATE lifecycle_transition SET note = 'autre chose'",
        "UPDATE lifecycle_transition SET hash = ''",
        "DELETE FROM lifecycle_transition",
    ],
)
def test_the_database_refuses_to_change_or_delete_a_transition(db: None, sql: str) -> None:
    contributions.contribution()
    with pytest.raises(DatabaseError, match="never changed or deleted"), transaction.atomic():
        execute(sql)


def test_the_chain_is_valid_after_every_verb(db: None) -> None:
    for state in State:
        row = contributions.contribution(state)
        assert queries.verify_history(row) is None
        hashes = list(row.transitions.order_by("number").values_list("previous_hash", "hash"))
        assert [previous for previous, _ in hashes] == ["", *[each for _, each in hashes[:-1]]]


@pytest.mark.parametrize(
    "change",
    [
        "note = 'autre chose'",
        "reason = 'abusive'",
        "verb = 'merge'",
        "target = 'rejected'",
        "role = 'system'",
        "at = '2020-01-01 00:00:00+00:00'",
        "changed = '[\"title\"]'",
        "actor_id = NULL",
        "previous_hash = 'f'",
    ],
)
def test_a_modified_transition_is_detected(db: None, change: str) -> None:
    row = contributions.contribution(State.ARCHIVED)
    execute_without_triggers(f"UPDATE lifecycle_transition SET {change} WHERE number = 2")
    assert queries.verify_history(row) == 2


def test_a_transition_deleted_from_the_middle_is_detected(db: None) -> None:
    row = contributions.contribution(State.ARCHIVED)
    execute("DELETE FROM lifecycle_delivery")
    execute_without_triggers("DELETE FROM lifecycle_transition WHERE number = 2")
    assert queries.verify_history(row) == 2


def test_a_transition_deleted_from_the_end_is_detected(db: None) -> None:
    row = contributions.contribution(State.ARCHIVED)
    execute("DELETE FROM lifecycle_delivery")
    execute_without_triggers("DELETE FROM lifecycle_transition WHERE number = 3")
    assert queries.verify_history(row) == 3


def test_a_state_that_no_transition_explains_is_detected(db: None) -> None:
    row = contributions.contribution()
    Contribution.objects.filter(pk=row.pk).update(state=State.REJECTED)
    row.refresh_from_db()
    assert queries.verify_history(row) == 2


def run(*arguments: str) -> str:
    out = StringIO()
    call_command("history", *arguments, stdout=out)
    return out.getvalue()


def test_the_command_reports_that_all_histories_are_valid(db: None) -> None:
    contributions.contribution(State.PUBLISHED)
    row = contributions.contribution()
    assert run() == "2 historiques vérifiés, aucun défaut.\n"
    assert run(row.reference.lower()) == "1 historique vérifié, aucun défaut.\n"


def test_the_command_names_the_broken_histories_and_fails(db: None) -> None:
    contributions.contribution()
    row = contributions.contribution(State.PUBLISHED)
    execute_without_triggers(
        "UPDATE lifecycle_transition SET note = 'x' WHERE contribution_id = %s AND number = 2", row.pk
    )
    out = StringIO()
    with pytest.raises(CommandError, match=r"1 historique sur 2 a été modifié"):
        call_command("history", stdout=out)
    assert out.getvalue() == insert_no_break_spaces(
        f"{row.reference} : la ligne 2 de l’historique ne suit pas la précédente.\n"
    )


def test_the_command_rejects_an_unknown_reference_with_a_message(db: None) -> None:
    with pytest.raises(CommandError, match="Aucune fiche n’a la référence 0000000"):
        run("0000000")


def test_the_command_reads_all_histories_in_few_queries(db: None, django_assert_num_queries: Any) -> None:
    for _ in range(5):
        contributions.contribution(State.PUBLISHED)
    with django_assert_num_queries(3):
        run()
