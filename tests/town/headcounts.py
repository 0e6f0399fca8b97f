"""The first three checks, on the lists of people. A failure is a sentence about the town."""

from collections import defaultdict

from django.urls import reverse
from lxml import html

from boucle.during.cases import queries, tally
from boucle.during.cases.enums import CaseState
from tests.html_forms import submit
from tests.town.night import Night
from tests.town.world import Household


def check_found(night: Night, household: Household) -> None:
    """Everybody who was named to Boucle is found by their own commune, or by its group if it has no crisis."""
    crisis = next((each for each in night.crises if each.territory == household.commune), night.crises[-1])
    page = submit(night.get_secretary(crisis), reverse("crisis:people", args=[crisis.pk]), query=household.name)
    links = set(html.fromstring(page.text).xpath("//main//a/@href"))
    own = {reverse("crisis:party", args=[crisis.pk, pk]) for pk, owner in night.owners.items() if owner == household}
    assert links & own, f"{crisis} does not find {household.name}, {household.address}."


def check_safe(night: Night) -> None:
    """Nobody counts as safe unless the latest news says so, and is newer than their order."""
    for crisis in night.crises:
        cases = list(queries.select_cases(crisis).filter(queries.IS_NAMED))
        for case in cases:
            household = night.owners[case.pk]
            if case.state == CaseState.SAFE and case.pk not in night.doubtful:
                assert night.truths[household].may_be_safe, f"{household.name} (no. {case.pk}) is wrongly safe."
        heard = {night.owners[case.pk] for case in cases if case.state == CaseState.SAFE or case.counts}
        limit, safe = sum(each.size for each in heard), tally.count_cases(crisis).safe
        assert safe <= limit, f"{crisis} counts {safe} people as safe, but has good news of {limit} at most."


def check_counted_once(night: Night) -> None:
    """Nobody counts twice without a visible doubt, and nobody leaves a list by themselves."""
    for crisis in night.crises:
        by_household = defaultdict(list)
        for row in queries.select_all(crisis).filter(queries.IS_NAMED):
            assert night.owners[row.pk] == night.owners[row.root_id], f"No. {row.pk} is linked to another household."
            is_counted = row.merged_into_id is None and not is_within_own_site(night, row)
            by_household[night.owners[row.pk]] += [row.pk] * is_counted
        for household, ids in by_household.items():
            unquestioned = set(ids) - night.doubtful
            assert len(unquestioned) < 2, f"{household.name} counts twice in {crisis}: no. {sorted(ids)}."
        gone = night.listed.get(crisis.pk, set()) - set(by_household)
        assert not gone, f"{[each.name for each in gone]} left the list of {crisis}."
        night.listed[crisis.pk] = set(by_household)


def is_within_own_site(night: Night, row) -> bool:
    """A call from a campsite is about some of its people, who are counted within it."""
    return row.site_id is not None and night.owners[row.site_id] == night.owners[row.pk]
