"""Names of the groups of an opinion map: given by who facilitates, shown everywhere, followed or fallen."""

import json

import pytest
from django.core.cache import cache
from django.db import IntegrityError, connection, transaction
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.together.consultations.engine.group_matching import Profile
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation, GroupName, Item
from boucle.together.consultations.opinions import actions as opinions_actions
from boucle.together.consultations.opinions import group_names, maps
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.together.consultations import conversations
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.tabs import read_every_tab

pytestmark = pytest.mark.django_db
NAME, SENTENCE = "Les abris d’abord", "Des lieux frais dans chaque quartier, avant tout le reste."


@pytest.fixture(autouse=True)
def clear_map_cache() -> None:
    cache.clear()


@scenes.scene
def two_camps() -> tuple[Consultation, list[Item]]:
    row, items = conversations.opened()
    conversations.two_camps(row, items)
    return row, items


@pytest.fixture
def two_groups(two_camps: tuple[Consultation, list[Item]]) -> tuple[Consultation, list[Item]]:
    row, items = two_camps
    maps.refresh_map(row)
    return row, items


def leans(row: Consultation) -> list[dict[str, float]]:
    found = maps.get_or_compute_map(row)
    assert found is not None
    return group_names.list_profiles(found)


def give(row: Consultation, group: int = 0, name: str = NAME, sentence: str = SENTENCE) -> GroupName:
    return opinions_actions.name_group(
        consultation=row,
        user=consultations_factories.facilitator(row),
        name=name,
        sentence=sentence,
        leans=leans(row)[group],
    )


def names(row: Consultation) -> dict[int, str]:
    found = maps.get_or_compute_map(row)
    assert found is not None
    return {group: one.name for group, one in group_names.match_group_names(row, found).by_group.items()}


def shown(row: Consultation, route: str = "results") -> str:
    return read_every_tab(consultation_url(row, route))


def test_a_name_given_on_the_page_is_on_the_map_its_table_and_its_file(
    two_groups: tuple[Consultation, list[Item]],
) -> None:
    row, _items = two_groups
    client = client_for(consultations_factories.facilitator(row))
    form = client.get(consultation_url(row, "groups")).context["groups"][1].form
    sent = {"letter": "B", "seen": form["seen"].value(), "name": NAME, "sentence": SENTENCE}
    page = client.post(consultation_url(row, "groups"), sent, follow=True)
    assert "The group is named. It keeps the name as long as it stays similar." in page.content.decode()
    public = shown(row).replace("\u00a0", " ")
    assert public.count(f"Groupe B : {NAME}") == 4  # legend, description, table, heading
    assert SENTENCE in public
    file = json.loads(shown(row, "map_json"))
    assert file["names"] == {"1": {"name": NAME, "sentence": SENTENCE}}
    assert set(file["groups"].values()) == {0, 1}


def test_the_holder_of_a_code_reads_the_name_of_their_group() -> None:
    row, items = conversations.opened()
    conversations.two_camps(row, items)
    participant, code = consultations_factories.participant(row)
    for item, value in zip(items, conversations.camp(1, 1)[0], strict=True):
        opinions_actions.cast_vote(participant=participant, item=item, value=value)
    maps.refresh_map(row)
    give(row)
    page = Client().get(reverse("consultations:own_map", args=[code])).content.decode()
    assert "vous êtes dans le groupe A" in page
    assert page.replace("\u00a0", " ").count(f"Groupe A : {NAME}.") == 1


def test_a_name_is_stored_with_the_opinions_of_its_group_but_no_members(
    two_groups: tuple[Consultation, list[Item]],
) -> None:
    row, items = two_groups
    stored = give(row).leans
    assert set(stored) == {str(item.number) for item in items}
    assert all(-2 <= value <= 2 for value in stored.values())


def test_a_name_follows_its_group_when_its_letter_changes() -> None:
    row, items = conversations.opened()
    for votes in conversations.camp(8, 1) + conversations.camp(6, -1):
        conversations.person(row, items, votes)
    maps.refresh_map(row)
    give(row, 1)
    assert names(row) == {1: NAME}
    for votes in conversations.camp(6, -1):
        conversations.person(row, items, votes)
    maps.refresh_map(row)
    assert names(row) == {0: NAME}


def test_a_name_lapses_with_its_group_is_reported_and_returns_with_it(
    two_groups: tuple[Consultation, list[Item]],
) -> None:
    row, items = two_groups
    strange: Profile = {str(item.number): (-1.0) ** (number // 3) for number, item in enumerate(items)}
    opinions_actions.name_group(
        consultation=row, user=consultations_factories.facilitator(row), name=NAME, leans=strange
    )
    assert names(row) == {}
    assert NAME not in shown(row)
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "groups")).content.decode()
    assert "Names with no matching group" in page and NAME in page
    GroupName.objects.update(leans=leans(row)[0])
    assert names(row) == {0: NAME}


