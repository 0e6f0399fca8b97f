"""Qualitative analysis: passages, merged codes, themes by group, exports and the synthesis."""

import csv
import io
import re
import zipfile

import pytest
from django.core import mail
from lxml import etree

from boucle.foundation.messages import jobs as messages_jobs
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.coding import themes
from boucle.together.consultations.coding.actions import codebook
from boucle.together.consultations.enums import Access, ItemType
from boucle.together.consultations.models import Code, Coding
from tests import scenes
from tests.factories import accounts, consultations
from tests.together.consultations.anonymity_helpers import panel
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.tabs import read_every_tab

TEXT = "Les débriefings sont rares.\nL’exercice n° {} manque de suivi 🙁 partout."


@scenes.scene
def row():
    """Four firefighters, three mayors and one nurse answered. Only the firefighters may be quoted."""
    made = consultations.consultation(access=Access.PANEL, minimum_cell=3)
    people = panel(made, 4, "Pompiers") + panel(made, 3, "Maires") + panel(made, 1, "Soins")
    item = consultations.item(made, ItemType.OPEN, text="Quelles faiblesses ?")
    round_ = consultations.open_round(made, [item])
    for number, person in enumerate(people):
        participant = answers.get_or_create_participant(code=person.code)
        answers.save_answer(participant=participant, item=item, value=TEXT.format(number), may_quote=number < 4)
        answers.submit_ballot(participant=participant, code=person.code)
    consultations.close_round(round_)
    return made


@pytest.fixture
def desk(row):
    return client_for(consultations.facilitator(row))


def keys(row):
    return [each.pk.hex for each in sorted(row.items.get().answers.all(), key=lambda each: each.value)]


def read(desk, row, **data):
    return desk.post(consultation_url(row, "coding_read", 1), data)


def tag_all(desk, row):
    first, second, *_others, last = keys(row)
    tags = {first: ("Retex", "débriefings sont rares"), second: ("Suivi", "MANQUE  de suivi 🙁"), last: ("retex", "")}
    data = {
        f"{name}-{key}": value
        for key, tag in tags.items()
        for name, value in zip(("label", "passage"), tag, strict=True)
    }
    assert read(desk, row, stay="1", **data).url.endswith("#a1")


def test_codes_are_created_on_passages_then_merged_and_grouped(row, desk):
    tag_all(desk, row)
    assert Code.objects.exclude(codings=None).count() == 2
    assert ">manque de suivi 🙁</mark>" in desk.get(consultation_url(row, "coding_read", 1)).text
    read(desk, row, reorganise="merge", chosen=[each.pk for each in Code.objects.exclude(codings=None)], name="Bilan")
    code = Code.objects.exclude(codings=None).get()
    read(desk, row, reorganise="group", chosen=[code.pk], name="Après", **{f"codes-{keys(row)[0]}": code.pk})
    table = themes.build_theme_table(row)
    [theme] = table.themes
    # The mayors are hidden too, or the nurse could be found by subtraction.
    assert (theme.title, theme.people, theme.by_group, table.respondents) == ("Après › Bilan", 3, (("Pompiers", 2),), 8)
    assert Coding.objects.exclude(passages=[]).count() == 2


def test_a_passage_that_is_not_in_the_answer_saves_nothing_and_keeps_the_input(row, desk):
    first, second = keys(row)[:2]
    page = read(desk, row, **{f"label-{first}": "Retex", f"label-{second}": "Suivi", f"passage-{second}": "inventé"})
    assert page.status_code == 422 and 'value="Retex"' in page.text and not Coding.objects.exists()


def test_exports_give_the_passages_and_are_private(row, desk):
    tag_all(desk, row)
    content = desk.get(consultation_url(row, "open_answers_csv")).content.decode("utf-8-sig")
    lines = list(csv.DictReader(io.StringIO(content), delimiter=";"))
    assert len(lines) == 8 and {line["group"] for line in lines} == {"Pompiers", ""}
    passages = {"débriefings sont rares", "manque de suivi 🙁"}
    assert {line["passage"] for line in lines} == {*passages, ""}
    archive = zipfile.ZipFile(io.BytesIO(desk.get(consultation_url(row, "open_answers_qdpx")).content))
    project, selected = etree.fromstring(archive.read("project.qde")), set()
    for each in project.iter("{*}PlainTextSelection"):
        text = archive.read(f"sources/{each.getparent().get('guid')}.txt").decode()
        selected.add(text[int(each.get("startPosition")) : int(each.get("endPosition"))])
    assert selected == {*passages, TEXT.format(7)}
    assert {each.get("targetGUID") for each in project.iter("{*}CodeRef")} == {
        each.get("guid") for each in project.iter("{*}Code")
    }
    assert client_for(accounts.stranger()).get(consultation_url(row, "open_answers_csv")).status_code == 403


