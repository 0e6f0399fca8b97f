"""Lessons, workshops, consultations and residents change a plan through the same proposal."""

from functools import partial

import pytest
from django.core import mail
from django.test import Client
from django.urls import reverse
from playwright.sync_api import expect

from boucle.after.lessons.enums import Stage
from boucle.after.lessons.models import Change
from boucle.before.plans.models import Note
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.rules import NotAllowedError, Principal
from boucle.foundation.messages import jobs
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations.decisions import actions as decisions_actions
from tests.factories import accounts, consultations, contributions, lessons, plan_pages, plans, rooms, search, workshops
from tests.html_forms import submit
from tests.together.workshops.clients import join, press, read

TEXT, ADDED = "Ouvrir le **gymnase Curie**.", lessons.ANALYSIS["next"]


class Town:
    def __init__(self):
        self.place = territories_actions.open_territory(territory=contributions.commune())
        self.plan = plans.plan(self.place, is_open=False)
        self.section = plans.draft(self.plan, title="Hébergement", text=TEXT)
        self.user = plans.manager(self.plan)
        self.client = plan_pages.client_for(self.user)
        self.url = f"/s/{self.section.contribution.reference}/"

    @property
    def text(self):
        return sections_actions.reload_section(self.section).contribution.text

    def publish(self):
        sections_actions.open_plan_with_sections(plan=self.plan, user=self.user, sections=[self.section])

    def lesson(self, stage=Stage.ANALYSED, **options):
        return f"/l/{lessons.lesson(stage, self.place, user=self.user, **options).contribution.reference}/"

    def open_form(self, url, client=None):
        """Return a function that sends the form as it was prefilled."""
        client, url = client or self.client, f"{url}?section={self.section.pk}"
        return partial(submit, client, client.get(url), follow=True)


@pytest.fixture
def town(db):
    return Town()


def note_url():
    return f"/n/{Note.objects.latest('contribution_id').contribution.reference}/"


@pytest.mark.django_db(transaction=True)
def test_a_debrief_changes_a_private_section_in_two_clicks(page_without_scripts):
    page, crew, line = page_without_scripts, rooms.crew(), "Doubler la clé du centre d’hébergement"
    plan = plans.plan(crew.room.situation.territory, user=crew.mayor, is_open=False)
    for title in ("Alerte", "Accueil et hébergement"):
        plans.draft(plan, title=title, text=TEXT)
    page.goto(f"/account/login/?next=/room/{crew.room.pk}/debrief/")
    page.fill("input[name=login]", crew.mayor.email)
    page.fill("input[name=password]", accounts.PASSWORD)
    page.locator("form:has([name=password]) button").first.click()
    for name, answer in {"expected": "Une heure.", "happened": "Deux heures.", "why": "La clé.", "next": line}.items():
        page.fill(f"textarea[name={name}]", answer)
    page.get_by_role("main").get_by_role("button", name="Enregistrer").click()
    page.get_by_role("button", name="Modifier le plan").click()
    page.get_by_role("button", name="Intégrer au plan").click()
    expect(page.get_by_role("heading", level=1)).to_contain_text("Accueil et hébergement")
    expect(page.get_by_role("region", name="Texte de la section")).to_contain_text(line)
    page.get_by_role("link", name=line, exact=True).click()
    expect(page.get_by_role("insertion").last).to_contain_text(line)


def test_a_form_sent_twice_records_one_change_and_the_lesson_needs_no_task(town):
    url = town.lesson()
    send = town.open_form(f"{url}plan/")
    assert url in send(accept="1").text and url in send(accept="1").text
    town.client.post(f"{url}finish/")
    change = Change.objects.get()
    assert (change.before, change.after, change.lesson.stage, town.text) == (1, 2, Stage.DONE, f"{TEXT}\n\n{ADDED}")


def test_a_private_proposal_stays_private_when_its_plan_is_published(town):
    url = town.lesson()
    town.open_form(f"{url}plan/")("Soumettre", reason="Motif interne", proposed="Aller au stade.")
    assert "Motif interne" not in town.client.get("/moderation/").text
    town.open_form(f"{note_url()}take/")()
    assert "Hébergement" not in Client().get(url).text
    town.publish()
    assert Client().get(note_url()).status_code == 404
    for path in (url, town.url, f"{town.url}versions/"):
        html = plan_pages.page(Client(), path)
        assert "Motif interne" not in html and "Curie" not in html
    with pytest.raises(NotAllowedError):
        lifecycle_actions.publish(contribution=Note.objects.get().contribution, by=Principal(user=town.user))


