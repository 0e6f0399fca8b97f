"""One flow gives, widens and ends an order, and the return hides nobody."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.commons.opendata.datasets.engine import Selection
from boucle.during.cases import queries
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.models import Decree, PublicAlert, Shelter, Signal, Team, Zone
from boucle.during.crisis.orders.actions.approval import restore_announced_orders
from boucle.during.crisis.orders.decrees import queries as municipal
from boucle.during.crisis.people.actions import rounds, teams
from boucle.during.crisis.people.display import Row
from boucle.during.crisis.people.unaccounted import load_unaccounted
from boucle.during.crisis.workspace.actions import closure
from boucle.foundation.core import clock
from boucle.foundation.sms.actions import receive
from boucle.foundation.sms.backends.base import Incoming
from boucle.foundation.sms.models import OutgoingSms
from boucle.site.catalogue.queries import closures
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.during.crisis.orders.evacuation_helpers import say
from tests.during.crisis.people.town import BRON, HOUSES, check_in, evacuate, find, tally, url
from tests.factories import addresses, plan_entries, plans, situations
from tests.factories.lesson_pages import client_for
from tests.factories.orders import approve, draft_order, draft_return, give_order, order_return
from tests.html_forms import submit
from tests.roles import read_main

pytestmark = pytest.mark.essential

COURT, GRIMAUD, TILLEULS = "Chemin de la Court", "Route de Grimaud", "Rue des Tilleuls"
NUMBERS = {COURT: "+33639980011", GRIMAUD: "+33639980012", TILLEULS: "+33639980013"}
SQUARE = "45.7295,4.9095 45.7295,4.9108 45.7309,4.9108 45.7309,4.9095"  # around the chemin de la Court


@pytest.fixture
def subscribers(crew, gateway):
    for street, number in NUMBERS.items():
        subscribe(crew, number, address=f"2 {street}")


def list_texts(alert):
    """Return what the subscribers get. The register's mobiles have their own tests."""
    dispatch.queue_next_chunks()
    sent = OutgoingSms.objects.filter(batch=f"alert:{alert.pk}", number__in=NUMBERS.values())
    return dict(sent.values_list("number", "text"))


def count_campers(mayor, crew, left, expected=240):
    camp = find(crew, "Camping")
    seen_at = camp.status_at.isoformat() if camp.status_at else ""
    mayor.post(url(camp), {"expected": expected, "left": left, "arrived": 0, "missing": 0, "seen_at": seen_at})


def test_one_approval_gives_the_zone_the_alert_and_the_list(crew, mayor, subscribers):
    crew.press.phone = "0639980099"
    crew.press.save()
    gym = Shelter.objects.get()
    draft = draft_order(client_for(crew.phone), crew.room, streets=f"{COURT}\n{GRIMAUD}", shelter=f"shelter-{gym.pk}")
    assert not Zone.objects.exists() and not tally(crew).total
    ring = OutgoingSms.objects.get(number="+33639980099")
    assert "Ordre à valider" in ring.text

    review = read_main(mayor.get(reverse("crisis:alert", args=[crew.room.pk, draft.pk])))
    inside = review.get("region", "Personnes concernées").text
    assert "Adresses 4" in inside and "Camping des Pins (240)" in inside
    alert = approve(mayor, draft)

    texts = list_texts(alert)
    assert set(texts) == {NUMBERS[COURT], NUMBERS[GRIMAUD]}
    sms = texts[NUMBERS[COURT]]
    assert all(part in sms for part in ("Feu de for", COURT, "Quittez la zone", "Gymnase, 1 place Haute"))
    assert " ".join(sms.split()) in review.get("region", "Destinataires").text
    assert (alert.zone.hazard, alert.zone.shelter, alert.zone.notice) == ("fire", gym, None)
    assert (tally(crew).addresses, find(crew, "Aimé").zone) == (4, alert.zone)
    ring.refresh_from_db()
    assert ring.next_at is None  # nobody is woken for what is already approved


def test_an_order_and_its_return_each_draft_a_municipal_order(crew, mayor):
    zone = give_order(mayor, crew.room, streets=f"{COURT}\n{GRIMAUD}")
    [draft] = municipal.list_drafts(crew.room)
    address = f"{reverse('crisis:write_order', args=[crew.room.pk])}?{draft.query}"
    submit(mayor, mayor.get(address), reverse("crisis:write_order", args=[crew.room.pk]))
    assert f"{COURT}, {GRIMAUD}" in Decree.objects.get(zone=zone).text
    assert not municipal.list_drafts(crew.room)
    order_return(mayor, zone, [COURT])
    assert [each.kind for each in municipal.list_drafts(crew.room)] == ["return"]


