"""Notes: submitted by anybody, moderated by a referent, answered by the section owner, followed by their author."""

import re
from typing import Any

import pytest
from django.core import mail
from django.core.cache import cache
from django.core.exceptions import PermissionDenied
from django.test import Client

from boucle.before.plans.enums import NoteResolution, NoteType
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.before.plans.sections import actions as sections_actions
from boucle.foundation.core import clock
from boucle.foundation.guard import forms as guard_forms
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Contact, Contribution, Link
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.messages import jobs
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories.models import Territory
from tests import html_forms, scenes
from tests.factories import accounts, contributions, plan_pages, plans, search

pytestmark = pytest.mark.django_db


@scenes.scene
def section() -> Section:
    place = contributions.commune()
    Territory.objects.filter(pk=place.pk).update(is_open=True)
    plan = plans.plan(Territory.objects.get(pk=place.pk))
    return plans.section(plan, title="Eau potable", text=plan_pages.TEXT)


def section_url(section: Section, part: str = "annotate") -> str:
    return f"/s/{section.contribution.reference}/{part}/"


def send(section: Section, part: str = "annotate", status: int = 200, **changes: Any) -> str:
    answer = plan_pages.client_for().post(section_url(section, part), plan_pages.build_note_data(**changes))
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def secret(html: str) -> str:
    found = re.search(r'href="/note/([^/"]+)/"', html)
    assert found is not None
    return found[1]


def test_anybody_annotates_a_passage_without_an_account(section: Section) -> None:
    page = plan_pages.page(plan_pages.client_for(), section_url(section) + "?passage=Le réservoir")
    assert 'value="Le réservoir"' in page
    html = send(section, passage="Le réservoir tient une heure.", speaker="field")
    note = Note.objects.get()
    assert note.contribution.reference in html
    assert (note.section, note.type, note.passage, note.speaker, note.revision, note.resolution) == (
        section,
        "remark",
        "Le réservoir tient une heure.",
        "field",
        1,
        "waiting",
    )
    assert (note.contribution.state, note.contribution.title) == (State.PROPOSED, "Au 14, l’eau manque la première.")
    assert not Contact.objects.exists()
    assert "Au 14" not in plan_pages.page(plan_pages.client_for(), f"/s/{section.contribution.reference}/")


def test_a_proposed_rewrite_is_prefilled_with_the_section_text(section: Section) -> None:
    page = plan_pages.page(plan_pages.client_for(), section_url(section, "propose"))
    assert "Le réservoir tient une heure." in re.findall(r"<textarea[^>]*>(.*?)</textarea>", page, re.S)[0]
    send(section, "propose", proposed=plan_pages.OTHER_TEXT, text="Mesuré mardi.")
    note = Note.objects.get()
    assert (note.type, note.proposed) == (NoteType.CHANGE, plan_pages.OTHER_TEXT)


@pytest.mark.parametrize(
    ("part", "changes", "sentence"),
    [
        ("annotate", {"text": " "}, "Indiquez brièvement votre remarque ou la modification souhaitée."),
        ("annotate", {"consent": ""}, "Cochez cette case"),
        ("annotate", {"email": "pas une adresse"}, "adresse"),
        ("annotate", {"website": "http://spam.example"}, "Un champ masqué a été rempli."),
        ("annotate", {"speaker": "robot"}, "robot"),
        ("propose", {"proposed": plan_pages.TEXT}, "Le texte est inchangé"),
        ("propose", {"proposed": ""}, "Saisissez le texte que vous proposez."),
    ],
)
def test_an_invalid_note_shows_errors_and_preserves_the_input(
    section: Section, part: str, changes: dict[str, str], sentence: str
) -> None:
    html = send(section, part, 422, **({"text": "Je l’ai vu mardi."} | changes))
    assert sentence in html
    assert changes.get("text", "Je l’ai vu mardi.").strip() in html
    assert not Note.objects.exists()


def test_a_form_sent_within_three_seconds_is_shown_again(section: Section) -> None:
    stamp = guard_forms.TIMESTAMP_SIGNER.sign(str(int(clock.now().timestamp())))
    assert "C’était très rapide." in send(section, status=422, stamp=stamp)


