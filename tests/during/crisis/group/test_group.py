"""A flood in several villages, as their group follows it."""

from datetime import timedelta
from uuid import uuid4

import pytest
from django.test import Client
from django.urls import reverse
from lxml import html

from boucle.during.cases import queries as cases_queries
from boucle.during.cases.actions import closing, links, listing, sharing
from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseKind, CaseState, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, events
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.group import actions as group_actions
from boucle.during.crisis.group import escalated, queries
from boucle.during.crisis.models import Signal, SituationReport
from boucle.during.crisis.open_items import queries as open_items
from boucle.during.crisis.open_items.actions import escalation
from boucle.during.crisis.people.actions import new_cases, rounds
from boucle.during.crisis.reports import communes, comparison, figures
from boucle.during.crisis.reports.actions import drafts, signatures
from boucle.during.crisis.reports.exports import pdf
from boucle.during.crisis.signals.actions import ingest
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.core import clock
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.enums import GroupAccess
from tests import roles, scenes
from tests.during.crisis.people import town
from tests.factories import accounts, addresses, groups, mutual_aid, situations
from tests.factories.orders import approve, draft_order, give_order, order_return


@scenes.scene
def hosting():
    made = groups.hosting()
    for each in (made.bron, made.limonest, made.group):
        actions.get_or_create_room(situations.situation(each.place, by=each.lead, name="Inondation"))
    return made


def crisis(of):
    return of.place.situations.get()


def visit(of):
    client = Client()
    client.force_login(of.lead)
    return client


def grant(of, access):
    territories_actions.set_group_access(commune=of.place, access=access)


def record(of, name, status, size=1, *, address="", phone=""):
    draft = new_cases.CaseDraft(kind=CaseKind.HOUSEHOLD, name=name, size=size, address=address, phone=phone)
    report = Report(source=StatusSource.STAFF, status=status, user=of.lead)
    return new_cases.add_case(situation=crisis(of), draft=draft, report=report, form_key=uuid4())


def record_casualties(hosting):
    for name, status in (("Aimé Feraud", "deceased"), ("Odile Roux", "hospital"), ("Paul Blanc", "missing")):
        record(hosting.bron, name, status)
    record(hosting.limonest, "Diallo", "missing", 3)


def raise_alarm(of):
    text = "Au secours, ma voisine est coincée, l'eau monte"
    [message] = ingest.ingest_messages(room=crisis(of).room, drafts=[ingest.MessageDraft(text, Origin.RESIDENT)])
    return Signal.objects.get(pk=message.signal_id)


def sign(of, **fields):
    report = drafts.get_or_create_draft(room=crisis(of).room, user=of.lead)
    SituationReport.objects.filter(pk=report.pk).update(sentences={"changed": {"text": "La crue monte."}}, **fields)
    return signatures.sign_report(report=report, user=of.lead, version=report.version, override_reason="Seul")


def test_the_groups_report_has_a_row_per_commune_and_their_total(hosting):
    record_casualties(hosting)
    crisis(hosting.group).communes.set([hosting.bron.place, hosting.collonges.place])
    sign(hosting.bron, evacuated=40)
    report = sign(hosting.group)
    values = {each.name: each.value for each in figures.load_figures(report)}
    assert [values[f"people.{name}"] for name in ("deceased", "hospital", "missing", "evacuated")] == [1, 1, 4, 40]
    states, official = communes.build_tables(comparison.compare_figures(report, None))
    assert [row[:4] for row in official.rows] == [
        ["Limonest", "0", "0", "3"],
        ["Bron", "1", "1", "1"],
        ["Collonges-au-Mont-d'Or\u00a0: sans nouvelles", "—", "—", "—"],
        ["Toutes les communes", "1", "1", "4"],
    ]
    assert states.head == ["Commune", *CaseState.labels]
    assert "Bilan humain, par commune" in [part.title for part in pdf.build_document(report).parts]
    page = visit(hosting.group).get(reverse("crisis:report", args=[report.room_id, report.uid])).text
    assert "Personnes, par commune" in page and "Feraud" not in page


def test_the_dead_of_a_village_still_count_once_it_has_closed_its_crisis_and_left(hosting):
    grant(hosting.bron, GroupAccess.ACT)
    dead = record(hosting.bron, "Aimé Feraud", "deceased")
    record(hosting.bron, "Odile Roux", "deceased")
    sharing.share(situation=crisis(hosting.group), case_ids=[dead.pk])
    situations_actions.close(situation=crisis(hosting.bron), by=hosting.bron.lead, report={})
    closing.leave_crisis(crisis(hosting.bron))
    grant(hosting.bron, GroupAccess.NONE)
    assert Case.objects.count() == 3, "the closed crisis keeps a copy of the shared case"
    assert queries.load_event(crisis(hosting.group)).total.deceased == 2