def test_an_order_opens_its_shelter_and_refuses_one_inside_its_area(crew, mayor):
    section = plan_entries.section(Content.REFUGES, plans.plan(crew.room.situation.territory))
    hall = plan_entries.entry(section, name="Salle des fêtes", address="2 rue des Tilleuls", lat=None, lon=None)
    fields = {"shelter": f"refuge-{hall.pk}"}
    assert "se trouve dans cette zone" in draft_order(mayor, crew.room, streets=TILLEULS, **fields).text
    zone = give_order(mayor, crew.room, streets=COURT, **fields)
    assert (zone.shelter.refuge, zone.shelter.closed_at) == (hall, None)


def test_widening_keeps_one_order_and_what_is_known(crew, mayor, subscribers):
    zone = give_order(mayor, crew.room, streets=COURT)
    say(mayor, find(crew, "Aimé"), "left")
    assert "Gardez ces rues" in draft_order(mayor, crew.room, zone=zone, row0_street=GRIMAUD).text
    update = approve(mayor, draft_order(mayor, crew.room, zone=zone, streets=f"{COURT}\n{GRIMAUD}"))
    assert (update.type, update.zone, Zone.objects.get().streets) == ("Update", zone, [COURT, GRIMAUD])
    assert NUMBERS[GRIMAUD] in list_texts(update)
    assert (find(crew, "Aimé").status, find(crew, "Camping").zone) == ("left", zone)


def test_a_drawing_is_named_by_its_streets_and_only_grows(crew, mayor):
    zone = give_order(mayor, crew.room, to="polygon", polygon=SQUARE)
    assert zone.alerts.get().headline.endswith("Chemin de la Court") and tally(crew).addresses == 3
    approve(mayor, draft_order(mayor, crew.room, zone=zone, to="circle", point="45.7350, 4.9200", radius=0.1))
    assert (Zone.objects.count(), tally(crew).addresses) == (1, 4)


def test_an_order_to_stay_in_spares_the_evacuated_and_sends_no_team(crew, mayor, subscribers):
    give_order(mayor, crew.room, streets=COURT)
    zone = give_order(mayor, crew.room, kind="confined", event="gas", streets=f"{COURT}\n{TILLEULS}")
    assert set(list_texts(zone.alerts.get())) == {NUMBERS[TILLEULS]}
    assert (tally(crew).addresses, find(crew, "Aimé").instruction, find(crew, "Odile").instruction) == (3, "leave", "")
    assert "Mettez-vous à l’abri" in read_main(mayor.get(url(find(crew, "Odile")))).text


def test_an_alert_that_says_to_leave_is_an_order_and_lifting_it_is_the_return(crew, mayor):
    fields = {"event": "fire", "steps": "Évacuez maintenant.", "streets": COURT}
    alert = approve(mayor, draft_order(mayor, crew.room, view="write_alert", **fields))
    assert find(crew, "Aimé").zone == alert.zone
    lift = mayor.get(f"{reverse('crisis:write_alert', args=[crew.room.pk])}?after={alert.pk}&end")
    assert lift.url == reverse("crisis:end_order", args=[crew.room.pk, alert.zone_id])
    mayor.post(reverse("crisis:act_on_zone", args=[crew.room.pk, alert.zone_id]), {"end": 1})
    assert PublicAlert.objects.first().type == "Cancel"


def test_some_streets_return_while_the_others_stay_out(crew, mayor, subscribers):
    zone = give_order(mayor, crew.room, streets=f"{COURT}\n{GRIMAUD}")
    end = order_return(mayor, zone, [COURT])
    texts = list_texts(end)
    assert set(texts) == {NUMBERS[COURT]} and "rentrer chez vous" in texts[NUMBERS[COURT]]
    zone.refresh_from_db()
    rest = zone.alerts.first()
    assert (zone.streets, zone.ended_at, rest.streets, rest.is_silent) == ([GRIMAUD], None, [GRIMAUD], True)
    assert COURT not in rest.headline and crew.room.entries.filter(kind="decision").count() == 2  # one for each act
    assert (find(crew, "Aimé").instruction, find(crew, "Camping").instruction) == ("check", "leave")
    assert order_return(mayor, zone).follows == rest