def test_a_busy_network_must_pass_the_robot_check_and_a_busier_one_is_throttled(section: Section) -> None:
    sent = guard_rules.build_throttle_key(guard_rules.hash_network("127.0.0.1"))
    cache.set(sent, guard_rules.PROOF_THRESHOLD)
    page = plan_pages.page(plan_pages.client_for(), section_url(section))
    assert ['data-challenge="/challenge/"' in page, "guard/guard" in page] == [True, True]
    assert "votre navigateur n’a pas pu montrer" in send(section, status=422)
    cache.set(sent, guard_rules.BLOCK_THRESHOLD)
    send(section, status=429)
    assert not Note.objects.exists()


def test_the_same_form_twice_is_one_note(section: Section) -> None:
    sent = plan_pages.build_note_data()
    answers = [plan_pages.client_for().post(section_url(section), sent).content.decode() for _ in range(2)]
    assert Note.objects.count() == 1
    assert ["/note/" in each for each in answers] == [True, False]


def test_a_draft_or_archived_section_cannot_be_annotated(section: Section) -> None:
    draft = plans.draft(section.plan)
    staff = plan_pages.client_for(plans.manager(section.plan))
    assert [client.get(section_url(draft)).status_code for client in (plan_pages.client_for(), staff)] == [404, 404]
    with pytest.raises(NotAllowedError):
        notes_actions.submit_note(section=draft, text="Rien à dire.")
    sections_actions.archive_section(section=section, user=plans.manager(section.plan))
    assert plan_pages.client_for().post(section_url(section), plan_pages.build_note_data()).status_code == 404


def test_a_referent_reads_the_section_the_passage_and_the_difference(section: Section) -> None:
    made = plan_pages.submit_note(section, type_=NoteType.CHANGE, proposed=plan_pages.OTHER_TEXT)
    desk = plan_pages.client_for(plans.manager(section.plan))
    queue = plan_pages.page(desk, "/moderation/")
    assert made.contribution.title in queue
    html = plan_pages.page(desk, f"/moderation/{made.contribution.reference}/")
    assert "Section concernée" in html
    assert '<ins><span class="visually-hidden">ajouté : </span>70 minutes.' in html
    assert f"Eau potable ({section.contribution.reference})" in html
    last = {"verb": "publish", "seen": 1}
    desk.post(f"/moderation/{made.contribution.reference}/decide/", last)
    public = plan_pages.page(plan_pages.client_for(), f"/s/{section.contribution.reference}/")
    assert made.contribution.title in public


def test_the_author_follows_edits_withdraws_and_restores(section: Section) -> None:
    client = plan_pages.client_for()
    key = secret(send(section))
    assert "Des référents la relisent." in plan_pages.page(client, f"/note/{key}/")
    note = Note.objects.get()
    by = rules.Principal(user=plans.manager(section.plan))
    lifecycle_actions.return_to_author(contribution=note.contribution, by=by, question="De quel immeuble parlez-vous ?")
    assert "De quel immeuble parlez-vous ?" in plan_pages.page(client, f"/note/{key}/")
    page = client.get(f"/note/{key}/revise/")
    sent = {"text": "Au 14 et au 22.", "passage": "", "speaker": "resident", "word": "Rue du Thier."}
    client.post(f"/note/{key}/revise/", sent | {"seen": page.context["form"]["seen"].value()})
    note.contribution.refresh_from_db()
    assert (note.contribution.state, note.contribution.text) == (State.PROPOSED, "Au 14 et au 22.")
    for verb, state in (("withdraw", State.WITHDRAWN), ("restore", State.PROPOSED)):
        plan_pages.page(client, f"/note/{key}/{verb}/")
        client.post(f"/note/{key}/{verb}/")
        note.contribution.refresh_from_db()
        assert note.contribution.state == state


