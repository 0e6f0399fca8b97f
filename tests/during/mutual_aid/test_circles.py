"""A building has a page of its own, which only its neighbours read."""

from datetime import timedelta

import pytest
from django.test import Client

from boucle.during.mutual_aid import actions
from boucle.during.mutual_aid.matching.actions import periodic
from boucle.during.mutual_aid.models import Circle, CircleNote, Member, Need
from boucle.during.mutual_aid.queries import screening
from boucle.foundation.core import clock
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts
from tests.factories import mutual_aid as mutual_aid_factories
from tests.html_forms import submit


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


def test_neighbours_of_a_building_ask_and_answer_among_themselves(place: Territory) -> None:
    odile, sami = Client(), Client()
    opened = submit(
        odile, f"/t/{place.slug}/neighbours/circle/", name="12 rue du Lavoir", nickname="Odile, 3e", follow=True
    ).text
    assert "Vous êtes seul ici" in opened
    circle = Circle.objects.get()
    address = f"/circle/{circle.code}/"
    assert odile.get(f"{address}poster.pdf").content.startswith(b"%PDF")
    assert Client().get(f"{address}poster.pdf").status_code == 404
    wrong = sami.post("/circle/", {"code": "ZZZZZZ"})
    assert wrong.status_code == 422 and "Ce code n’ouvre rien" in wrong.content.decode().replace("\xa0", " ")
    assert sami.post("/circle/", {"code": f" {circle.code.lower()}"}).url == address  # type: ignore[attr-defined]  # a redirection
    submit(sami, address, nickname="Sami, rez-de-chaussée")
    odile.post(f"{address}write/", {"text": "Qui a une échelle ?"})
    assert "échelle" in mutual_aid_factories.read(sami, address) and "échelle" not in mutual_aid_factories.read(
        Client(), address
    )
    note = CircleNote.objects.get()
    sami.post(f"{address}write/", {"text": "Moi, dans la cave", "answers": note.pk})
    sami.post(f"{address}note/{note.pk}/")
    page = odile.get(address).content.decode()
    assert "Moi, dans la cave" in page and "2 voisins sont là" in page.replace("\xa0", " ")
    odile.post(f"{address}note/{note.pk}/")
    assert "C’est réglé" in sami.get(address).content.decode()
    sami.post(f"{address}leave/")
    assert Member.objects.count() == 1 and CircleNote.objects.count() == 1
    with clock.freeze(clock.now() + timedelta(days=61)):
        periodic.process_matches()
    assert not CircleNote.objects.exists()


@pytest.mark.parametrize("typed", [{"name": "", "nickname": "Odile"}, {"name": "La place", "nickname": ""}])
def test_a_circle_requires_a_name_and_a_founder(place: Territory, typed: dict[str, str]) -> None:
    submit(Client(), f"/t/{place.slug}/neighbours/circle/", **typed)
    assert not Circle.objects.exists()


def open_with_sami(place: Territory) -> tuple[Client, Client, str]:
    """Odile opened the circle and wrote in it before Sami joined."""
    odile, sami = Client(), Client()
    submit(odile, f"/t/{place.slug}/neighbours/circle/", name="12 rue du Lavoir", nickname="Odile")
    address = f"/circle/{Circle.objects.get().code}/"
    odile.post(f"{address}write/", {"text": "Je pars en vacances en août"})
    submit(sami, address, nickname="Sami")
    return odile, sami, address


def test_a_newcomer_reads_no_older_note(place: Territory) -> None:
    odile, sami, address = open_with_sami(place)
    odile.post(f"{address}write/", {"text": "Bienvenue"})
    page = mutual_aid_factories.read(sami, address)
    assert "Bienvenue" in page and "vacances" not in page and "vacances" in mutual_aid_factories.read(odile, address)


def test_a_removed_member_comes_back_only_with_approval(place: Territory) -> None:
    odile, sami, address = open_with_sami(place)
    keeper, member = Member.objects.all()
    assert "Seule la personne responsable" in mutual_aid_factories.read(
        sami, f"{address}member/{keeper.pk}/", do="remove"
    )
    mutual_aid_factories.read(odile, f"{address}member/{member.pk}/", do="remove")
    assert "doit vous accepter" in submit(sami, address, nickname="Autre", follow=True).text
    assert sami.post(f"{address}write/", {"text": "Me revoilà"}).status_code == 404
    mutual_aid_factories.read(odile, f"{address}member/{Member.objects.get(is_pending=True).pk}/", do="approve")
    assert "Me revoilà" in mutual_aid_factories.read(sami, f"{address}write/", text="Me revoilà")
    odile.post(f"{address}leave/")
    assert Member.objects.get().keeps


def test_an_alarming_note_reaches_staff(place: Territory, alarms: list[str]) -> None:
    odile, _sami, address = open_with_sami(place)
    assert mutual_aid_factories.items("need") == []
    assert "tel:112" in mutual_aid_factories.read(
        odile, f"{address}write/", text="Mon mari est inconscient, il ne respire plus"
    )
    [item] = mutual_aid_factories.items("need", unattended=True)
    assert item.is_urgent and "inconscient" in item.title and len(alarms) == 1
    [(key, _text)] = screening.list_recent_texts(clock.now() - timedelta(days=1))
    actions.flag_danger_by_key(key)
    assert len(mutual_aid_factories.items("need")) == 2


def test_staff_read_the_whole_thread_of_an_emergency_and_the_circle_reads_their_answer(place: Territory) -> None:
    odile, sami, address = open_with_sami(place)
    odile.post(f"{address}write/", {"text": "Qui porte du pain à M. Brun, 22 rue du Bief ?"})
    first = CircleNote.objects.latest("pk")
    for text in ("Il est par terre, inconscient", "Mon numéro : 06 39 98 00 02", "Il ne respire plus"):
        sami.post(f"{address}write/", {"text": text, "answers": first.pk})
    need, staff = Need.objects.get(), Client()
    staff.force_login(accounts.coordinator(place))
    page = mutual_aid_factories.read(staff, mutual_aid_factories.staff_path(need))
    assert "22 rue du Bief" in page and "06 39 98 00 02" in page and "vacances" not in page
    assert "membres du cercle" in page
    answer = {"do": "refer", "service": "SAMU", "outcome": "Ouvrez la porte du hall"}
    mutual_aid_factories.read(
        staff, f"{mutual_aid_factories.staff_path(need)}do/?seen={len(need.danger_text)}", **answer
    )
    assert "Ouvrez la porte du hall" in mutual_aid_factories.read(odile, address)
    odile.post(f"{address}write/", {"text": "Merci à tous", "answers": first.pk})
    assert mutual_aid_factories.items("need") == []


def test_a_note_is_carried_into_the_request_form(place: Territory) -> None:
    odile, _sami, address = open_with_sami(place)
    assert 'name="draft" value="Je pars en vacances en août"' in mutual_aid_factories.read(odile, address)
    page = mutual_aid_factories.read(odile, f"/t/{place.slug}/neighbours/ask/", draft="Qui a une échelle ?")
    assert "Qui a une échelle ?</textarea>" in page and not Need.objects.exists()


def test_a_network_that_opens_too_many_circles_is_throttled(place: Territory, monkeypatch) -> None:
    monkeypatch.setattr(guard_rules, "BLOCK_THRESHOLD", 1)
    url = f"/t/{place.slug}/neighbours/circle/"
    submit(Client(), url, name="12 rue du Lavoir", nickname="Sami")
    assert Client().post(url, {"name": "La place", "nickname": "Odile"}).status_code == 429
