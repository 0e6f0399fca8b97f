"""Pages of each entry type: add, edit, remove, validation errors and permissions."""

import re
import uuid
from typing import Any

import pytest
from django.db import connection
from django.test import Client
from django.test.utils import CaptureQueriesContext
from django.urls import reverse

from boucle.before.plans.entries import access, types
from boucle.before.plans.models import Message, Milestone, Plan, Section
from boucle.before.town.enums import Content
from boucle.before.town.models import Entry, Role
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.accounts.models import User
from tests import scenes
from tests.factories import accounts, addresses, plan_entries, plans
from tests.html_forms import submit

LISTS = [each.content for each in types.TYPES]
SENT: dict[Content, dict[str, Any]] = {
    **plan_entries.SAMPLES,
    Content.CARDS: {"title": "Ouvrir la salle", "role": "Logistique", "steps": "Prendre les clés\r\n\r\nOuvrir"},
    Content.MEANS: {**plan_entries.SAMPLES[Content.MEANS], "ownership": "own"},
    Content.MESSAGES: {**plan_entries.SAMPLES[Content.MESSAGES], "language": "fr"},
}
MAX_QUERIES = 21


def section_url(section: Section, route: str = "entries", *more: int) -> str:
    return reverse(f"plans:{route}", args=[section.contribution.reference, *more])


def signed_in(somebody: User) -> Client:
    client = Client()
    client.force_login(somebody)
    return client


def manager_client(section: Section) -> Client:
    return signed_in(plans.manager(section.plan))


def get_only_entry(section: Section) -> Entry:
    return types.BY_CONTENT[section.content].model._default_manager.get(section=section)


def page_text(response: Any) -> str:
    """Return the page's text without tags and with plain spaces."""
    return re.sub(r"\s+", " ", re.sub(r"<[^>]+>", " ", response.content.decode().replace("\xa0", " ")))


@scenes.scene
def plan() -> Plan:
    return plans.plan()


@pytest.mark.parametrize("content", LISTS)
def test_an_entry_is_added_read_edited_and_removed(plan: Plan, content: Content) -> None:
    section = plan_entries.section(content, plan)
    client = manager_client(section)
    response = client.post(section_url(section, "entry_add"), {**SENT[content], "form_key": str(uuid.uuid4())})
    assert response.status_code == 302
    entry = get_only_entry(section)
    assert entry.is_open is False  # a box that nobody ticked
    assert str(entry) in page_text(client.get(section_url(section)))
    form = client.get(section_url(section, "entry", entry.pk))
    assert form.status_code == 200
    changed = {**SENT[content], types.BY_CONTENT[content].key[0]: "Autre chose", "seen": "1"}
    changed = {**changed, "label": "Autre chose", "territory": ""} if content == Content.RISKS else changed
    assert client.post(section_url(section, "entry", entry.pk), changed).status_code == 302
    assert str(get_only_entry(section)) == "Autre chose"
    assert "Autre chose" in page_text(client.get(section_url(section, "entry_remove", entry.pk)))
    assert client.post(section_url(section, "entry_remove", entry.pk), {"seen": "2"}).status_code == 302
    assert not type(entry)._default_manager.exists()
    again = client.post(section_url(section, "entry_remove", entry.pk), {"seen": "2"}, follow=True)
    assert "Cette ligne a déjà été retirée." in page_text(again)
    assert "ligne retirée" in page_text(client.get(section_url(section, "entries_history")))


@pytest.mark.parametrize("content", LISTS)
def test_only_its_editors_can_edit_a_list(plan: Plan, content: Content) -> None:
    section = plan_entries.section(content, plan)
    entry = plan_entries.entry(section)
    routes = [
        section_url(section, "entry_add"),
        section_url(section, "entry", entry.pk),
        section_url(section, "entry_remove", entry.pk),
    ]
    posts = [
        section_url(section, "entry_move", entry.pk),
        section_url(section, "entry_check", entry.pk),
        section_url(section, "entries_check"),
    ]
    stranger, nobody = signed_in(accounts.stranger()), Client()
    assert [stranger.get(route).status_code for route in routes] == [403, 403, 403]
    assert [stranger.post(route).status_code for route in routes + posts] == [403] * 6
    assert [nobody.post(route).status_code for route in routes + posts] == [302] * 6
    assert stranger.get(section_url(section, "entries_history")).status_code == 403
    entry.refresh_from_db()
    assert (entry.version, entry.checked_on) == (1, None)