def test_a_stale_edit_shows_an_error_and_preserves_the_input(section: Section) -> None:
    key = secret(send(section))
    note = Note.objects.get()
    lifecycle_actions.publish(contribution=note.contribution, by=rules.Principal(user=plans.manager(section.plan)))
    sent = {"text": "Au 14 et au 22.", "speaker": "resident", "seen": 1}
    answer = plan_pages.client_for().post(f"/note/{key}/revise/", sent)
    assert answer.status_code == 409
    assert "Au 14 et au 22.</textarea>" in answer.content.decode()


def test_what_is_deleted_leaves_nothing_and_its_link_opens_nothing(section: Section) -> None:
    key = secret(send(section, email="moi@bron.example"))
    client = plan_pages.client_for()
    plan_pages.page(client, f"/note/{key}/erase/")
    assert "Tout est effacé" in client.post(f"/note/{key}/erase/").content.decode()
    assert (Note.objects.count(), Contact.objects.count()) == (0, 0)
    plan_pages.page(client, f"/note/{key}/", 410)
    plan_pages.page(client, "/note/rien/", 410)
    assert Contribution.objects.get(kind="note").text == ""


def test_the_receipt_and_the_answer_are_mailed_to_whoever_left_an_address(section: Section) -> None:
    send(section, email="moi@bron.example")
    note = Note.objects.get()
    assert OutgoingEmail.objects.get().template == "receipt"
    lifecycle_actions.publish(contribution=note.contribution, by=rules.Principal(user=plans.manager(section.plan)))
    note = notes_actions.answer_note(
        note=note,
        user=plans.manager(section.plan),
        resolution=NoteResolution.DECLINED,
        words="Le 14 a sa propre citerne.",
    )
    jobs.send_due()
    assert [email.to for email in mail.outbox] == [["moi@bron.example"]] * 2
    last = mail.outbox[-1]
    assert last.subject.replace("\xa0", " ") == "Non retenue : votre note sur « Eau potable »"
    assert "Le 14 a sa propre citerne." in last.body
    assert f"/n/{note.contribution.reference}/" in last.body


def test_an_answer_is_displayed_beside_the_note_with_its_reason(section: Section) -> None:
    note = plan_pages.note(section)
    path = f"/n/{note.contribution.reference}/"
    client = plan_pages.client_for(plans.manager(section.plan))
    answer = client.post(f"{path}answer/", {"fate": "declined", "answer": ""})
    assert (answer.status_code, "Indiquez le motif" in answer.content.decode()) == (422, True)
    client.post(f"{path}answer/", {"fate": "declined", "answer": "Le 14 a sa propre citerne."})
    html = plan_pages.page(plan_pages.client_for(), path)
    assert ["Non retenue" in html, "Le 14 a sa propre citerne." in html] == [True, True]
    beside = plan_pages.page(plan_pages.client_for(), f"/s/{section.contribution.reference}/")
    assert "Non retenue" in beside


def test_the_section_owner_can_answer_and_a_stranger_cannot(section: Section) -> None:
    note = plan_pages.note(section)
    with pytest.raises(ForbiddenError):
        notes_actions.answer_note(note=note, user=accounts.stranger(), resolution=NoteResolution.ANSWERED, words="Oui.")
    done = notes_actions.answer_note(
        note=note, user=plan_pages.section_owner(section), resolution=NoteResolution.ANSWERED, words="Oui."
    )
    assert (done.resolution, done.answer) == (NoteResolution.ANSWERED, "Oui.")


def test_a_note_that_no_referent_has_published_is_not_answered_by_the_owner(section: Section) -> None:
    made = plan_pages.submit_note(section)
    note = Note.objects.get(pk=made.contribution.pk)
    with pytest.raises(NotAllowedError):
        notes_actions.answer_note(
            note=note, user=plan_pages.section_owner(section), resolution=NoteResolution.ANSWERED, words="Oui."
        )
    assert plan_pages.client_for().get(f"/n/{made.contribution.reference}/").status_code == 404