def test_a_village_settles_whether_the_groups_caller_is_somebody_it_knows(hosting):
    known = record(hosting.bron, "Paul Blanc", "missing", phone="0639980004")
    told = record(hosting.group, "Paul Blanc", "missing", address="2 rue des Tilleuls, Bron")
    event = queries.load_event(crisis(hosting.group))
    assert (event.total.missing, event.doubts) == (2, 1)
    assert (
        "39 98 00 04"
        not in visit(hosting.group).get(reverse("crisis:party", args=[crisis(hosting.group).pk, told.pk])).text
    )
    assert set(cases_queries.select_known(crisis(hosting.bron))) == {known, told}
    links.link(case=known, other=told)
    event = queries.load_event(crisis(hosting.group))
    assert (event.total.missing, event.doubts) == (1, 0)


def test_the_groups_overview_and_map_show_its_communes_shelters_and_head_counts(hosting):
    place = hosting.limonest.place
    point = {"lat": place.lat, "lon": place.lon}
    crisis(hosting.limonest).room.shelters.create(
        territory=place, name="Salle", opened_at=clock.now(), occupancy=38, **point
    )
    event = queries.load_event(crisis(hosting.group))
    assert [(row.evacuated, row.sheltered) for row in (*event.communes, event.total)] == [
        (None, None),
        (38, 38),
        (38, 38),
    ]
    page = visit(hosting.group).get(reverse("crisis:board", args=[crisis(hosting.group).pk])).text
    assert "spot-shelter" in page and "autres crises" not in page


def test_the_group_counts_the_emergencies_that_each_room_counts(hosting):
    raise_alarm(hosting.bron)
    record(hosting.bron, "Paul Blanc", "help")
    mutual_aid.need(hosting.collonges.place, "Au secours, je suis coincé à l'étage, l'eau monte")
    own = open_items.count_emergencies(open_items.list_open_items(situation=crisis(hosting.bron))).own
    event = queries.load_event(crisis(hosting.group))
    assert [row.emergencies for row in (*event.communes, event.total)] == [own, 1, 0, 3]


def test_a_village_that_has_left_is_not_led_to_the_groups_crisis(hosting):
    url = reverse("crisis:group_board", args=[crisis(hosting.group).pk])
    assert url in visit(hosting.collonges).get(reverse("moderation:queue")).text
    grant(hosting.collonges, GroupAccess.NONE)
    assert url not in visit(hosting.collonges).get(reverse("moderation:queue")).text


def test_an_exercise_counts_in_no_real_total(hosting):
    exercise = situations.exercise(hosting.collonges.place, by=hosting.collonges.lead)
    actions.get_or_create_room(exercise)
    record(hosting.collonges, "Figurant", "deceased")
    event = queries.load_event(crisis(hosting.group))
    assert event.total.deceased is None
    assert hosting.collonges.place in event.silent


@pytest.mark.parametrize(("access", "links_to_room"), [(GroupAccess.FIGURES, False), (GroupAccess.NAMES, True)])
def test_the_board_leads_only_to_the_rooms_that_its_reader_may_enter(hosting, access, links_to_room):
    record_casualties(hosting)
    grant(hosting.bron, access)
    page = visit(hosting.group).get(reverse("crisis:group_board", args=[crisis(hosting.group).pk]))
    assert "Limonest" in roles.read_main(page).text
    assert (f'href="/room/{crisis(hosting.bron).pk}/"' in page.text) == links_to_room


def test_a_villages_staff_follow_the_groups_crisis_without_entering_its_room(hosting):
    number, secretary = crisis(hosting.group).pk, visit(hosting.collonges)
    page = secretary.get(reverse("crisis:board", args=[number]), follow=True)
    assert (page.status_code, page.redirect_chain[-1][0]) == (200, reverse("crisis:group_board", args=[number]))
    assert secretary.get(reverse("crisis:log", args=[number])).status_code == 403
    secretary.force_login(accounts.stranger())
    assert secretary.get(reverse("crisis:group_board", args=[number])).status_code == 403


def test_an_emergency_that_nobody_takes_reaches_the_group_which_can_take_it(hosting):
    signal, duty, url = raise_alarm(hosting.bron), visit(hosting.group), reverse("crisis:escalated")
    escalation.escalate_items()
    assert "coincée" not in duty.get(url).text, "the village is rung first"
    with clock.freeze(clock.now() + timedelta(minutes=11)):
        escalation.escalate_items()
        assert OutgoingEmail.objects.get(user=hosting.group.lead).context["items"][0]["path"] == url
        assert url in duty.get(reverse("moderation:queue")).text
        assert "coincée" in duty.get(url).text
        assert "coincée" not in visit(hosting.limonest).get(url).text
        assert crisis(hosting.bron).room.entries.filter(text__contains="lu par l’intercommunalité").count() == 1
        news = [each.news_at for each in queries.load_event(crisis(hosting.group)).communes]
        assert clock.now() not in news, "the group's reading is no sign of life from the village"
        taken = duty.post(url, {"item": f"signal:{signal.pk}", "crisis": crisis(hosting.group).pk}, follow=True)
        assert escalated.list_escalated(hosting.group.lead) == []
    assert (taken.status_code, Signal.objects.get().room_id) == (200, crisis(hosting.group).pk)


