"""Plan list, plan and section pages: what the public sees, and what only the crisis staff sees."""

import json
import re

import pytest
from django.test import Client
from pytest_django import DjangoAssertNumQueries

from boucle.before.plans.models import Plan, Section
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, plan_pages, plans, search
from tests.factories import consultations as consultations_factories
from tests.roles import read_main

pytestmark = pytest.mark.django_db
SECRET = "tablette-trois"


def open_place() -> Territory:
    place = contributions.commune()
    Territory.objects.filter(pk=place.pk).update(is_open=True)
    return Territory.objects.get(pk=place.pk)


def section_url(section: Section, part: str = "") -> str:
    return f"/s/{section.contribution.reference}/{part}"


def page_text(html: str) -> str:
    """Return the page's text without tags."""
    return " ".join(re.sub(r"<[^>]+>", " ", html).split())


def test_a_territory_without_a_plan_shows_an_empty_state(client: Client) -> None:
    place = open_place()
    html = plan_pages.page(client, f"/t/{place.slug}/plans/")
    assert "Aucun plan n’est encore public ici" in html
    assert plan_pages.page(client, "/t/nulle-part/plans/", 404)


def test_a_basin_lists_the_public_plans_of_its_communes(client: Client) -> None:
    place = open_place()
    basin = territories_actions.open_territory(territory=Territory.objects.get(code=contributions.EPCI.code))
    public, private = plans.plan(place), plans.plan(place, is_open=False)
    page = read_main(client.get(f"/t/{basin.slug}/plans/"))
    assert "Aucun plan" not in page.text
    assert [link["href"] for link in page.get("region", "Plans des communes").all("link")] == [f"/plans/{public.slug}/"]
    assert private.name not in page.text


@scenes.scene
def plan() -> Plan:
    return plans.plan(open_place())


def test_a_plan_links_to_the_first_section_about_each_hazard(client: Client, plan: Plan) -> None:
    first, _second = (plans.section(plan, hazard="flood") for _ in range(2))
    hazards = read_main(client.get(f"/plans/{plan.slug}/")).get("region", "Ce qui est prévu en cas de")
    assert [(link.name, link["href"]) for link in hazards.all("link")] == [("Inondation", section_url(first))]


def test_the_list_shows_only_public_and_shared_plans() -> None:
    place, neighbour = open_place(), contributions.commune("Oullins")
    mine = plans.plan(place)
    shared = plans.plan(neighbour, shared_with=[place])
    closed = plans.plan(place, user=plans.manager(mine), is_open=False)
    elsewhere = plans.plan(neighbour)
    html = plan_pages.page(plan_pages.client_for(), f"/t/{place.slug}/plans/")
    assert [each.name in html for each in (mine, shared, closed, elsewhere)] == [True, True, False, False]
    staff = plan_pages.page(plan_pages.client_for(plans.manager(mine)), f"/t/{place.slug}/plans/")
    assert closed.name in staff
    assert closed.name not in plan_pages.page(plan_pages.client_for(accounts.stranger()), f"/t/{place.slug}/plans/")


def test_list_query_count_does_not_grow_with_plans(django_assert_num_queries: DjangoAssertNumQueries) -> None:
    place = open_place()
    first = plans.plan(place)
    plans.section(first)
    client = plan_pages.client_for()
    client.get(f"/t/{place.slug}/plans/")
    with django_assert_num_queries(6):
        client.get(f"/t/{place.slug}/plans/")
    for _ in range(4):
        plans.section(plans.plan(place, user=plans.manager(first)))
    client.get(f"/t/{place.slug}/plans/")  # the layout queries alerts once after each publication
    with django_assert_num_queries(6):
        client.get(f"/t/{place.slug}/plans/")


def test_the_plan_summarises_its_figures_in_a_sentence(plan: Plan) -> None:
    now = clock.now()
    with clock.freeze(now - plan_pages.days(400)):
        late = plans.section(plan, title="Fiche inondation")
    with clock.freeze(now - plan_pages.days(350)):
        plans.section(plan, title="Ordre d’appel")
    plans.section(plan, title="Circulation")
    plans.draft(plan, title="Foyers sous appareil")
    water = plans.section(plan, title="Eau potable", parent=late)
    html = plan_pages.page(plan_pages.client_for(), f"/plans/{plan.slug}/")
    assert "4 sections. Toutes sont validées." in html
    sections_actions.revise_section(section=water, user=plans.manager(plan), content={"text": plan_pages.OTHER_TEXT})
    staff = plan_pages.page(plan_pages.client_for(plan_pages.staff(plan)), f"/plans/{plan.slug}/")
    assert "5 sections. 4 au texte validé, 1 brouillon." in staff
    assert "La section 1.1 a changé le" in staff


