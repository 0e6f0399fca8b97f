"""No test asks the database more than it needs: a cap on the statements of one, without those of its scenes."""

from collections.abc import Callable
from typing import Any

CAP = 1500
LETTERS = "tests/together/consultations/test_letters_lead_on.py"
# What needs more, by its test without parameters. May only shrink: one that needs less than the cap leaves the list.
MORE: dict[str, int] = {
    # a browser reads what is committed: such a test makes its rows alone
    "tests/journeys/test_find.py::test_a_first_view_weighs_less_than_fifty_kilobytes": 1800,
    "tests/journeys/test_find.py::test_pages_follow_one_another": 1900,
    "tests/journeys/test_import.py::test_with_javascript": 3100,
    "tests/journeys/test_import.py::test_without_javascript": 3100,
    # whole stories and reports, and walks through every page
    "tests/after/library/test_whole_report.py::test_a_whole_report_ends_as_linked_sheets_and_comes_once": 18500,
    "tests/journeys/test_links.py::test_no_link_and_no_button_is_dead": 7500,
    "tests/site/test_demo.py::test_the_winter_is_told_whole_or_not_at_all": 3800,
    "tests/during/watch/test_nothing_is_lost.py::test_every_request_stays_visible_and_every_emergency_notifies": 16000,
    "tests/site/test_planted_secrets.py::test_no_route_of_the_site_lets_a_private_word_out": 9000,
    f"{LETTERS}::test_a_consent_process_writes_at_each_step_and_counts_no_silence": 2400,
    f"{LETTERS}::test_a_delphi_of_three_rounds_is_walked_by_its_letters": 2900,
}


class Counter:
    """Counts what one test asks; `connection.execute_wrapper` takes it."""

    def __init__(self) -> None:
        self.count = 0

    def __call__(self, execute: Callable[..., Any], sql: str, parameters: Any, many: bool, context: Any) -> Any:
        self.count += 1
        return execute(sql, parameters, many, context)


def refusal(test: str, count: int) -> str | None:
    """What is said of a test that asked too much."""
    cap = MORE.get(test.partition("[")[0], CAP)
    if count <= cap:
        return None
    return f"{count} statements, {cap} are allowed: make its rows once with tests.scenes, or fewer of them."
