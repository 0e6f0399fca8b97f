"""Municipal orders, and the handover's briefing."""

from datetime import timedelta

import pytest
from django.utils import timezone

from boucle.before.town.enums import Content, Ownership
from boucle.during.crisis.enums import DecreeKind, EntryKind
from boucle.during.crisis.log import queries as log_queries
from boucle.during.crisis.log.actions import entries
from boucle.during.crisis.models import Decree
from boucle.during.crisis.orders.decrees import queries, wording
from boucle.during.crisis.reports import citations
from boucle.foundation.core import clock
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.during.crisis.alerts.alert_areas_helpers import EVACUATION, STREETS, publish
from tests.during.crisis.orders.orders_helpers import read_pdf
from tests.during.crisis.shelters.shelters_helpers import add_entry, another_room, arrive, open_typed
from tests.factories import contributions, plans, rooms, situations
from tests.factories.lesson_pages import client_for
from tests.html_forms import read_form, submit
from tests.roles import read_main

pytestmark = pytest.mark.essential


@scenes.scene
def crew() -> rooms.Crew:
    contributions.theme("hebergement")
    return rooms.crew()


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)


def review(client, room, query, **fields):
    """Fill in the first step, and return the second."""
    page = client.get(f"/room/{room.pk}/orders/new/?{query}")
    return submit(client, page, signatory="A. Roux, maire", **fields)


def sign(client, page, **options):
    return submit(client, page, page.request["PATH_INFO"], **options)


def issue(client, room, query="kind=road", **fields):
    assert sign(client, review(client, room, query, **fields)).status_code == 302
    return room.orders.first()


def test_an_evacuation_order_is_prefilled_issued_once_logged_and_printed(crew, mayor):
    law = "Vu le plan de prévention des risques du 3 mai 2019 ;"
    text = f"{law}\n\nVu ……… ;"
    plans.section(plans.plan(crew.room.situation.territory), title="Modèle d’arrêté d’évacuation", text=text)
    open_typed(mayor, crew.room)
    publish(crew, **EVACUATION)
    draft = review(mayor, crew.room, "kind=evacuation")
    [text] = read_form(draft, "text")["text"]
    assert not Decree.objects.exists() and "…" not in text
    for _retry in range(2):
        page = sign(mayor, draft, text=text + "\nArticle 6. #panic() *fin*", follow=True)
    order = Decree.objects.get()
    [printed] = read_pdf(
        mayor.get(read_main(page).get("link", "PDF")["href"].replace("?", f"{page.request['PATH_INFO']}?"))
    )
    assert all(each in printed for each in (order.reference, STREETS, "Gymnase", law, "A. Roux", "#panic() *fin*"))
    assert STREETS in citations.get_quotable_text(crew.room.entries.get(uid=order.uid, kind=EntryKind.DECISION))
    assert queries.build_initial(crew.room, DecreeKind.EVACUATION)["subject"] == ""


def test_an_english_site_writes_and_prints_its_orders_in_english_with_the_plans_laws(crew, mayor, settings):
    settings.LANGUAGE_CODE = "en"
    law = "Having regard to the risk prevention plan of 3 May 2019;"
    plans.section(plans.plan(crew.room.situation.territory), title="Model evacuation order", text=law)
    order = issue(mayor, crew.room, "kind=evacuation", subject="Rue Haute")
    assert order.text.splitlines()[:2] == [f"The mayor of {order.commune},", law]
    url = f"/room/{crew.room.pk}/orders/{order.pk}/"
    [printed] = read_pdf(mayor.get(f"{url}?pdf"))
    assert all(each in printed for each in (f"Order no. {order.reference}", "until further notice", "Made on"))
    assert "<strong>Orders:</strong>" in mayor.get(url).text


