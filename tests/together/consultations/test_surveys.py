"""Field surveys: consent, coding and the comparison of sites."""

from datetime import timedelta
from importlib import import_module
from types import SimpleNamespace
from uuid import uuid4

import pytest
from django.apps import apps
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import IntegrityError, connection
from django.urls import reverse

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.together.consultations.models import Interview, InterviewAnswer, Passage, Survey
from boucle.together.consultations.surveys import actions, queries
from boucle.together.consultations.surveys.forms import name_answer_field
from boucle.together.workshops.lineage import queries as lineage_queries
from tests import import_pages, scenes
from tests.factories import accounts, contributions, mutual_aid, workshops
from tests.foundation.server.endings_helpers import undo_and_replay
from tests.html_forms import submit
from tests.together.visits import read, signed_in

NOTES = "Le réseau est tombé. Les voisins sont venus."


@scenes.scene
def surveyor():
    place = mutual_aid.place()
    user = accounts.coordinator(place)
    submit(
        signed_in(user),
        reverse("consultations:survey_new", args=[place.slug]),
        title="Coupure",
        purpose="Comprendre",
        sites="Centre\nPlateau",
    )
    return user


@pytest.fixture
def staff(surveyor):
    return signed_in(surveyor)


def url(name, *more):
    return reverse(f"consultations:{name}", args=[Survey.objects.get().pk, *more])


def record(site="Centre", code="Réseau", has_consent=True):
    survey = Survey.objects.get()
    shared = {"survey": survey, "user": User.objects.latest("pk")}
    interview = actions.save_interview(
        **shared,
        site=survey.sites.get(text=site),
        name="Odile Garnier",
        held_on=clock.today(),
        answers={survey.questions.first(): NOTES},
        has_consent=has_consent,
        may_quote=has_consent,
        consent_proof="Signé",
    )
    actions.code_passages(
        **shared, codings=[(interview.answers.get(), code, words) for words in ("le réseau", "tombé")]
    )
    return interview


def count(is_public=False):
    return [
        (each.title, each.people, each.by_group)
        for each in queries.compare_sites(Survey.objects.get(), is_public=is_public).themes
    ]


def publish(staff):
    interviews = [record() for _ in range(4)]
    submit(staff, url("passage", Passage.objects.first().pk), quote="Plus de réseau", is_quoted="on")
    submit(staff, url("survey_synthesis"), synthesis="Le réseau manque.", is_public="on")
    return interviews[0]


def test_an_interview_is_neither_counted_nor_exported_until_consent_is_recorded(staff):
    survey, csv = Survey.objects.get(), url("survey_file", "answers", "csv")
    page = submit(
        staff,
        url("interview_new"),
        site=survey.sites.first().pk,
        name="Odile",
        **{name_answer_field(survey.questions.first()): NOTES},
    ).url
    key = InterviewAnswer.objects.get().pk
    submit(staff, page, **{f"code_{key}": "Entraide", f"passage_{key}": "les voisins"})
    assert count() == [] and NOTES not in staff.get(csv).text
    assert submit(staff, f"{page}edit/", has_consent="on").status_code == 422
    submit(staff, f"{page}edit/", has_consent="on", consent_proof="Accord oral")
    assert count() == [("Entraide", 1, [("Centre", 1)])]
    assert NOTES in staff.get(csv).text and "Odile" not in staff.get(csv).text
    with pytest.raises(IntegrityError):
        Interview.objects.update(consent_at=None, may_quote=True)


def test_an_answer_typed_before_its_question_was_reworded_is_given_back(staff):
    survey = Survey.objects.get()
    question = survey.questions.first()
    typed = {"site": survey.sites.first().pk, "held_on": clock.today(), "version": 0, "form_key": uuid4()}
    survey.questions.filter(pk=question.pk).update(text="Faites-vous confiance au maire ?")
    page = staff.post(url("interview_new"), {**typed, name_answer_field(question): NOTES})
    assert "reformulée" in page.text and NOTES in page.text
    assert not InterviewAnswer.objects.exists()