def test_an_adopted_change_becomes_the_next_section_version_with_a_link(section: Section) -> None:
    note = plan_pages.change(section, text="Mesuré mardi.", email="moi@bron.example")
    client = plan_pages.client_for(plans.manager(section.plan))
    path = f"/n/{note.contribution.reference}/take/"
    page = client.get(path)
    form = page.context["form"]
    assert form["text"].value() == plan_pages.OTHER_TEXT
    assert html_forms.submit(client, page, "Intégrer au plan", answer="Merci.").status_code == 302
    note.refresh_from_db()
    section.contribution.refresh_from_db()
    assert (note.resolution, note.taken_into, section.contribution.text) == (
        NoteResolution.TAKEN,
        section,
        plan_pages.OTHER_TEXT,
    )
    link = Link.objects.get()
    assert (link.source, link.target, link.type) == (note.contribution, section.contribution, LinkType.CHANGES)
    html = plan_pages.page(plan_pages.client_for(), f"/n/{note.contribution.reference}/")
    assert ["Intégrée au plan" in html, "Nouveau texte de la section" in html, "Merci." in html] == [True, True, True]
    beside = plan_pages.page(plan_pages.client_for(), f"/s/{section.contribution.reference}/")
    assert f"D’après la note {note.contribution.reference}" in beside
    assert client.get(path).status_code == 302
    notes_actions.accept_note(note=note, user=plans.manager(section.plan), content={"text": "Encore."})
    assert OutgoingEmail.objects.filter(template="note_answered").count() == 1
    with pytest.raises(NotAllowedError):
        notes_actions.answer_note(
            note=note, user=plans.manager(section.plan), resolution=NoteResolution.DECLINED, words="Non."
        )


def test_a_note_is_adopted_into_another_section_and_both_pages_show_it(section: Section) -> None:
    note = plan_pages.change(section, text="Mesuré mardi.")
    other = plans.section(section.plan, title="Ravitaillement", text="La citerne attend au dépôt.")
    client = plan_pages.client_for(plans.manager(section.plan))
    path = f"/n/{note.contribution.reference}/take/"
    assert "Ravitaillement" in client.get(path).content.decode()
    page = client.get(f"{path}?into={other.contribution.reference}")
    form = page.context["form"]
    assert (form["title"].value(), form["text"].value()) == ("Ravitaillement", "La citerne attend au dépôt.")
    assert "Texte proposé à l’origine" in page.content.decode()
    text = "La citerne part une heure avant la coupure."
    sent = plan_pages.build_section_data(other, text=text, why=form["why"].value(), answer="Merci.")
    answer = client.post(f"{path}?into={other.contribution.reference}", sent)
    assert answer["Location"] == f"/s/{other.contribution.reference}/"
    for row in (note, section.contribution, other.contribution):
        row.refresh_from_db()
    assert (note.resolution, note.taken_into, note.section) == (NoteResolution.TAKEN, other, section)
    assert (other.contribution.text, section.contribution.text) == (text, plan_pages.TEXT)
    link = Link.objects.get()
    assert (link.source, link.target, link.type) == (note.contribution, other.contribution, LinkType.CHANGES)
    stranger = plan_pages.client_for()
    own = plan_pages.page(stranger, f"/s/{section.contribution.reference}/").replace("\xa0", " ")
    there = plan_pages.page(stranger, f"/s/{other.contribution.reference}/").replace("\xa0", " ")
    output = plan_pages.page(stranger, f"/n/{note.contribution.reference}/").replace("\xa0", " ")
    assert "reprise dans « Ravitaillement »" in own
    assert (
        "Notes reprises d’autres sections" in there,
        f"Écrite à propos de « {section.contribution.title} »" in there,
    ) == (
        True,
        True,
    )
    assert f"(écrite à propos de « {section.contribution.title} »)" in output