def test_a_requisition_starts_from_the_plan_needs_an_end_and_keeps_its_holder_out_of_the_log(crew, mayor):
    fields = {
        "name": "Tracteur",
        "quantity": 2,
        "holder": "Jean Vial",
        "ownership": Ownership.PRIVATE,
        "is_open": False,
    }
    add_entry(crew, Content.MEANS, **fields)
    link = read_main(mayor.get(f"/room/{crew.room.pk}/orders/")).get("link", "Tracteur")["href"]
    assert "ends_at" in mayor.post(link, {"ends_at": ""}).context["form"].errors
    assert "ends_at" in mayor.post(link, {"ends_at": "2020-01-01T10:00"}).context["form"].errors
    end = timezone.localtime(clock.now() + timedelta(days=1))
    order = issue(mayor, crew.room, link.partition("?")[2], ends_at=f"{end:%Y-%m-%dT%H:%M}")
    assert "Tracteur (2)" in order.text and "Jean Vial" in order.text
    assert not crew.room.entries.filter(text__contains="Vial").exists()
    with clock.freeze(end + timedelta(hours=2)):
        assert not queries.select_in_force(crew.room)


def test_an_order_is_lifted_once_by_another_which_settles_its_decision(crew, mayor):
    order = issue(mayor, crew.room, subject="quai Bas", reference="A-12")
    assert sign(mayor, review(mayor, crew.room, "kind=road", subject="pont", reference="A-12")).status_code == 422
    late = review(mayor, crew.room, f"lifts={order.pk}", reason="Décrue")
    lifting = issue(mayor, crew.room, f"lifts={order.pk}", reason="Décrue")
    assert (lifting.number, lifting.subject) == (2, "quai Bas") and "A-12" in lifting.title
    assert sign(mayor, late).status_code == 422 and not queries.select_in_force(crew.room)
    assert [each.uid for each in log_queries.select_open_entries(crew.room)] == [lifting.uid]
    assert "Levé par" in mayor.get(f"/room/{crew.room.pk}/orders/{order.pk}/").text


def test_orders_are_read_in_their_room_and_issued_by_those_who_decide(crew, mayor):
    order, base = issue(mayor, crew.room, subject="quai Bas"), f"/room/{crew.room.pk}/orders/"
    reader, other = client_for(crew.phone), f"/room/{another_room(crew).pk}/orders/"
    assert read_main(reader.get(base)).get("link", "quai Bas") and reader.get(f"{base}new/").status_code == 403
    assert client_for(crew.outsider).get(f"{base}{order.pk}/?pdf").status_code == 403
    for url in (
        f"{other}{order.pk}/",
        f"{other}new/?lifts={order.pk}",
        f"{base}new/?kind=return",
        f"{base}new/?lifts=x",
    ):
        assert mayor.get(url).status_code == 404


def test_the_order_of_an_exercise_says_so(crew, mayor):
    room = another_room(crew, situations.exercise)
    order = issue(mayor, room, subject="quai Bas")
    assert "EXERCICE" in read_pdf(mayor.get(f"/room/{room.pk}/orders/{order.pk}/?pdf"))[0]


@pytest.mark.parametrize("kind", DecreeKind.values)
def test_a_belgian_order_names_the_belgian_authorities(crew, kind):
    territory = Territory(pk=crew.room.situation.territory_id, country="BE")
    text = wording.build_text(territory, kind, {"commune": "Olne", "subject": "N61", "reason": "Crue"}, None)
    assert text.startswith("Le bourgmestre d’Olne,") and "préfet" not in text and "{" not in text


def test_the_briefing_gives_what_is_in_force_and_the_people(crew, mayor):
    arrive(mayor, open_typed(mayor, crew.room))
    publish(crew, **EVACUATION)
    issue(mayor, crew.room, subject="quai Bas")
    url = f"/room/{crew.room.pk}/handover/"
    page = read_main(mayor.get(url))
    assert "En sécurité 3" in page.text
    for text in (page.get("region", "Briefing").text, read_pdf(mayor.get(f"{url}?pdf"))[0]):
        assert all(each in text for each in (STREETS, "Prenez vos papiers", "quai Bas", "Gymnase"))


def test_a_crowded_handover_prints_on_two_pages_and_counts_what_it_leaves_out(crew, mayor):
    for number in range(70):
        draft = entries.EntryDraft(f"Rappeler {number} " + "avant la nuit " * 40, kind=EntryKind.PROMISE)
        entries.create_entry(room=crew.room, draft=draft)
    pages = read_pdf(mayor.get(f"/room/{crew.room.pk}/handover/?pdf"))
    assert len(pages) == 2 and f"site : {70 - ' '.join(pages).count('Rappeler')}" in pages[1]