def test_sites_are_compared_by_interview_and_small_ones_are_not_public(staff, django_assert_num_queries):
    for site, code in [("Centre", "Réseau"), ("Centre", "reseau"), ("Centre", "Réseau"), ("Plateau", "Antennes")]:
        record(site, code)
    submit(staff, url("passage", Passage.objects.last().pk), code="réseau", renames_all="on")
    with django_assert_num_queries(3):
        assert count() == [("Réseau", 4, [("Centre", 3), ("Plateau", 1)])]
    assert count(is_public=True) == [("Réseau", 4, [])]


def test_only_a_withdrawal_of_consent_changes_a_published_synthesis(staff):
    first = publish(staff)
    page = read(url("survey_public"))
    assert "Plus de réseau" in page and "Garnier" not in page and "voisins sont" not in page
    assert "Dépubliez" in submit(staff, url("passage", Passage.objects.last().pk), code="Autre").text
    staff.post(url("interview", first.pk), {"do": "withdraw"})
    assert "Plus de réseau" not in read(url("survey_public")) and count()[0][1] == 3


def test_the_purge_erases_names_and_notes_and_leaves_the_synthesis(staff):
    record(has_consent=False)
    Passage.objects.all().delete()
    publish(staff)
    before = count()
    with clock.freeze(clock.now() + actions.RETENTION + timedelta(days=1)):
        actions.purge_notes()
    assert set(Interview.objects.values_list("name", "answers__text", "answers__passages__text")) == {("", "", "")}
    assert count() == before and "Plus de réseau" in read(url("survey_public"))


def test_a_published_survey_prints_and_offers_its_themes_to_workshops(staff):
    publish(staff)
    assert all(staff.get(url("survey_file", name, "pdf")).content.startswith(b"%PDF") for name in ("grid", "synthesis"))
    themes = lineage_queries.list_themes(*workshops.workshop(place=Survey.objects.get().territory))
    assert [theme.label for theme in themes] == ["Réseau"]


def test_changes_that_would_lose_or_expose_something_are_refused(staff):
    interview = record()
    answer, edit = interview.answers.get(), url("interview_edit", interview.pk)
    for page, values, message in [
        (edit, {name_answer_field(answer.question): "Autre chose"}, "est codé"),
        (url("survey_grid"), {f"questions_{answer.question_id}": "Le contraire ?"}, "utilisent déjà"),
        (url("survey_grid"), {f"sites_{interview.site_id}": ""}, "utilisent déjà"),
        (
            url("passage", Passage.objects.first().pk),
            {"quote": "Chez Garnier", "is_quoted": "on"},
            "pourrait identifier",
        ),
        (url("survey_synthesis"), {"synthesis": "Un seul", "is_public": "on"}, "au moins 3"),
    ]:
        assert message in submit(staff, page, **values).text
    assert "entre-temps" in submit(staff, edit, edit, unoffered={"version": 0}).text
    assert interview.answers.get().text == NOTES


def test_only_the_territorys_coordinators_reach_a_survey(staff, client):
    key = record().pk
    pages = [
        url("interviews"),
        url("survey_import"),
        url("interview", key),
        url("interview_delete", key),
        url("survey_synthesis"),
        url("survey_file", "answers", "csv"),
    ]
    neighbour = signed_in(accounts.coordinator(contributions.commune("Oullins")))
    assert {(staff.get(page).status_code, neighbour.get(page).status_code) for page in pages} == {(200, 403)}
    assert client.get(url("survey_public")).status_code == 404
    staff.post(url("interview_delete", key))
    assert not InterviewAnswer.objects.exists()


def record_uncoded():
    interview = record()
    Passage.objects.filter(answer__interview=interview).delete()
    return interview


