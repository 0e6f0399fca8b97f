"""One ranking of open items, and passing a signal to the emergency services."""

from datetime import timedelta

import pytest
from django.urls import reverse
from django.utils import timezone
from playwright.sync_api import expect

from boucle.during.crisis.enums import MessageCategory, Urgency
from boucle.during.crisis.models import Signal
from boucle.foundation.core import clock
from tests import scenes
from tests.before.plans.entries_journey_helpers import sign_in
from tests.factories import rooms
from tests.roles import read_main, read_page


@scenes.scene
def crew():
    return rooms.crew()


def build_signal(crew, title, **fields):
    return Signal(room=crew.room, title=title, first_at=clock.now(), last_at=clock.now(), **fields)


def fill_room(crew):
    """Create 200 open items, 18 of them emergencies. The last one is the gravest: nobody has read it."""
    late = clock.now() - timedelta(minutes=47)
    rows = [build_signal(crew, f"Chambre libre {number}") for number in range(182)]
    rows += [build_signal(crew, f"Cave inondée {number}", urgency=Urgency.HIGH) for number in range(17)]
    rows.append(build_signal(crew, "EHPAD sans courant", urgency=Urgency.HIGH, unread_since=late, attention_at=late))
    Signal.objects.bulk_create(rows)


def test_the_gravest_of_200_items_is_on_the_first_phone_screen(page, live_server):
    crew = rooms.crew()
    fill_room(crew)
    page.set_viewport_size({"width": 375, "height": 667})
    sign_in(page, live_server, crew.mayor)
    page.goto(reverse("crisis:board", args=[crew.room.pk]))
    items = page.get_by_role("region", name="À traiter")
    expect(items.get_by_role("listitem").first).to_contain_text("EHPAD sans courant")
    expect(items.get_by_role("listitem").first).to_be_in_viewport(ratio=1)
    expect(items.get_by_text("18 urgences")).to_be_in_viewport(ratio=1)
    assert page.evaluate("document.documentElement.scrollHeight") < 2500


@pytest.mark.parametrize("route", ["crisis:board", "crisis:signals", "crisis:handover"])
def test_an_overdue_request_comes_after_emergencies_and_before_fresh_messages(client, crew, route):
    now = clock.now()
    fresh = {"unread_since": now, "attention_at": now + timedelta(minutes=15)}
    rows = [build_signal(crew, "Chambre libre", **fresh) for _number in range(12)]
    rows.append(build_signal(crew, "Pompe demandée", reading=MessageCategory.REQUEST, attention_at=now))
    rows.append(build_signal(crew, "Personne bloquée", urgency=Urgency.HIGH))
    Signal.objects.bulk_create(rows)
    client.force_login(crew.mayor)
    first, second, third, *_rest = read_main(client.get(reverse(route, args=[crew.room.pk]))).names("listitem")
    assert "Personne bloquée" in first and "Danger signalé" in first
    assert "Pompe demandée" in second and "Chambre libre" in third


def test_the_tab_bar_holds_the_four_pages_used_most(client, crew):
    client.force_login(crew.mayor)
    page = read_page(client.get(reverse("crisis:board", args=[crew.room.pk])))
    assert page.get("region", "Menu principal").names("link") == [
        "Synthèse",
        "À traiter",
        "Personnes",
        "Carte",
        "Plus",
    ]


def test_a_signal_passed_to_the_emergency_services_is_logged_and_stays_open(client, crew):
    signal = build_signal(crew, "Personne bloquée", urgency=Urgency.HIGH)
    signal.save()
    client.force_login(crew.phone)
    url, now = reverse("crisis:act_on_signal", args=[crew.room.pk, signal.pk]), timezone.localtime(clock.now())
    for refused in ("bientôt", f"{now + timedelta(hours=2):%H:%M}"):
        assert (
            "Transmis aux secours :" not in read_main(client.post(url, {"do": "pass", "at": refused}, follow=True)).text
        )
    assert not signal.entries.exists()
    called_at = now - timedelta(minutes=10)
    response = client.post(url, {"do": "pass", "at": f"{called_at:%H:%M}"}, follow=True)
    assert "Transmis aux secours :" in read_main(response).text
    assert abs(signal.entries.get().happened_at - called_at) < timedelta(minutes=2)
    signal.refresh_from_db()
    assert signal.is_open