def test_nobody_whom_another_order_holds_is_told_to_go_home(crew, mayor, subscribers):
    first = give_order(mayor, crew.room, streets=f"{COURT}\n{GRIMAUD}")
    draft = draft_return(mayor, first)
    give_order(mayor, crew.room, streets=f"{GRIMAUD}\n{TILLEULS}")
    dispatch.queue_next_chunks()
    assert set(list_texts(approve(mayor, draft))) == {NUMBERS[COURT]}


def test_an_order_outlives_its_alert_and_its_crisis(crew, mayor, subscribers):
    zone = give_order(mayor, crew.room, streets=COURT)
    choices = closure.ClosingChoices(alert_ids=frozenset(zone.alerts.values_list("pk", flat=True)))
    with clock.freeze(clock.now() + timedelta(hours=9)):
        closure.close_situation(situation=crew.room.situation, user=crew.mayor, choices=choices)
        assert Zone.objects.get().ended_at is None
        assert set(list_texts(order_return(mayor, zone))) == {NUMBERS[COURT]}
    assert Zone.objects.get().ended_at is not None


def test_the_return_keeps_four_campers_and_the_unvisited_doors(crew, mayor):
    zone = give_order(mayor, crew.room, streets=f"{COURT}\n{GRIMAUD}")
    count_campers(mayor, crew, 236)
    say(mayor, find(crew, "Aimé"), "refuses")
    say(mayor, find(crew, "Ehpad"), "left")
    say(mayor, find(crew, "5 Chemin"), "left")
    before = load_unaccounted(crew.room.situation)
    assert (before.tally.open_people, before.doors) == (6, 3)
    assert "Camping des Pins" in read_main(mayor.get(reverse("crisis:end_order", args=[crew.room.pk, zone.pk]))).text

    order_return(mayor, zone)
    say(mayor, find(crew, "Camping"), "well")
    after = load_unaccounted(crew.room.situation, limit=9)
    assert (after.tally.open_people, after.doors) == (6, 3)
    rounds.start_round(room=crew.room, user=crew.mayor, is_for_all=True)
    assert Row(find(crew, "Camping")).status == "À confirmer\xa0: 4 · En sécurité\xa0: 236"
    assert queries.search(crew.room.situation, "3 chemin de la Court").filter(kind="address").exists()
    situation = crew.room.situation
    for page in (
        reverse("crisis:handover", args=[crew.room.pk]),
        reverse("moderation:situation_close", args=[situation.territory.slug, situation.slug]),
    ):
        first = next(each for each in read_main(mayor.get(page)).all("region") if each.name != "Étapes")
        assert "Camping des Pins" in first.text and "3 portes à vérifier" in first.text


def test_those_who_stay_open_are_closed_by_news_or_by_a_reason(crew, mayor):
    zone = evacuate(crew)
    count_campers(mayor, crew, 236)
    order_return(mayor, zone)
    assert (Row(find(crew, "Aimé")).label, Row(find(crew, "Félix")).label) == ("À confirmer", "À transporter")
    count_campers(mayor, crew, 236, expected=236)
    say(mayor, find(crew, "Aimé"), "well")
    say(mayor, find(crew, "Ehpad"), "left")
    check_in(crew, "Félix Daumas")  # a name alone settles nothing
    page = reverse("crisis:unaccounted", args=[crew.room.pk])
    assert mayor.post(page, {"streets": "Chemin de la Court"}).status_code == 422
    mayor.post(page, {"streets": "Chemin de la Court", "reason": "Vu par les pompiers"})
    left = load_unaccounted(crew.room.situation, limit=9)
    assert ([row.title for row in left.rows], left.streets) == (["Félix Daumas"] * 2, [("Route de Grimaud", 1)])
    door = crew.room.situation.held_cases.get(kind="address", number=3)
    assert door.updates.values_list("user", "note").get() == (crew.mayor.pk, "Vu par les pompiers")
    rounds.start_round(room=crew.room, user=crew.mayor)
    assert (find(crew, "Aimé").status, find(crew, "Aimé").instruction) == ("to_warn", "return")


