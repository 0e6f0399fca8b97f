"""A report never repeats private words, nor, without a warning, a statement that is no longer trusted."""

import pytest
from django.urls import reverse

from boucle.during.crisis.enums import Origin
from boucle.during.crisis.log.actions import annotations, entries
from boucle.during.crisis.reports import citations
from boucle.during.crisis.signals.actions import verification
from tests import scenes
from tests.during.crisis.reports.report_citations_helpers import quote_all
from tests.during.crisis.reports.reports_helpers import read, sign
from tests.during.crisis.signals.attention_helpers import receive
from tests.during.crisis.signals.contradictions_helpers import SEEN, publish_denial
from tests.factories import rooms

WARNING = "[remis en cause depuis, ne plus s’y fier]"


@scenes.scene
def crew() -> rooms.Crew:
    return rooms.crew()


def contradict(crew):
    receive(crew, "Le barrage de Sainte-Cécile a débordé, je le vois de chez moi", Origin.RESIDENT)


def test_a_reopened_denial_is_quoted_with_a_warning_and_with_its_reopening(crew):
    publish_denial(crew)
    contradict(crew)
    text = read(quote_all(crew))["changed"].text
    denial, *later = text[text.index("Le barrage tient") :].splitlines()
    assert denial.endswith(WARNING)
    assert any("démenti" in line and WARNING not in line for line in later)


@scenes.scene
def denial(crew):
    return publish_denial(crew)


@pytest.mark.parametrize("is_contradicted", [True, False])
def test_signing_checks_the_citations_again(crew, denial, is_contradicted):
    report = quote_all(crew)
    if is_contradicted:
        contradict(crew)
    assert read(sign(report, crew.mayor))["changed"].text.count(WARNING) == is_contradicted


def test_private_words_reach_neither_a_report_nor_the_debrief_form(crew, client):
    signal = receive(crew, "Odette Le Gall est bloquée chez elle, l'eau monte", Origin.RESIDENT)
    evidence = verification.Evidence(first_hand=SEEN.first_hand, note="vu par son fils Yann")
    verification.confirm_signal(signal=signal, user=crew.mayor, evidence=evidence)
    for line in ("Chez Paul, digicode 4521B", "Mme Morvan refuse de partir", "La pluie faiblit"):
        entries.create_entry(room=crew.room, draft=entries.EntryDraft(line), user=crew.phone)
    confirmed, note = read(sign(quote_all(crew), crew.mayor))["changed"].text.splitlines()
    assert "confirmé" in confirmed and "Odette" not in confirmed and "Yann" not in confirmed and "pluie" in note
    client.force_login(crew.mayor)
    assert not client.get(reverse("crisis:debrief", args=[crew.room.pk])).context["form"]["happened"].value()


def test_a_struck_entry_is_marked_once(crew):
    entry = entries.create_entry(room=crew.room, draft=entries.EntryDraft("Le pont est ouvert"), user=crew.phone)
    annotations.strike_entry(entry=entry, user=crew.phone, role="", reason="Erreur")
    text = f"Pont ouvert (ligne {entry.number}). Pluie (ligne 999)."
    marked = citations.mark_outdated(crew.room, text)
    assert marked == f"Pont ouvert (ligne {entry.number}) {WARNING}. Pluie (ligne 999)."
    assert citations.mark_outdated(crew.room, marked) == marked


def test_a_confirmed_fact_is_offered_even_if_no_notice_was_published(crew):
    signal = receive(crew, "Brèche dans la digue", Origin.FIELD)
    verification.claim_signal(signal=signal, user=crew.mayor)
    verification.confirm_signal(signal=signal, user=crew.mayor, evidence=SEEN)
    [line] = read(quote_all(crew))["changed"].text.splitlines()
    assert "confirmé" in line and "Brèche dans la digue" in line


def test_a_signed_report_warns_about_a_denial_reopened_later(crew, client, denial):
    report = sign(quote_all(crew), crew.mayor)
    contradict(crew)
    client.force_login(crew.mayor)
    assert WARNING in client.get(reverse("crisis:report", args=[crew.room.pk, report.uid])).text


def test_the_signer_reads_the_figures_that_will_be_signed(crew, client, denial):
    report = quote_all(crew)
    receive(crew, "Au secours, ma mère ne respire plus", Origin.RESIDENT)
    client.force_login(crew.mayor)
    shown = client.get(reverse("crisis:report", args=[crew.room.pk, report.uid])).context["report"].figures
    signed = sign(report, crew.mayor).figures
    assert [each["value"] for each in shown] == [each["value"] for each in signed]
