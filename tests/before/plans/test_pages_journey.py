"""Plans in a real browser, with scripts and without: a resident annotates and follows, a coordinator revises."""

import re

import pytest
from playwright.sync_api import Page, expect

from boucle.before.plans.approaches import actions as approaches_actions
from boucle.before.plans.enums import NoteResolution
from boucle.before.plans.models import Note, Plan, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, plan_pages, plans
from tests.site import axe
from tests.site.form_delay import backdate_form

pytestmark = pytest.mark.django_db(transaction=True)


@scenes.scene
def section() -> Section:
    place = contributions.commune()
    Territory.objects.filter(pk=place.pk).update(is_open=True)
    plan = plans.plan(Territory.objects.get(pk=place.pk))
    plans.section(plan, title="Alerter")
    row = plans.section(plan, title="Eau potable", text=plan_pages.TEXT, hazard="shedding", holder="Travaux")
    sections_actions.add_measure(section=row, user=plans.manager(plan), title="Amener le groupe", role="Équipe travaux")
    return row


def annotate_and_follow(page: Page, section: Section) -> None:
    page.goto(f"/t/{section.plan.territory.slug}/plans/")
    page.get_by_role("link", name=section.plan.name).click()
    page.get_by_role("region", name="Sections du plan").get_by_role("link", name=re.compile("2 Eau potable")).click()
    page.get_by_role("link", name="Annoter cette section").click()
    page.get_by_label("Votre remarque").fill("Au 14, l’eau manque la première.")
    page.get_by_label("Passage concerné").fill("Le réservoir tient une heure.")
    page.get_by_label("équipe de terrain").check()
    page.get_by_label("J’accepte que ma note soit publiée").check()
    backdate_form(page)
    page.get_by_role("button", name="Envoyer ma note").click()
    expect(page.get_by_role("heading", level=1)).to_have_text("Merci, nous avons bien reçu votre note")
    page.get_by_role("link", name="Suivre ma note").click()
    followed = page.url
    note = Note.objects.select_related("contribution", "section__contribution", "section__plan").get()
    keeper = plans.manager(section.plan)
    lifecycle_actions.publish(contribution=note.contribution, by=rules.Principal(user=keeper))
    notes_actions.answer_note(note=note, user=keeper, resolution=NoteResolution.ANSWERED, words="Une citerne y va.")
    page.goto(followed)
    expect(page.get_by_text("Une citerne y va.")).to_be_visible()
    page.get_by_role("link", name="Retirer", exact=True).click()
    page.get_by_role("button", name="Retirer", exact=True).click()
    expect(page.get_by_text("plus personne ne voit votre note")).to_be_visible()


@pytest.mark.main_journey
def test_a_resident_annotates_and_follows_without_scripts(page_without_scripts: Page, section: Section) -> None:
    annotate_and_follow(page_without_scripts, section)


def revise(page: Page, section: Section) -> None:
    keeper = plans.manager(section.plan)
    page.goto(f"/account/login/?next=/s/{section.contribution.reference}/")
    page.fill("input[name=login]", keeper.email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("form:has([name=password]) button").first.click()
    page.get_by_role("link", name="Rédiger une nouvelle version").click()
    page.get_by_label("Texte public").fill(plan_pages.OTHER_TEXT)
    page.get_by_label("Motif de la modification").fill("L’exercice l’a montré.")
    page.get_by_role("button", name="Enregistrer").click()
    expect(page.get_by_text("La nouvelle version est publique.")).to_be_visible()
    expect(page.locator("del").first).to_contain_text("une heure.")
    expect(page.locator("ins").first).to_contain_text("70 minutes.")
    page.get_by_role("link", name="Comparer deux versions côte à côte").click()
    expect(page.get_by_role("heading", name="Révision 1 à côté de la révision 2")).to_be_visible()


def test_a_coordinator_revises_and_the_difference_shows_without_scripts(
    page_without_scripts: Page, section: Section
) -> None:
    revise(page_without_scripts, section)


def place(page: Page, plan: Plan) -> None:
    page.goto(f"/plans/{plan.slug}/ways/")
    group = page.get_by_role("group", name="Par le laboratoire vivant")
    group.get_by_label("Descendante ou ascendante").fill("70")
    page.get_by_role("button", name="Enregistrer mes positions").click()
    expect(page.get_by_text("Vos positions sont enregistrées.")).to_be_visible()
    expect(group.get_by_role("checkbox")).to_be_checked()
    assert list(plan.placements.values_list("model", "x", "y")) == [("lab", 70, 0)]


def test_somebody_places_a_planning_approach_with_scripts(page: Page, section: Section) -> None:
    place(page, section.plan)


def test_somebody_places_a_planning_approach_without_scripts(page_without_scripts: Page, section: Section) -> None:
    place(page_without_scripts, section.plan)


@pytest.mark.look
def test_the_pages_are_accessible_and_fit_a_phone(page: Page, section: Section) -> None:
    note = plan_pages.change(section)
    sections_actions.revise_section(
        section=section, user=plans.manager(section.plan), content={"text": plan_pages.OTHER_TEXT}
    )
    for rank in range(5):
        approaches_actions.save_placements(plan=section.plan, token=f"voix {rank}", points={"norms": (-80, 5 * rank)})
    reference = section.contribution.reference
    for path in (
        f"/t/{section.plan.territory.slug}/plans/",
        f"/plans/{section.plan.slug}/",
        f"/s/{reference}/",
        f"/s/{reference}/versions/",
        f"/s/{reference}/propose/",
        f"/n/{note.contribution.reference}/",
        f"/plans/{section.plan.slug}/ways/",
    ):
        page.set_viewport_size({"width": 375, "height": 800})
        page.goto(path)
        assert page.evaluate("document.documentElement.scrollWidth") == 375, path
        axe.assert_accessible(page)


@pytest.mark.look
def test_the_work_pages_are_accessible(page: Page, section: Section) -> None:
    note = plan_pages.change(section)
    keeper = plans.manager(section.plan)
    sections_actions.save_staff_text(section=section, user=keeper, text="Clé au dépôt.")
    reference = section.contribution.reference
    page.goto(f"/account/login/?next=/s/{reference}/")
    page.fill("input[name=login]", keeper.email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("form:has([name=password]) button").first.click()
    expect(page.get_by_text("Clé au dépôt.")).to_be_visible()
    axe.assert_accessible(page)
    parts = ("write", "arrange", "staff-text", "measures")
    work = [f"/s/{reference}/{part}/" for part in parts]
    work += [f"/t/{section.plan.territory.slug}/plans/work/", f"/n/{note.contribution.reference}/take/"]
    for path in work:
        page.goto(path)
        axe.assert_accessible(page, dark=False)