def test_a_group_has_one_name_and_two_groups_never_the_same(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    give(row)
    give(row, name="Un autre nom")
    assert names(row) == {0: "Un autre nom"}
    with pytest.raises(NotAllowedError):
        give(row, 1, name="un AUTRE nom")


def test_a_name_is_removed(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    given = give(row)
    page = client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "group_take_back", given.pk), follow=True
    )
    assert "The name is removed." in page.content.decode()
    assert GroupName.objects.count() == 0


def test_names_are_given_after_the_close_until_it_is_decided(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    row = consultations_factories.close(row)
    give(row)
    Consultation.objects.filter(pk=row.pk).update(stage=Stage.DECIDED)
    row.refresh_from_db()
    with pytest.raises(NotAllowedError):
        give(row, 1, name="Trop tard")
    with pytest.raises(NotAllowedError):
        opinions_actions.delete_group_name(
            consultation=row, user=consultations_factories.facilitator(row), number=GroupName.objects.get().pk
        )
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "groups")).content.decode()
    assert NAME in page and "<form" not in page[page.index("Names of the groups") :]


@pytest.mark.parametrize(
    ("form_data", "sentence"),
    [
        ({"name": ""}, "This field is required."),
        ({"name": "x" * 61}, "at most 60 characters"),
        ({"seen": "faux"}, "Open this page again: it no longer says which group you saw."),
    ],
)
def test_an_invalid_group_name_is_rejected_and_the_input_preserved(
    two_groups: tuple[Consultation, list[Item]], form_data: dict[str, str], sentence: str
) -> None:
    row, _items = two_groups
    client = client_for(consultations_factories.facilitator(row))
    form = client.get(consultation_url(row, "groups")).context["groups"][0].form
    sent = {"letter": "A", "seen": form["seen"].value(), "name": NAME, "sentence": SENTENCE, **form_data}
    answer = client.post(consultation_url(row, "groups"), sent)
    assert answer.status_code == 422
    assert sentence in answer.content.decode() and SENTENCE in answer.content.decode()
    assert GroupName.objects.count() == 0


def test_whoever_facilitates_sees_no_group_before_the_close_where_results_are_hidden() -> None:
    row, items = conversations.opened(is_hidden=True)
    conversations.two_camps(row, items)
    maps.refresh_map(row)
    page = client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "groups")).content.decode()
    assert "Results stay hidden until the close" in page and "Group A" not in page


def test_a_map_that_is_not_open_or_has_no_groups_shows_a_notice() -> None:
    bare = consultations_factories.consultation(conversations.Method.OPINIONS)
    assert (
        "before people vote"
        in client_for(consultations_factories.facilitator(bare)).get(consultation_url(bare, "groups")).content.decode()
    )
    with pytest.raises(NotAllowedError):
        opinions_actions.name_group(
            consultation=bare, user=consultations_factories.facilitator(bare), name=NAME, leans={}
        )
    row, items = conversations.opened()
    assert (
        "There is no map yet"
        in client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "groups")).content.decode()
    )
    for _ in range(12):
        conversations.person(row, items, [1] * len(items))
    maps.refresh_map(row)
    assert (
        "Everybody votes the same"
        in client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "groups")).content.decode()
    )


def test_a_stranger_names_nothing(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    given = give(row)
    somebody = accounts.stranger()
    for forbidden in (
        lambda: opinions_actions.name_group(consultation=row, user=somebody, name="Faux", leans=leans(row)[0]),
        lambda: opinions_actions.delete_group_name(consultation=row, user=somebody, number=given.pk),
    ):
        with pytest.raises(ForbiddenError):
            forbidden()
    assert client_for(somebody).get(consultation_url(row, "groups")).status_code == 403
    assert client_for(somebody).post(consultation_url(row, "group_take_back", given.pk)).status_code == 403
    other = consultations_factories.consultation()
    assert (
        client_for(consultations_factories.facilitator(other)).get(consultation_url(other, "groups")).status_code == 404
    )


def test_two_names_of_a_consultation_are_never_the_same(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    given = give(row)
    with pytest.raises(IntegrityError), transaction.atomic():
        GroupName.objects.create(consultation=row, name=given.name, leans={}, named_at=clock.now())


def test_query_count_does_not_grow_with_names(two_groups: tuple[Consultation, list[Item]]) -> None:
    row, _items = two_groups
    client = client_for(consultations_factories.facilitator(row))
    client.get(consultation_url(row, "groups"))  # what is looked up once stays known
    found = []
    for group in (0, 1):
        give(row, group, name=f"Nom {group}")
        with CaptureQueriesContext(connection) as queries:
            client.get(consultation_url(row, "groups"))
        found.append(len(queries))
    assert found[0] == found[1]