def test_every_consenting_interview_is_counted_and_an_unread_one_is_pointed_out(staff):
    silent = record_uncoded()
    coded = publish(staff)
    page = read(url("survey_public"))
    assert "Centre (5)" in page and "non codés : 1" in page and count()[0][1] == 4
    staff.post(url("survey_synthesis"), {"do": "unpublish"})
    for each in (silent, coded):
        staff.post(url("interview", each.pk), {"do": "nothing"})
    assert Interview.objects.get(has_nothing_to_code=True) == silent
    assert "encore à coder" not in staff.get(url("survey_synthesis")).text
    submit(staff, url("interview_edit", silent.pk), **{name_answer_field(silent.answers.get().question): "La radio."})
    assert "encore à coder" in staff.get(url("survey_synthesis")).text


def test_a_synthesis_published_before_the_upgrade_keeps_its_totals_until_it_is_published_again(staff):
    record_uncoded()
    publish(staff)
    migration = import_module("boucle.together.consultations.migrations.0016_positions_and_merged_ideas")
    migration.keep_published_totals(apps, SimpleNamespace(connection=connection))
    assert "Centre (4)" in read(url("survey_public"))
    staff.post(url("survey_synthesis"), {"do": "unpublish"})
    submit(staff, url("survey_synthesis"), is_public="on")
    assert "Centre (5)" in read(url("survey_public"))


@pytest.mark.parametrize(("position", "before"), [("", "Le bateau, plus d'"), (24, "Le bateau, plus d'eau. Pas d'")])
def test_a_passage_keeps_its_place_when_the_notes_are_corrected(staff, position, before):
    interview, notes = record_uncoded(), "Le bateau, plus d'eau. Pas d'eau."
    interview.answers.update(text=notes)
    answer = interview.answers.get()
    coding, by_script = {f"code_{answer.pk}": "Eau", f"passage_{answer.pk}": "eau"}, {f"position_{answer.pk}": position}
    for _ in range(2):
        submit(staff, url("interview", interview.pk), unoffered=by_script, **coding)
    assert Passage.objects.get().start == len(before)
    submit(staff, url("interview_edit", interview.pk), **{name_answer_field(answer.question): f"Eau coupée. {notes}"})
    assert queries.split_answer(interview.answers.get())[:2] == [(f"Eau coupée. {before}", False), ("eau", True)]


def test_an_answer_to_a_question_that_was_removed_meanwhile_is_not_dropped(staff):
    site = Survey.objects.get().sites.first().pk
    page = submit(staff, url("interview_new"), site=site, unoffered={"answer_0": NOTES})
    assert page.status_code == 422 and NOTES in page.text and not Interview.objects.exists()


@pytest.mark.parametrize("content", ["N°;Question\n1;{}\n2;{}\n", "Question\n{}\n{}\n"])
def test_a_grid_is_imported_once_and_can_be_undone(staff, content):
    questions, texts = Survey.objects.get().questions, ["Ce soir-là, qui est venu ?", "Et ensuite, où aller ?"]
    questions.all().delete()

    def upload():
        file = SimpleUploadedFile("grille.csv", content.format(*texts).encode())
        return staff.post(url("survey_import"), {"file": file, "preview": "1"})

    report = import_pages.confirm(staff, upload())
    assert [each.text for each in questions.all()] == texts and import_pages.count(upload()) == {"known": 2}
    import_pages.undo(staff, report)
    assert not questions.exists()


def test_a_restore_brings_back_neither_a_consent_nor_a_deleted_interview(staff):
    withdrawn, unticked, deleted = (record() for _ in range(3))
    user = User.objects.latest("pk")

    def act():
        actions.withdraw_consent(interview=withdrawn, user=user)
        form = {"form_key": unticked.form_key, "version": unticked.version, "has_consent": False, "may_quote": False}
        actions.save_interview(survey=Survey.objects.get(), user=user, answers={}, **form)
        actions.delete_interview(interview=deleted, user=user)

    undo_and_replay(act)
    assert list(Interview.objects.values_list("consent_at", "may_quote")) == [(None, False)] * 2