def test_a_member_who_was_not_rung_costs_the_overview_no_query_of_rights(hosting, django_assert_num_queries):
    raise_alarm(hosting.bron)
    escalation.escalate_items()
    with django_assert_num_queries(1) as captured:
        assert escalated.list_escalated(hosting.group.lead) == []
    assert "accounts_scope" not in captured[0]["sql"]


def test_the_board_has_a_column_for_each_state(hosting):
    page = visit(hosting.group).get(reverse("crisis:group_board", args=[crisis(hosting.group).pk]))
    heads = html.fromstring(page.text).xpath("//thead//th/text()")
    assert heads == ["Commune", *CaseState.labels, "Évacués", "Hébergés"]


def test_the_group_cannot_take_what_was_not_escalated_to_it(hosting):
    data = {"item": f"signal:{raise_alarm(hosting.bron).pk}", "crisis": crisis(hosting.group).pk}
    assert visit(hosting.group).post(reverse("crisis:escalated"), data).status_code in (409, 422)
    assert Signal.objects.get().room_id == crisis(hosting.bron).pk


def test_a_village_without_a_room_hears_once_that_the_group_got_its_emergency(hosting):
    for place in (hosting.collonges.place, hosting.collonges.place, hosting.bron.place):
        events.others_concerned.send(Signal, item=raise_alarm(hosting.group), place=place)
    assert [each.user for each in OutgoingEmail.objects.filter(dedupe__startswith="held:")] == [hosting.collonges.lead]


def test_the_group_gives_orders_only_where_it_acts(hosting):
    addresses.load(town.HOUSES)
    duty, room = visit(hosting.group), crisis(hosting.group).room
    refused = draft_order(duty, room, streets="chemin de la Court")
    assert "seule la mairie alerte" in refused.text
    assert not room.alerts.exists()
    grant(hosting.bron, GroupAccess.ACT)
    alert = approve(duty, draft_order(duty, room, streets="chemin de la Court"))
    assert hosting.bron.place in alert.communes.all()
    assert hosting.limonest.place not in alert.communes.all()


def test_an_order_given_before_the_rights_changed_can_still_be_lifted(hosting):
    addresses.load(town.HOUSES)
    grant(hosting.bron, GroupAccess.ACT)
    zone = give_order(visit(hosting.group), crisis(hosting.group).room, streets="chemin de la Court")
    grant(hosting.bron, GroupAccess.FIGURES)
    assert hosting.bron.place in order_return(visit(hosting.group), zone).communes.all()


def test_a_village_that_lowers_the_groups_rights_takes_its_people_off_the_groups_list(hosting):
    grant(hosting.bron, GroupAccess.ACT)
    register_actions.import_people(territory=hosting.bron.place, user=hosting.bron.lead, people=town.PEOPLE[:1])
    for each in (hosting.bron, hosting.group):
        rounds.start_round(room=crisis(each).room, user=each.lead)
    assert cases_queries.select_cases(crisis(hosting.group)).count() == 1
    url = reverse("site:group_access", args=[hosting.bron.place.slug])
    assert visit(hosting.group).post(url, {"access": GroupAccess.ACT}).status_code == 403
    visit(hosting.bron).post(url, {"access": GroupAccess.FIGURES})
    assert not cases_queries.select_findable(crisis(hosting.group)).exists()
    assert queries.load_event(crisis(hosting.group)).total.tally.open_people == 1


def test_a_village_still_counts_the_resident_whom_its_group_takes_on(hosting):
    case, group = record(hosting.bron, "Paul Blanc", "help"), crisis(hosting.group)
    group_actions.take_over(item=case, situation=group, user=hosting.group.lead)
    assert Case.objects.get().situation == group
    assert [cases_queries.select_cases(each).count() for each in (crisis(hosting.bron), group)] == [1, 1]
    assert queries.load_event(group).total.tally.open_people == 1


def test_a_site_that_the_group_and_its_commune_both_record_is_listed_once(hosting):
    for each in (hosting.group, hosting.bron):
        site = Case(origin="site", key="site:camping", kind=CaseKind.SITE, size=40, territory=each.place)
        listing.add_cases(situation=crisis(hosting.group), drafts=[site])
    assert Case.objects.count() == 1