@pytest.mark.parametrize("content", LISTS)
def test_the_same_form_sent_twice_creates_one_entry(plan: Plan, content: Content) -> None:
    section = plan_entries.section(content, plan)
    client, sent = manager_client(section), {**SENT[content], "form_key": str(uuid.uuid4())}
    assert [client.post(section_url(section, "entry_add"), sent).status_code for _twice in range(2)] == [302, 302]
    assert types.BY_CONTENT[content].model._default_manager.filter(section=section).count() == 1


@pytest.mark.parametrize(
    ("content", "wrong", "sentence"),
    [
        (Content.RISKS, {"label": ""}, "Indiquez le risque."),
        (Content.RISKS, {"territory": "999999"}, "Sélectionnez un choix valide."),
        (Content.STAKES, {"name": ""}, "Indiquez un nom."),
        (Content.STAKES, {"variety": ""}, "Choisissez un type."),
        (
            Content.STAKES,
            {"variety": "vulnerable", "is_open": "on"},
            "n’est jamais public : la loi l’interdit.",
        ),
        (Content.STAKES, {"variety": "priority", "is_open": "on"}, "n’est jamais public : la loi l’interdit."),
        (Content.STAKES, {"point": "là-bas"}, "Position non valide"),
        (Content.STAKES, {"contact_email": "anne"}, "adresse"),
        (Content.DIRECTORY, {"function": ""}, "Indiquez la fonction"),
        (Content.DIRECTORY, {"rank": "0"}, "L’ordre d’alerte commence à 1."),
        (Content.MEANS, {"name": ""}, "Indiquez la désignation"),
        (Content.MEANS, {"quantity": "0"}, "La quantité doit être d’au moins 1."),
        (
            Content.MEANS,
            {"ownership": "private", "is_open": "on"},
            "Les moyens privés ne sont jamais montrés au public",
        ),
        (Content.REFUGES, {"name": ""}, "Indiquez le nom du lieu."),
        (Content.REFUGES, {"hours_without_power": "2000"}, "Les heures vont de 0 à 1440"),
        (Content.CARDS, {"steps": ""}, "Saisissez au moins une étape."),
        (Content.CARDS, {"role": ""}, "Indiquez le rôle concerné par cette fiche."),
        (Content.CARDS, {"steps": "Ouvrir\n" * 41}, "40 étapes au plus : faites deux fiches."),
        (Content.CARDS, {"steps": "a" * 301}, "est trop long : 300 caractères au plus."),
        (Content.MESSAGES, {"title": ""}, "Indiquez le titre du message."),
        (Content.MESSAGES, {"text": ""}, "Saisissez le message, ou remplissez ses cinq parties."),
        (Content.RESERVE, {"name": ""}, "Indiquez le nom du groupe."),
        (Content.RETURN, {"title": ""}, "Indiquez l’action à mener."),
    ],
)
def test_errors_are_displayed_beside_their_field(
    plan: Plan, content: Content, wrong: dict[str, str], sentence: str
) -> None:
    section = plan_entries.section(content, plan)
    response = manager_client(section).post(
        section_url(section, "entry_add"), {**SENT[content], "source": "Visite de mai", **wrong}
    )
    assert response.status_code == 422
    assert sentence in page_text(response)
    assert "À corriger" in page_text(response)
    model = types.BY_CONTENT[content].model
    assert model._default_manager.count() == 0


def test_two_people_cannot_stand_in_for_each_other(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    first = plan_entries.entry(section)
    second = plan_entries.entry(section, function="Échevine", stands_in_for=first)
    sent = {"function": "Bourgmestre", "stands_in_for": second.pk, "seen": "1"}
    response = manager_client(section).post(section_url(section, "entry", first.pk), sent)
    assert "Échevine assure déjà cette suppléance" in page_text(response)


def test_an_edit_conflict_shows_both_versions_then_allows_saving(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    entry, client = plan_entries.entry(section), manager_client(section)
    entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry),
        entry=entry,
        user=plans.manager(section.plan),
        fields={"service": "Voirie, depuis hier"},
    )
    sent = {"title": "Analyser l’eau du robinet", "service": "Laboratoire", "seen": "1"}
    result = client.post(section_url(section, "entry", entry.pk), sent)
    assert result.status_code == 422
    assert [word for word in ("Voirie, depuis hier", "entre-temps") if word not in page_text(result)] == []
    assert 'value="Laboratoire"' in result.content.decode()
    assert submit(client, result, service="Laboratoire").status_code == 302
    assert get_only_entry(section).version == 3