def test_drafts_are_numbered_so_that_numbers_are_the_same_for_everybody(plan: Plan) -> None:
    plans.section(plan, title="Alerter")
    draft = plans.draft(plan, title="Risques secrets")
    below = plans.section(plan, title="Fiche délestage", parent=draft)
    html = plan_pages.page(plan_pages.client_for(), f"/plans/{plan.slug}/")
    assert re.findall(r"<span>([\d.]+ [^<]+)</span>", html) == ["1 Alerter", "2.1 Fiche délestage"]
    staff = plan_pages.page(plan_pages.client_for(plan_pages.staff(plan)), f"/plans/{plan.slug}/")
    assert "2 Risques secrets" in staff
    assert plan_pages.page(plan_pages.client_for(), section_url(below)).count("2.1 Fiche délestage") >= 2


def test_the_section_page_shows_text_marks_tags_measures_and_neighbours(plan: Plan) -> None:
    first = plans.section(plan, title="Alerter")
    section = plans.section(
        plan,
        title="Eau potable",
        text=plan_pages.TEXT,
        hazard="shedding",
        phase="during",
        discipline="d4",
        holder="Service des travaux",
        evidence="Visite du 3 septembre",
    )
    measure = sections_actions.add_measure(
        section=section, user=plans.manager(plan), title="Amener le groupe", role="Équipe travaux", moment="16 h"
    )
    retired = sections_actions.add_measure(
        section=section, user=plans.manager(plan), title="Vieille mesure", role="Personne"
    )
    sections_actions.retire_measure(measure=retired, user=plans.manager(plan))
    html = page_text(plan_pages.page(plan_pages.client_for(), section_url(section)))
    for words in (
        "2 Eau potable",
        "Texte validé, révision 1",
        "Délestage, coupure de courant Pendant la crise discipline 4, logistique",
        "Responsable : Service des travaux",
        "Elle s’appuie sur : Visite du 3 septembre",
        measure.title,
        "1 Alerter",
    ):
        assert words in html, words
    assert retired.title not in html
    assert read_main(plan_pages.client_for().get(section_url(first))).get("link", "2 Eau potable")["rel"] == "next"


def test_changes_are_described_and_highlighted(plan: Plan) -> None:
    section = plans.section(plan, text=plan_pages.TEXT)
    sections_actions.revise_section(
        section=section,
        user=plans.manager(plan),
        content={"text": plan_pages.OTHER_TEXT},
        note="L’exercice du 12 novembre l’a montré.",
    )
    html = plan_pages.page(plan_pages.client_for(), section_url(section))
    assert "L’exercice du 12 novembre l’a montré." in html
    assert '<del><span class="visually-hidden">retiré : </span>une heure.' in html
    assert '<ins><span class="visually-hidden">ajouté : </span>70 minutes.' in html


def test_any_two_public_versions_are_compared_and_no_other(plan: Plan) -> None:
    user = plans.manager(plan)
    section = plans.section(plan, text="Première version.")
    section = sections_actions.revise_section(section=section, user=user, content={"text": "Deuxième version."})
    keeper = plan_pages.section_owner(section)
    section = sections_actions.revise_section(section=section, user=keeper, content={"text": f"Refusée {SECRET}."})
    by = rules.Principal(user=user)
    lifecycle_actions.reject(contribution=section.contribution, by=by, reason="unverifiable")
    section = sections_actions.revise_section(section=section, user=user, content={"text": "Quatrième version."})
    html = plan_pages.page(plan_pages.client_for(), section_url(section, "versions/?from=1&to=4"))
    assert "Révision 1 à côté de la révision 4" in html
    assert re.findall(r"<strong>Révision (\d)</strong>", html) == ["4", "2", "1"]
    assert SECRET not in html
    forged = plan_pages.page(plan_pages.client_for(), section_url(section, "versions/?from=3&to=abc"))
    assert "Révision 2 à côté de la révision 4" in forged
    assert SECRET not in forged


def test_only_staff_see_drafts_pending_versions_and_staff_texts() -> None:
    place = open_place()
    plan = plans.plan(place)
    user = plans.manager(plan)
    section = plans.section(plan, title="Eau potable", text="Le réservoir tient une heure.")
    sections_actions.save_staff_text(section=section, user=user, text=f"Clé : {SECRET}")
    keeper = plan_pages.section_owner(section)
    sections_actions.revise_section(
        section=section, user=keeper, content={"text": f"En attente : {SECRET}"}, note=SECRET
    )
    draft = plans.draft(plan, title=f"Brouillon {SECRET}", text=SECRET)
    search.work()
    reference, hidden = section.contribution.reference, draft.contribution.reference
    outsiders = [plan_pages.client_for(), plan_pages.client_for(accounts.stranger())]
    for client in outsiders:
        for path in (
            f"/t/{place.slug}/plans/",
            f"/plans/{plan.slug}/",
            f"/plans/{plan.slug}/ways/",
            f"/s/{reference}/",
            f"/s/{reference}/versions/",
            f"/s/{reference}/annotate/",
            f"/s/{reference}/propose/",
            f"/t/{place.slug}/list/",
            f"/t/{place.slug}/list/?q=tablette",
            f"/t/{place.slug}/list/?format=json",
            f"/t/{place.slug}/list/?format=csv",
            f"/t/{place.slug}/feed.atom",
            f"/api/v1/fiches?territory={place.slug}&kind=section",
            f"/api/v1/fiches?territory={place.slug}&kind=section&format=csv",
            f"/api/v1/fiches?territory={place.slug}&kind=section&format=atom",
            f"/api/v1/fiches/{reference}",
        ):
            answer = client.get(path)
            body = answer.getvalue()
            assert answer.status_code == 200, path
            assert SECRET not in body.decode(), path
        for path in (f"/s/{hidden}/", f"/s/{hidden}/versions/", f"/s/{hidden}/annotate/", f"/api/v1/fiches/{hidden}"):
            assert client.get(path).status_code == 404, path
    staff = plan_pages.client_for(plan_pages.staff(plan))
    assert f"Clé : {SECRET}" in plan_pages.page(staff, f"/s/{reference}/")
    assert f"Brouillon {SECRET}" in plan_pages.page(staff, f"/s/{hidden}/")