def test_a_section_owner_cannot_adopt_a_note_into_a_section_they_cannot_edit(section: Section) -> None:
    note = plan_pages.change(section)
    other = plans.section(section.plan)
    elsewhere = plans.section(plans.plan(section.plan.territory, user=plans.manager(section.plan)))
    draft = plans.draft(section.plan)
    path = f"/n/{note.contribution.reference}/take/"
    client = plan_pages.client_for(plans.manager(section.plan))
    for one in (elsewhere, draft):
        assert client.get(f"{path}?into={one.contribution.reference}").status_code == 404
    with pytest.raises(NotAllowedError):
        notes_actions.accept_note(
            note=note, user=plans.manager(section.plan), content={"text": "Ailleurs."}, into=elsewhere
        )
    keeper = plan_pages.section_owner(section)
    assert plan_pages.client_for(keeper).get(f"{path}?into={other.contribution.reference}").status_code == 404
    with pytest.raises(PermissionDenied):
        notes_actions.accept_note(note=note, user=keeper, content={"text": "Ailleurs."}, into=other)
    note.refresh_from_db()
    assert (note.resolution, Link.objects.count()) == (NoteResolution.WAITING, 0)


def test_an_adopted_note_does_not_name_a_source_section_that_is_now_private(section: Section) -> None:
    note = plan_pages.change(section)
    other = plans.section(section.plan, title="Ravitaillement")
    notes_actions.accept_note(note=note, user=plans.manager(section.plan), content={"text": "Une citerne."}, into=other)
    title = section.contribution.title
    sections_actions.archive_section(section=section, user=plans.manager(section.plan))
    assert title not in plan_pages.page(plan_pages.client_for(), f"/n/{note.contribution.reference}/")
    there = plan_pages.page(plan_pages.client_for(), f"/s/{other.contribution.reference}/")
    assert (
        "Notes reprises d’autres sections" in there,
        f"Écrite à propos de « {title} »" in there.replace("\xa0", " "),
    ) == (
        True,
        False,
    )


def test_a_note_adopted_by_a_section_owner_awaits_the_coordinators(section: Section) -> None:
    note = plan_pages.change(section)
    keeper = plan_pages.section_owner(section)
    done = notes_actions.accept_note(note=note, user=keeper, content={"text": plan_pages.OTHER_TEXT})
    section.contribution.refresh_from_db()
    assert (done.resolution, section.contribution.text, section.contribution.has_waiting_revision) == (
        NoteResolution.TAKEN,
        plan_pages.TEXT,
        True,
    )
    html = plan_pages.page(plan_pages.client_for(), f"/n/{note.contribution.reference}/")
    assert "Son texte figure dans une version en attente de validation." in html


def test_a_stale_adoption_changes_nothing(section: Section) -> None:
    note = plan_pages.change(section)
    sent = plan_pages.build_section_data(section, text=plan_pages.OTHER_TEXT)
    sections_actions.revise_section(
        section=section, user=plans.manager(section.plan), content={"text": "Une autre version."}
    )
    path = f"/n/{note.contribution.reference}/take/"
    answer = plan_pages.client_for(plans.manager(section.plan)).post(path, sent)
    assert answer.status_code == 409
    assert "Écrite sur la révision 1" in answer.content.decode()
    note.refresh_from_db()
    assert (note.resolution, Link.objects.count()) == (NoteResolution.WAITING, 0)


def test_notes_are_exported_with_their_outcome(section: Section) -> None:
    note = plan_pages.note(section, passage="Le réservoir")
    notes_actions.answer_note(
        note=note, user=plans.manager(section.plan), resolution=NoteResolution.ANSWERED, words="Oui."
    )
    plan_pages.submit_note(section, text="Pas encore lue.")
    search.work()
    place = section.plan.territory.slug
    answer = plan_pages.client_for().get(f"/api/v1/fiches?territory={place}&kind=note&format=csv")
    text = answer.getvalue().decode()
    assert [section.contribution.reference in text, "answered" in text, "Pas encore lue." in text] == [
        True,
        True,
        False,
    ]


def test_notes_that_wait_for_an_answer_are_listed_the_oldest_first(section: Section) -> None:
    client = plan_pages.client_for(plans.manager(section.plan))
    path = f"/plans/{section.plan.slug}/notes/"
    assert "Toutes les notes ont reçu une réponse" in plan_pages.page(client, path)
    first, second = plan_pages.note(section, text="La première."), plan_pages.note(section, text="La seconde.")
    html = plan_pages.page(client, path)
    assert html.index(first.contribution.title) < html.index(second.contribution.title)


