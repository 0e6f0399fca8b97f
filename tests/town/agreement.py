"""The fourth and fifth checks, on what residents and staff read. A failure is a sentence about the town."""

import re
from collections import Counter

from django.db.models import Q
from django.urls import reverse
from lxml import html

from boucle.during.cases import queries, tally
from boucle.during.cases.enums import CaseState, CaseStatus
from boucle.during.crisis.reports import figures as report_figures
from boucle.foundation.situations.models import Situation
from tests.town import checks, figures, orders
from tests.town.ledger import CASUALTY, RESCUE, SAFE, STATES, STAYS, TO_CONFIRM, TRANSPORT
from tests.town.night import Night, get_street
from tests.town.world import Household

IS_UNSEEN = Q(status__in=(CaseStatus.TO_WARN, CaseStatus.WARNED))


def check_address(night: Night, household: Household) -> None:
    """The page for each address gives the order in force, and is the same with and without caches."""
    url, where = (
        reverse("crisis:check_address", args=[household.commune.slug]),
        f"{household.address}, {household.commune}",
    )
    visitor = night.town.front.open()
    home = visitor.get(f"/t/{household.commune.slug}/")
    expected = orders.find_instruction(night, household)
    if expected:
        assert get_street(household) in checks.read_text(home), f"The home page does not name {where}."
    answers = [_read_order(visitor.post(url, {"address": household.address}))]
    with checks.without_caches():
        answers.append(_read_order(visitor.post(url, {"address": household.address})))
    assert answers[0] == answers[1], f"The answer for {where} is not the same without caches."
    allowed = [expected] if expected else ["none", "return"]
    assert answers[0] in allowed, f"{where} is told “{answers[0]}”, not {allowed}."
    is_anybody_ordered = any(order.streets and order.kind == "evacuated" for order in night.orders)
    assert is_anybody_ordered or "Quittez la zone" not in home.text, "The home page still says to leave."


def _read_order(page) -> str:
    return html.fromstring(page.text).xpath("string(//*[@data-order]/@data-order)")


def check_figures_agree(night: Night, crisis: Situation) -> None:
    """The overview, the list and the handover give the same six states, and the same doors as the report."""
    secretary = night.get_secretary(crisis)
    report = {each.name: each.value for each in report_figures.build_people_figures(crisis.room, None)}
    overview = figures.read_overview(secretary, crisis)
    handover = checks.read_text(secretary.get(reverse("crisis:handover", args=[crisis.pk])))
    people = {"list": figures.read_list(secretary, crisis), "handover": figures.read_handover(secretary, crisis)}
    doors = {"handover": set(map(int, re.findall(r"(\d+) portes? à vérifier", handover))) or {0}}
    if crisis.territory == night.town.group:  # its list is about its own room, and the rest about every room
        people["list"] = overview
        check_group_total(night, crisis, overview)
        own = handover.partition("Personnes et portes à suivre")[2]  # after the figures of every room
        doors["handover"] = set(map(int, re.findall(r"(\d+) portes? à vérifier", own))) or {0}
        doors["list"] = {tally.count_cases(crisis).open_addresses}
    else:
        people["overview"] = overview
        doors["report"] = {report.get("people.addresses") or 0}
    reported = [report.get(f"people.{state}") or 0 for state in CaseState.values]
    shown = [figures.count(overview, state) for state in STATES]
    assert shown == reported, f"The overview of {crisis} says {shown}, and its report {reported}."
    for counts in (people, doors):
        first, *others = counts.values()
        assert all(each == first for each in others), f"{crisis} disagrees with itself: {counts}."


def check_group_total(night: Night, crisis: Situation, overview: dict) -> None:
    """The group's table and overview agree, its rows add up, and whoever is on any room's list counts once."""
    *rows, total = figures.read_group_table(night.get_secretary(crisis), crisis).values()
    assert total == overview, f"The group's table says {total}, and its overview {overview}."
    # A possible duplicate in another commune moves people from safe to no news in the total only.
    for states in ([RESCUE], [TRANSPORT], [STAYS], [CASUALTY], [TO_CONFIRM, SAFE]):
        added = sum(figures.count(row, *states) for row in rows)
        assert added == figures.count(total, *states), f"The group's rows {rows} do not make {total}."
    lists = [queries.select_cases(each).filter(queries.IS_NAMED) for each in night.crises]
    people = {case.continued_as_id or case.pk: case for cases in lists for case in cases}
    if not any(each.is_closed for each in night.crises):
        heads = _count_heads(list(people.values()))
        assert figures.count(total) == heads, f"The rooms look for {heads} people, and the group's total says {total}."


def _count_heads(cases) -> int:
    """A site has as many people as it says, or as are listed within it if they are more."""
    within = Counter()
    for case in cases:
        within[case.site_id] += case.headcount
    return sum(max(case.headcount, within[case.pk]) for case in cases if case.site_id is None)


def list_unaccounted(night: Night) -> set[int]:
    return {pk for each in night.crises for pk in queries.select_unaccounted(each).values_list("pk", flat=True)}


def check_nobody_is_hidden(night: Night, before: set[int]) -> None:
    """Ending an order takes nobody, and no door, off those who are not accounted for."""
    hidden = before - list_unaccounted(night)
    assert not hidden, f"The end of an order hid no. {sorted(hidden)}."


def check_evacuation_is_followed(night: Night, order: orders.Order) -> None:
    """Even after closing, staff's list has the order while it holds, or while somebody waits for a call."""
    cases = queries.select_cases(order.crisis).filter(zone=order.zone_id, continued_as=None)
    if not order.streets and not cases.filter(queries.IS_TO_NOTIFY | queries.IS_STILL_SOUGHT & IS_UNSEEN).exists():
        return
    page = night.get_secretary(order.crisis).get(reverse("crisis:open_items"))
    expected = "toujours en vigueur" if order.streets else "Retour"
    assert expected in checks.read_text(page), f"Nothing reminds staff of the order of {order.crisis}."