def test_two_proposals_for_one_line_show_the_conflict_and_lose_neither(town):
    first, second = (town.open_form(f"{town.lesson()}plan/") for _ in range(2))
    first(accept="1", proposed="Ouvrir le stade.")
    assert "Conflit avec une autre modification" in second(accept="1", proposed="Ouvrir l’école.").text
    assert town.text == "Ouvrir le stade."
    stale = town.open_form(f"{note_url()}take/")
    sections_actions.revise_section(section=town.section, user=town.user, content={"text": f"Vite.\n{town.text}"})
    submit(town.client, stale())
    assert (town.text, Change.objects.count()) == ("Vite.\nOuvrir le stade.\nOuvrir l’école.", 2)


def test_an_owner_accepts_the_author_is_told_and_the_lesson_waits_for_the_approval(town):
    town.publish()
    town.open_form(f"{town.lesson()}plan/")("Soumettre")
    town.open_form(f"{note_url()}take/", plan_pages.client_for(plan_pages.section_owner(town.section)))()
    jobs.send_due()
    assert [each.to for each in mail.outbox if note_url() in each.body] == [[town.user.email]]
    assert not Change.objects.exists()
    sections_actions.publish_section(section=town.section, user=town.user)
    search.work()
    assert Change.objects.values_list("before", "after").get() == (1, 2)


def test_a_lesson_prefills_its_action_and_offers_an_edit_already_made_in_private(town):
    url = town.lesson(Stage.DECIDED)
    assert town.client.get(f"{url}act/").context["form"]["title"].value() == ADDED
    sections_actions.revise_section(section=town.section, user=town.user, content={"text": "Au stade."})
    assert f"{town.section.contribution.reference}:1:2" in town.client.get(f"{url}change/").text


def test_a_workshop_changes_a_private_plan_without_showing_it_to_participants(town):
    made, user = workshops.workshop("free", place=town.place)
    (card,) = workshops.written(workshops.step_under_way(made, user, 1), "Des lits")
    heron = join(made, "Héron", email="heron@exemple.be")
    press(town.client, made, "end")
    town.open_form(reverse("workshops:plan", args=[made.contribution.reference, card.pk]))(accept="1")
    jobs.send_due()
    (sent,) = [each.body for each in mail.outbox if each.to == ["heron@exemple.be"]]
    assert town.text == f"{TEXT}\n\nDes lits"
    for shown in (sent, read(heron, f"/w/{made.code}/")):
        assert "intégrée au plan" in shown.lower() and "Hébergement" not in shown


def test_a_decision_opens_on_the_section_that_its_consultation_was_about(town):
    plans.draft(town.plan)
    row = consultations.consultation(territory=town.place, user=town.user, about=town.section.contribution)
    url, item = reverse("consultations:plan", args=[row.contribution.reference]), consultations.item(row)
    assert town.client.get(url).status_code == 404
    consultations.close_round(consultations.open_round(row, [item]))
    decisions_actions.publish_decision(
        consultation=consultations.close(row),
        user=town.user,
        text="Des lits",
        review_on=clock.today() + plan_pages.days(9),
        outcomes={item: decisions_actions.ItemOutcome(True, "Accord")},
    )
    assert town.client.get(url).context["node"].section == town.section
    row.facilitator = accounts.user()
    row.save(update_fields=["facilitator"])
    outsider = plan_pages.client_for(row.facilitator)
    assert "Hébergement" not in plan_pages.page(outsider, f"{url}?section={town.section.pk}")
    assert row.contribution.reference in town.open_form(url)(accept="1").text
    assert town.text == f"{TEXT}\n\nDes lits"
    decision_url = url.removesuffix("plan/")
    assert note_url() in town.client.get(decision_url).text
    assert "Hébergement" not in plan_pages.page(outsider, decision_url)


def test_a_resident_edits_plain_text_and_one_screen_accepts_what_was_read(town):
    town.publish()
    html = Client().get(f"{town.url}propose/").text
    assert "Ouvrir le gymnase Curie.</textarea>" in html and 'name="revision"' in html
    Client().post(f"{town.url}propose/", plan_pages.build_note_data(proposed="Ouvrir le gymnase Zola."))
    assert f"{note_url()}take/" in town.client.get(f"/plans/{town.plan.slug}/notes/").text
    send, note = town.open_form(f"{note_url()}take/"), Note.objects.get()
    author = Principal(author_of=note.contribution.uid)
    notes_actions.revise_note(note=note, text="Il a fermé.", by=author, proposed=note.proposed)
    changed = send(note_seen=1)
    assert "relisez-la" in changed.text and town.text == TEXT
    submit(town.client, changed, note_seen=2)
    assert town.text == "Ouvrir le **gymnase Zola**." and "Il a fermé." in plan_pages.page(Client(), note_url())
