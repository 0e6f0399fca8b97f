"""The fourth and fifth checks, on what residents and staff read. A failure is a sentence about the town."""

import re

from django.urls import reverse
from lxml import html

from boucle.during.cases import queries, tally
from boucle.during.crisis.reports import figures
from boucle.foundation.situations.models import Situation
from tests.town import checks, orders
from tests.town.night import Night, get_street
from tests.town.world import Household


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
    """The overview, the handover and the situation report count the same people and doors as not accounted for."""
    secretary = night.get_secretary(crisis)
    overview, handover = (
        checks.read_text(secretary.get(reverse(f"crisis:{name}", args=[crisis.pk]))) for name in ("board", "handover")
    )
    report = {each.name: each.value for each in figures.build_people_figures(crisis.room, None)}
    if crisis.territory == night.town.group:
        check_group_total(night, crisis, report)
        own = tally.count_cases(crisis)  # its overview and handover are about its own list
        report = {"people.unaccounted": own.open_people, "people.addresses": own.open_addresses}
    people = {
        "handover": _find_count(r"(\d+) personnes? à suivre", handover),
        "report": report.get("people.unaccounted") or 0,
    }
    doors = {
        "handover": _find_count(r"(\d+) portes? à vérifier", handover),
        "report": report.get("people.addresses") or 0,
    }
    for label, counts in (("Personnes à suivre", people), ("Portes à vérifier", doors)):
        if label in overview:
            counts["overview"] = _find_count(rf"{label}\D*(\d+)", overview)
        assert len(set(counts.values())) == 1, f"{crisis} disagrees with itself on “{label}”: {counts}."


def check_group_total(night: Night, crisis: Situation, report: dict) -> None:
    """The group's board and report agree, its rows add up, and whoever is on any room's list counts once."""
    board = html.fromstring(night.get_secretary(crisis).get(reverse("crisis:group_board", args=[crisis.pk])).text)
    *rows, total = (
        [_find_count(r"(\d+)", cell.text_content()) for cell in row.xpath("td")[:4]]
        for row in board.xpath("//tbody/tr")
    )
    reported = [report[f"people.{name}"] or 0 for name in ("deceased", "hospital", "missing", "unaccounted")]
    assert total == reported, f"The group's board says {total}, and its report {reported}."
    assert total == [sum(row[at] for row in rows) for at in range(4)], f"The group's rows {rows} do not make {total}."
    lists = [queries.select_open(each).filter(queries.IS_NAMED) for each in night.crises]
    people = {case.continued_as_id or case.pk: case for cases in lists for case in cases}
    if not any(case.counts for case in people.values()) and not any(each.is_closed for each in night.crises):
        heads = sum(case.headcount for case in people.values())
        assert total[-1] == heads, f"The rooms look for {heads} people, and the group's total says {total[-1]}."


def _find_count(pattern: str, text: str) -> int:
    return int(found[1]) if (found := re.search(pattern, text)) else 0


def list_unaccounted(night: Night) -> set[int]:
    return {pk for each in night.crises for pk in queries.select_unaccounted(each).values_list("pk", flat=True)}


def check_nobody_is_hidden(night: Night, before: set[int]) -> None:
    """Ending an order takes nobody, and no door, off those who are not accounted for."""
    hidden = before - list_unaccounted(night)
    assert not hidden, f"The end of an order hid no. {sorted(hidden)}."