def test_the_api_lists_published_sections_with_their_own_columns() -> None:
    place = open_place()
    section = plans.section(plans.plan(place), hazard="flood", holder="Service des travaux")
    plans.draft(section.plan)
    search.work()
    rows = json.loads(plan_pages.page(plan_pages.client_for(), f"/api/v1/fiches?territory={place.slug}&kind=section"))
    found = [(row["reference"], row["plan"], row["hazard"], row["holder"]) for row in rows["items"]]
    assert found == [(section.contribution.reference, section.plan.slug, "flood", "Service des travaux")]


def test_a_plan_in_preparation_does_not_show_that_it_exists() -> None:
    plan = plans.plan(open_place(), is_open=False)
    draft = plans.draft(plan)
    for client in (plan_pages.client_for(), plan_pages.client_for(accounts.stranger())):
        assert client.get(f"/plans/{plan.slug}/").status_code == 404
        assert client.get(f"/plans/{plan.slug}/ways/").status_code == 404
        assert client.get(section_url(draft)).status_code == 404
    assert "Non public" in plan_pages.page(plan_pages.client_for(plan_pages.staff(plan)), f"/plans/{plan.slug}/")


def test_an_archived_section_shows_only_a_notice(plan: Plan) -> None:
    section = plans.section(plan, title="Vieille citerne", text=SECRET)
    sections_actions.archive_section(section=section, user=plans.manager(plan))
    html = plan_pages.page(plan_pages.client_for(), section_url(section), 410)
    assert "Cette section n’est plus dans le plan" in html
    assert SECRET not in html + plan_pages.page(plan_pages.client_for(), section_url(section, "versions/"), 410)
    assert SECRET in plan_pages.page(plan_pages.client_for(plans.manager(plan)), section_url(section))


def test_anonymous_readers_get_the_cached_page_and_staff_their_own() -> None:
    section = plans.section(plans.plan(open_place()))
    anybody = plan_pages.client_for().get(section_url(section))
    assert anybody["Cache-Control"] == "public, max-age=0, must-revalidate"
    staff = plan_pages.client_for(plan_pages.staff(section.plan)).get(section_url(section))
    assert "no-store" in staff["Cache-Control"]


def test_section_page_query_count_does_not_grow_with_the_plan(
    django_assert_num_queries: DjangoAssertNumQueries, plan: Plan
) -> None:
    section = plans.section(plan)
    plan_pages.note(section)
    client = plan_pages.client_for()
    client.get(section_url(section))
    with django_assert_num_queries(16):  # one query for related content
        client.get(section_url(section))
    for _ in range(5):
        plans.section(plan, parent=section)
        plan_pages.note(section)
    client.get(section_url(section))  # the layout queries alerts once after each publication
    with django_assert_num_queries(16):
        client.get(section_url(section))


def test_a_published_consultation_is_displayed_beside_its_section() -> None:
    place = open_place()
    section = plans.section(plans.plan(place))
    running = consultations_factories.consultation(territory=place)
    by = rules.Principal(user=plans.manager(section.plan))
    lifecycle_actions.create_link(
        source=running.contribution, target=section.contribution, type=LinkType.CHANGES, by=by
    )
    assert running.contribution.title not in plan_pages.page(plan_pages.client_for(), section_url(section))
    lifecycle_actions.publish(contribution=running.contribution, by=by)
    html = plan_pages.page(plan_pages.client_for(), section_url(section))
    assert read_main(html).get("link", running.contribution.title)["href"] == f"/c/{running.contribution.reference}/"
    ask = f"/consultations/new/?about={section.contribution.reference}"
    assert ask not in html
    assert ask in plan_pages.page(plan_pages.client_for(plans.manager(section.plan)), section_url(section))


@pytest.mark.parametrize("path", ["/plans/rien/", "/s/RIEN123/", "/s/%00/", "/n/RIEN123/", "/s/RIEN123/versions/"])
def test_what_does_not_exist_is_not_found(client: Client, path: str) -> None:
    assert client.get(path).status_code == 404


def test_a_note_is_no_section_and_a_section_no_note() -> None:
    section = plans.section(plans.plan(open_place()))
    note = plan_pages.note(section)
    client = plan_pages.client_for()
    assert client.get(f"/s/{note.contribution.reference}/").status_code == 404
    assert client.get(f"/n/{section.contribution.reference}/").status_code == 404