def test_an_unknown_entry_returns_404(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    client = manager_client(section)
    routes = [
        section_url(section, "entry", 999),
        section_url(section, "entry_remove", 999),
        reverse("plans:entries", args=["NOTHERE"]),
    ]
    assert [client.get(route).status_code for route in routes] == [404, 404, 404]
    assert client.get("/s/%00/entries/").status_code == 404


def test_an_entry_of_another_section_returns_404(db: None) -> None:
    one = plan_entries.section(Content.RETURN)
    other = plan_entries.section(Content.RETURN, of=one.plan)
    entry = plan_entries.entry(other)
    assert manager_client(one).get(section_url(one, "entry", entry.pk)).status_code == 404


def test_a_text_section_lists_nothing(db: None) -> None:
    section = plans.section()
    assert "Cette section ne contient que du texte" in page_text(manager_client(section).get(section_url(section)))
    assert manager_client(section).get(section_url(section, "entry_add")).status_code == 404


@pytest.mark.parametrize("content", LISTS)
def test_an_empty_list_explains_what_belongs_there(plan: Plan, content: Content) -> None:
    section = plan_entries.section(content, plan)
    sentence = str(types.BY_CONTENT[content].empty).replace("\xa0", " ")
    assert sentence in page_text(manager_client(section).get(section_url(section)))
    assert sentence not in page_text(Client().get(section_url(section)))


def test_a_draft_is_visible_to_staff_only(db: None) -> None:
    section = plans.draft(content="refuges")
    plan_entries.entry(section)
    assert Client().get(section_url(section)).status_code == 404
    assert signed_in(accounts.stranger()).get(section_url(section)).status_code == 404
    assert "Salle des fêtes" in page_text(manager_client(section).get(section_url(section)))
    assert access.access_entries(section=section, reader=accounts.stranger()) is not None


def test_refuges_add_up_and_means_are_counted_by_kind(db: None) -> None:
    refuges = plan_entries.section(Content.REFUGES)
    plan_entries.entry(refuges)
    plan_entries.entry(refuges, name="École du Thier", seats=60, beds=None)
    page = page_text(Client().get(section_url(refuges)))
    assert [word for word in ("180 places", "30 lits") if word not in page] == []
    means = plan_entries.section(Content.MEANS, of=refuges.plan)
    plan_entries.entry(means)
    plan_entries.entry(means, name="Groupe de 3 kVA", quantity=1)
    plan_entries.entry(means, name="Tonne à eau", variety="water", ownership="private", quantity=1)
    listed = access.access_entries(section=means, reader=plans.manager(means.plan))
    assert listed is not None
    assert [[count for _kind, count in group.totals] for group in listed.groups] == [["3"], ["1"]]


def test_the_alert_order_is_a_chain_with_deputies(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    mayor = plan_entries.entry(section, function="Bourgmestre", rank=1)
    deputy = plan_entries.entry(section, function="Échevine", stands_in_for=mayor)
    plan_entries.entry(section, function="Directeur", stands_in_for=deputy)
    plan_entries.entry(section, function="Pompiers", rank=2)
    plan_entries.entry(section, function="Archives")
    listed = access.access_entries(section=section, reader=plans.manager(section.plan))
    assert listed is not None
    chain = [(str(link.row.entry), [str(row.entry) for row in link.deputies]) for link in listed.chain]
    assert chain == [("Bourgmestre", ["Échevine", "Directeur"]), ("Pompiers", [])]
    assert [str(row.entry) for row in listed.others] == ["Archives"]


def test_a_message_is_previewed_and_measured_without_being_saved(db: None) -> None:
    section = plan_entries.section(Content.MESSAGES)
    sent = {
        "title": "La veille",
        "channel": "sms",
        "language": "fr",
        "danger": "COUPURE",
        "authority": "Ville de Bron",
        "action": "Rechargez vos téléphones",
        "link": "bron.fr/crise",
    }
    client = manager_client(section)
    page = client.post(section_url(section, "entry_add"), {**sent, "compose": "1"})
    text = "COUPURE. Ville de Bron. Rechargez vos téléphones. bron.fr/crise"
    assert text in page_text(page)
    assert f"{len(text)} caractères. Par SMS : 1 message." in page_text(page)
    assert 'value="La veille"' in page.content.decode()
    assert Message.objects.count() == 0
    assert client.post(section_url(section, "entry_add"), sent).status_code == 302
    assert Message.objects.values_list("text", flat=True)[0] == text


def test_a_dialled_directory_is_recorded_as_verified(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    plan_entries.entry(section)
    client = manager_client(section)
    assert "Enregistrer la vérification des contacts" not in page_text(client.get(section_url(section)))
    client.post(section_url(section, "entries_check"))
    assert "Enregistrer la vérification des contacts" in page_text(client.get(section_url(section)))
    client.post(section_url(section, "contacts_verified"))
    assert [milestone.type for milestone in Milestone.objects.all()] == ["contacts"]
    assert "Enregistrer la vérification des contacts" not in page_text(client.get(section_url(section)))


def test_save_and_add_another_returns_an_empty_form(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    response = manager_client(section).post(section_url(section, "entry_add"), {**SENT[Content.DIRECTORY], "more": "1"})
    assert response["Location"] == section_url(section, "entry_add")
    assert Role.objects.count() == 1


@pytest.mark.parametrize("content", LISTS)
def test_query_count_does_not_grow_with_entries(plan: Plan, content: Content) -> None:
    section = plan_entries.section(content, plan)
    contact = plan_entries.SOMEBODY if types.BY_CONTENT[content].has_contact else None
    opened = {} if content == Content.DIRECTORY else {"is_open": True}
    plan_entries.entry(section, contact=contact, **opened)
    clients = [Client(), manager_client(section)]
    for client in clients:
        client.get(section_url(section))
    with_one = [count_queries(client, section) for client in clients]
    for _more in range(12):
        plan_entries.entry(section, contact=contact, **opened)
    assert [count_queries(client, section) for client in clients] == with_one
    assert max(with_one) <= MAX_QUERIES


def count_queries(client: Client, section: Section) -> int:
    with CaptureQueriesContext(connection) as queries:
        client.get(section_url(section))
    return len(queries)


def test_an_entry_address_is_geocoded_and_shown_on_the_map(db: None) -> None:
    section = plan_entries.section(Content.REFUGES)
    town = section.plan.territory
    place = ("69500", town.code, town.name)
    addresses.load([
        ("3", "", "Rue de la République", *place, 45.7334, 4.9117),
        ("3", "", "Place de la République", *place, 45.735, 4.915),
    ])  # fmt: skip
    client = manager_client(section)
    sent = {**SENT[Content.REFUGES], "name": "Salle", "form_key": str(uuid.uuid4())}
    assert "data-lat" not in client.get(section_url(section)).content.decode()
    unsure = client.post(section_url(section, "entry_add"), {**sent, "address": "3 république"})
    assert (unsure.status_code, unsure.content.decode().count('name="spot"')) == (422, 3)
    chosen = {**sent, "address": "3 république", "spot": f"3 Place de la République, 69500 {town.name}"}
    assert client.post(section_url(section, "entry_add"), chosen).status_code == 302
    assert (get_only_entry(section).lat, get_only_entry(section).lon) == (45.735, 4.915)  # type: ignore[attr-defined]  # a refuge
    assert 'data-lat="45.735" data-lon="4.915"' in client.get(section_url(section)).content.decode()
    corrected = {**chosen, "address": "3 r de la republique", "point": "45.735, 4.915", "seen": "1", "spot": ""}
    client.post(section_url(section, "entry", get_only_entry(section).pk), corrected)
    assert (get_only_entry(section).lat, get_only_entry(section).lon) == (45.7334, 4.9117)  # type: ignore[attr-defined]  # a refuge
    client.post(
        section_url(section, "entry", get_only_entry(section).pk),
        {**corrected, "address": "Salle des fêtes", "seen": "2"},
    )
    assert get_only_entry(section).address == "Salle des fêtes"  # type: ignore[attr-defined]  # a refuge