def test_only_chosen_and_allowed_quotes_reach_results_report_and_panel(row, desk):
    tag_all(desk, row)
    url = consultation_url(row, "synthesis")
    assert {each["text"] for each in desk.get(url).context["quote_rows"]} == {
        "débriefings sont rares",
        "manque de suivi 🙁",
    }
    allowed, _unchosen, refused = sorted(Coding.objects.all(), key=lambda each: each.answer.value)
    data = {f"{name}-{each.pk}": f"Citation {each.pk}" for each in (allowed, refused) for name in ("shown", "text")}
    desk.post(url, {"text": "Le suivi manque.", **data})
    messages_jobs.send_all_due()
    mail.outbox.clear()
    for _press in range(2):
        desk.post(url, {"send": ""})
    messages_jobs.send_all_due()
    consultations.close(row)
    assert len(mail.outbox) == 8
    pages = [read_every_tab(consultation_url(row, name)) for name in ("results", "report", "report_json")]
    for text in (*pages, mail.outbox[0].body):
        assert "Le suivi manque." in text and f"Citation {allowed.pk}" in text
        assert f"Citation {refused.pk}" not in text and "🙁" not in text


def test_the_synthesis_and_a_proposal_share_their_quotes(row, desk):
    tag_all(desk, row)
    coding, url = Coding.objects.get(code__label="Suivi"), consultation_url(row, "synthesis")
    desk.post(url, {f"shown-{coding.pk}": "on", f"text-{coding.pk}": "Reformulée"})
    item = codebook.create_item_from_codes(
        consultation=row, user=consultations.facilitator(row), text="Suivre", codes=[coding.code]
    )
    page, key = consultation_url(row, "quotes", item.number), coding.answer_id.hex
    assert [(line["text"], line["is_shown"]) for line in desk.get(page).context["lines"]] == [("Reformulée", True)]
    ticked = {f"shown-{key}": "1", f"text-{key}": "Corrigée"}
    for data, expected in ((ticked, ["Corrigée"]), ({}, []), (ticked, ["Corrigée"])):
        desk.post(page, data)
        assert [each["text"] for each in desk.get(url).context["quote_rows"] if each["is_shown"]] == expected
        assert [text for theme in themes.build_public_theme_table(row).themes for text in theme.quotes] == expected
    desk.post(url, {f"text-{coding.pk}": "Corrigée"})
    assert not item.quotes.exists()


def test_no_turnout_table_shows_that_a_whole_group_answered(row, desk):
    consultations.close(row)
    for name in ("panel", "consultation", "results"):
        assert re.search(
            r"Pompiers.*?3\s(ou\splus|or more)", read_every_tab(consultation_url(row, name), desk), re.S
        ), name
    assert desk.get(consultation_url(row, "results")).context["people"].total.came != 8


def test_a_co_facilitator_manages_it_and_a_copy_has_its_design_but_no_people(row, desk):
    colleague = accounts.stranger()
    desk.post(consultation_url(row, "team"), {"email": colleague.email})
    assert client_for(colleague).get(consultation_url(row, "panel")).status_code == 200
    desk.post(consultation_url(row, "team"), {"remove": row.coders.get().pk})
    assert client_for(colleague).get(consultation_url(row, "panel")).status_code == 403
    key = desk.get(consultation_url(row, "facilitate")).context["copy_key"]
    for _press in range(2):
        desk.post(consultation_url(row, "copy"), {"form_key": key})
    copy = type(row).objects.exclude(pk=row.pk).get()
    assert (copy.items.get().text, copy.groups.count(), copy.rule) == ("Quelles faiblesses ?", 3, row.rule)
    assert (copy.stage, copy.panel.count()) == ("draft", 0) and copy.link_key not in (None, row.link_key)