def test_a_household_that_cannot_return_is_never_told_that_it_may(crew, mayor):
    zone = evacuate(crew)
    say(mayor, find(crew, "Aimé"), "left", place="Chez sa fille")
    order_return(mayor, zone)
    for name in ("Aimé", "Félix"):
        say(mayor, find(crew, name), "displaced", note="Maison détruite par l’explosion" * (name == "Aimé"))
    case = find(crew, "Aimé")
    assert (case.is_displaced, case.status, case.place) == (True, "left", "Chez sa fille")
    assert Row(find(crew, "Félix")).label == "À transporter"  # a burnt house says nothing of its people
    assert (tally(crew).rows["displaced"], tally(crew).rows["return"]) == (2, 0)
    assert "pouvez rentrer" not in read_main(mayor.get(url(case))).text
    say(mayor, case, "habitable")
    assert (tally(crew).rows["displaced"], tally(crew).rows["return"]) == (1, 1)


def test_open_data_lists_an_evacuation_while_it_is_in_force(crew, mayor):
    zone, place = give_order(mayor, crew.room, streets=COURT), crew.room.situation.territory
    [row] = closures.iter_rows(place, Selection())
    assert (row.values["kind"], row.values["text"], closures.summarize(place).count) == ("evacuated", COURT, 1)
    order_return(mayor, zone)
    assert not list(closures.iter_rows(place, Selection()))


def test_an_order_that_one_side_of_an_outage_ended_and_the_other_widened_holds(crew, mayor):
    zone = give_order(mayor, crew.room, streets=COURT)
    wider = draft_order(mayor, crew.room, zone=zone, streets=f"{COURT}\n{GRIMAUD}")
    for name in ("Félix", "1 Chemin"):
        say(mayor, find(crew, name), "left", place="Chez sa fille")
    order_return(mayor, zone)
    say(mayor, find(crew, "Aimé"), "left")
    PublicAlert.objects.filter(pk=wider.pk).update(sent_at=clock.now(), approved_by=crew.press, proposal=None)
    restore_announced_orders(room=crew.room)
    assert (Zone.objects.get().ended_at, find(crew, "Camping").instruction) == (None, "leave")
    assert (find(crew, "Aimé").status, find(crew, "1 Chemin").status, tally(crew).evacuated) == ("left", "left", 2)
    assert Row(find(crew, "Félix")).status.endswith("(Chez sa fille)") and find(crew, "Félix").status == "to_warn"
    assert order_return(mayor, zone).follows == wider


def test_a_street_that_is_added_or_returns_reads_both_of_its_orders(crew, mayor, subscribers, client):
    addresses.load([*HOUSES, *(("1", "", name, *BRON, 45.74, 4.92) for name in ("Rue Haute", "Rue Basse"))])
    give_order(mayor, crew.room, kind="confined", event="industry", streets=f"{TILLEULS}\nrue Haute")
    zone = give_order(mayor, crew.room, streets=f"{COURT}\n{GRIMAUD}\nrue Basse\n{TILLEULS}")
    home = f"/t/{crew.room.situation.territory.slug}/"
    page = read_main(client.get(home)).text
    assert f"Et aussi : {TILLEULS}" in page and f"devez partir : {TILLEULS}" in page and "Fermez portes" in page
    assert "Quittez" in list_texts(zone.alerts.get())[NUMBERS[TILLEULS]]
    sms = list_texts(order_return(mayor, zone))[NUMBERS[TILLEULS]]
    assert sms.index("Mettez-vous") < sms.index(TILLEULS) and "Rue Haute" not in sms
    order_return(mayor, Zone.objects.get(kind="confined"))
    assert "Regardez l’heure de coupure" not in read_main(client.get(home)).text


def test_an_evacuee_s_sms_reaches_their_page_and_the_crisis_that_ordered_them_out(crew, mayor, gateway):
    evacuate(crew)
    situations.situation(crew.room.situation.territory, by=crew.mayor, name="Tempête")
    receive.record_events([Incoming("+33639980001", "Nous sommes partis chez ma soeur, tout va bien", gateway_id="1")])
    receive.dispatch_incoming()
    assert Signal.objects.get().room == crew.room
    assert "chez ma soeur" in read_main(mayor.get(url(find(crew, "Aimé")))).text


def test_a_team_reads_what_is_known_of_those_whom_it_is_sent_to(crew, mayor, client):
    evacuate(crew, TILLEULS)
    say(mayor, find(crew, "Odile"), "help", note="Son mari est resté avec le chien")
    teams.send_team(case=find(crew, "Odile"), room=crew.room, user=crew.mayor, title="Aller voir", to="Équipe A")
    task = read_main(client.get(Team.objects.get().path)).get("region", "Urgences").text
    assert "sous oxygène" in task and "resté avec le chien" in task
