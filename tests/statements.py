"""Limit the number of SQL statements per test, not counting those of its scenes."""

from collections.abc import Callable
from typing import Any

CAP = 1500
EMAIL_FLOWS = "tests/together/consultations/test_email_flows.py"
RELEASED = "tests/foundation/server/test_released_backups.py"
GROUP_WALKS = "tests/site/test_group_access.py"
# Higher limits, by test id without parameters. Add only a walk of every route, link or address.
# Remove a test once it fits the default.
MORE: dict[str, int] = {
    # a browser reads committed rows, so these tests cannot share scenes
    "tests/journeys/test_find.py::test_a_first_view_weighs_less_than_fifty_kilobytes": 1800,
    # on PostgreSQL, several statements per table: these three grow with the schema
    f"{RELEASED}::test_a_backup_of_the_first_release_is_restored_row_by_row": 2200,
    "tests/foundation/server/test_backups.py::test_a_restore_returns_the_backed_up_data_and_drops_later_data": 2200,
    "tests/foundation/server/test_backups.py::test_the_commands_report_what_they_did": 2200,
    # three searches of every table for a person: this grows with the schema too
    "tests/foundation/personal_data/test_pages.py::test_a_team_keeps_the_address_only_until_its_task_ends": 1700,
    "tests/after/recovery/test_households.py::test_an_erased_name_never_returns_and_opens_no_emergency": 2200,
    # a walk of a real address base in every spelling: these statements only read
    "tests/foundation/territories/addresses/test_real_spellings.py::test_addresses_as_people_write_them": 200_000,
    # full demo seeds and reports, and crawls of every page
    "tests/after/library/test_whole_report.py::test_a_full_report_becomes_linked_articles_and_is_imported_once": 18500,
    "tests/journeys/test_links.py::test_no_link_and_no_button_is_dead": 12500,
    "tests/journeys/test_links.py::test_every_link_of_every_email_opens_and_its_main_button_works": 2200,
    "tests/during/crisis/test_nothing_is_lost.py::test_every_request_stays_visible_and_every_emergency_notifies": 16000,
    "tests/town/test_town.py::test_the_town_holds_its_checks": 20000,
    "tests/town/test_aftermath.py::test_each_household_is_kept_until_it_is_home_or_erased": 12000,
    "tests/town/test_aftermath.py::test_the_ledger_catches_a_planted_fault": 12000,
    "tests/town/test_night.py::test_the_night_holds_its_checks": 4000,  # it runs the worker after each of its steps
    "tests/site/test_access.py::test_no_staff_route_opens_without_a_right": 6000,
    "tests/site/test_access.py::test_an_observer_reads_and_writes_nowhere": 6000,
    "tests/site/test_access.py::test_an_observer_is_offered_nothing_that_is_refused": 6000,
    "tests/site/test_health_notes.py::test_no_page_shows_an_observer_a_marker": 9000,
    "tests/site/test_health_notes.py::test_the_same_pages_show_an_operator_every_marker": 9000,
    f"{GROUP_WALKS}::test_no_page_names_anybody_to_a_group_that_sees_figures_or_to_a_neighbour": 10000,
    f"{GROUP_WALKS}::test_a_group_that_does_not_act_writes_nothing_in_the_village": 3000,
    f"{GROUP_WALKS}::test_a_group_that_acts_opens_what_the_village_opens": 12000,
    "tests/before/plans/test_document_meaning.py::test_an_exported_plan_is_imported_as_the_same_plan": 2600,
    "tests/before/plans/test_document_meaning.py::test_edits_to_an_export_are_read_and_lose_no_list": 2600,
    "tests/site/test_planted_secrets.py::test_no_route_leaks_a_private_marker": 9000,
    f"{EMAIL_FLOWS}::test_a_consent_process_emails_at_each_step_and_counts_no_silence": 2400,
    f"{EMAIL_FLOWS}::test_a_three_round_delphi_is_completed_from_its_emails": 2900,
}


class Counter:
    """Statement counter for `connection.execute_wrapper`."""

    def __init__(self) -> None:
        self.count = 0

    def __call__(self, execute: Callable[..., Any], sql: str, parameters: Any, many: bool, context: Any) -> Any:
        self.count += 1
        return execute(sql, parameters, many, context)


def get_limit_error(test: str, count: int) -> str | None:
    """Return the failure message for a test over its limit, or None."""
    cap = MORE.get(test.partition("[")[0], CAP)
    if count <= cap:
        return None
    return f"{count} statements, {cap} are allowed: make its rows once with tests.scenes, or fewer of them."