def test_a_note_without_an_account_has_no_name_anywhere(client: Client, section: Section) -> None:
    send(section, email="moi@bron.example")
    note = Note.objects.get()
    lifecycle_actions.publish(contribution=note.contribution, by=rules.Principal(user=plans.manager(section.plan)))
    pages = [f"/n/{note.contribution.reference}/", f"/s/{section.contribution.reference}/"]
    assert ["moi@bron.example" in plan_pages.page(client, path) for path in pages] == [False, False]


def test_a_note_does_not_reveal_the_text_of_an_archived_section(section: Section) -> None:
    note = plan_pages.change(section)
    path = f"/n/{note.contribution.reference}/"
    assert "Le réservoir tient" in plan_pages.page(plan_pages.client_for(), path)
    sections_actions.archive_section(section=section, user=plans.manager(section.plan))
    html = plan_pages.page(plan_pages.client_for(), path)
    assert ["Le réservoir tient" in html, section.contribution.title in html] == [False, False]


def test_an_adopted_change_keeps_the_review_period_that_no_page_shows() -> None:
    section = plans.section(review_months=6)
    note = plan_pages.change(section)
    client = plan_pages.client_for(plans.manager(section.plan))
    html_forms.submit(client, f"/n/{note.contribution.reference}/take/", "Intégrer au plan")
    section = Section.objects.get(pk=section.pk)
    assert (section.contribution.text, section.review_months) == (plan_pages.OTHER_TEXT, 6)


def test_an_applied_note_leaves_none_of_its_words_once_erased(section: Section) -> None:
    note = plan_pages.change(section)
    words, reference = note.contribution.title, section.contribution.reference
    client = plan_pages.client_for(plans.manager(section.plan))
    html_forms.submit(client, f"/n/{note.contribution.reference}/take/", "Intégrer au plan")
    assert words in plan_pages.page(plan_pages.client_for(), f"/s/{reference}/")
    lifecycle_actions.erase(contribution=note.contribution, by=rules.Principal(author_of=note.contribution.uid))
    for url in (f"/s/{reference}/", f"/s/{reference}/versions/"):
        assert words not in plan_pages.page(plan_pages.client_for(), url)


def test_a_message_typed_on_a_proposal_is_carried_to_its_answer(section: Section) -> None:
    note = plan_pages.change(section)
    client = plan_pages.client_for(plans.manager(section.plan))
    page = html_forms.submit(client, f"/n/{note.contribution.reference}/take/", "Répondre ou", answer="Plus tard.")
    note.refresh_from_db()
    assert (page.status_code, note.answer) == (200, "")
    html_forms.submit(client, page, "Envoyer la réponse", fate=NoteResolution.DECLINED)
    note.refresh_from_db()
    assert (note.resolution, note.answer) == (NoteResolution.DECLINED, "Plus tard.")


def test_a_proposal_that_is_corrected_after_it_was_applied_awaits_a_new_decision(section: Section) -> None:
    note, manager = plan_pages.change(section), plans.manager(section.plan)
    client, url = plan_pages.client_for(manager), f"/n/{note.contribution.reference}/"
    html_forms.submit(client, f"{url}take/", "Intégrer au plan", answer="Merci, bonne idée.")
    note.refresh_from_db()
    author = rules.Principal(author_of=note.contribution.uid)
    notes_actions.revise_note(note=note, text="Elle est inondable.", by=author, proposed="Aller à la halle.")
    note.contribution.refresh_from_db()
    lifecycle_actions.publish(contribution=note.contribution, by=rules.Principal(user=manager))
    page = plan_pages.page(plan_pages.client_for(), url)
    assert ["halle" in page, "Intégrée au plan" in page, "bonne idée" in page] == [True, False, False]
    assert url in plan_pages.page(client, f"/plans/{section.plan.slug}/notes/")
    html_forms.submit(client, f"{url}take/", "Intégrer au plan")
    section.contribution.refresh_from_db()
    assert "halle" in section.contribution.text
