"""The standing panel: joining, successive invitations, results and leaving."""

from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from boucle.after.lessons.models import Lesson
from boucle.after.lessons.steps.actions import lessons
from boucle.before.plans.notes import actions as notes_actions
from boucle.during.crisis.models import NeighbourSite
from boucle.during.crisis.neighbour_sites.actions import sites
from boucle.foundation.core import clock, http_client
from boucle.foundation.lifecycle.actions import ContactDetails, purge_contacts
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.foundation.territories import actions as territories_actions
from boucle.together.consultations.enums import Access
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import actions, queries, representation
from boucle.together.workshops.models import Lab, LabMember, LabSubject
from tests import scenes
from tests.during.crisis.neighbour_sites.neighbour_sites_helpers import Network
from tests.factories import accounts, consultations, contributions, mutual_aid, plans, workshops
from tests.factories.search import work
from tests.html_forms import submit
from tests.together.visits import deliver, read, signed_in
from tests.together.workshops.clients import join, press


@scenes.scene
def user():
    return accounts.coordinator(mutual_aid.place())


@scenes.scene
def lab(user):
    submit(
        signed_in(user), reverse("workshops:lab_settings", args=[user.scopes.get().territory.slug]), purpose="Tester"
    )
    return Lab.objects.get()


def url(name, lab, *more):
    return reverse(f"workshops:{name}", args=[lab.territory.slug, *more])


def add(lab, user, name, group="residents"):
    return actions.save_member(
        lab=lab, user=user, details=ContactDetails(name, f"{name.lower()}@example.org"), group=group
    )


def invite(lab, user, row):
    return actions.invite(lab=lab, user=user, contribution=row.contribution, groups=LabGroup.values)


def test_a_sign_up_counts_once_confirmed_and_is_otherwise_purged(lab, client):
    for name, email in [("Ana", "ana@example.org"), ("Autre", "ana@example.org"), ("Bob", "bob@example.org")]:
        assert (
            submit(client, url("lab_join", lab), name=name, email=email, group="residents", consent="on").status_code
            == 302
        )
    path = OutgoingEmail.objects.filter(template="lab_news").earliest("pk").once["private_path"]
    assert "Confirmer" in read(path) and not queries.select_members(lab)
    assert client.get(f"{path[:-1]}x/").status_code == 404
    client.post(path, {"do": "confirm"})
    with clock.freeze(clock.now() + timedelta(days=9)):
        purge_contacts()
    assert [(each.contact.name, each.is_confirmed) for each in lab.members.all()] == [("Ana", True)]


def test_inviting_again_reaches_only_newcomers_and_leaving_stops_the_emails(lab, user, client):
    ana, delphi = (
        add(lab, user, "Ana"),
        consultations.consultation(territory=lab.territory, user=user, access=Access.PANEL),
    )
    invite(lab, user, delphi)
    add(lab, user, "Bob", "professionals")
    add(lab, user, "Eve")
    assert invite(lab, user, delphi).people == 2
    assert [each.group.name for each in delphi.panel.all()] == ["Habitants", "Professionnels", "Habitants"]
    with pytest.raises(NotAllowedError, match="personne à inviter"):
        invite(lab, user, delphi)
    client.post(queries.build_private_path(ana), {"do": "leave"})
    consultations.open_round(delphi)
    assert {each.contact.name for each in OutgoingEmail.objects.filter(template="panel_invitation")} == {"Bob", "Eve"}


def test_only_invited_members_get_a_workshops_link_and_staff_learn_who_has_no_email(lab, user):
    ana, bob, staff = add(lab, user, "Ana"), add(lab, user, "Bob", "professionals"), signed_in(user)
    submit(staff, url("lab_add", lab), name="Odile", group="residents", phone="0639980001", consent="on")
    workshop, _user = workshops.workshop(place=lab.territory)
    done = submit(staff, url("lab_invite", lab), contribution=workshop.pk, groups="residents")
    assert "Odile" in staff.get(done.url).text
    assert workshop.code in deliver(OutgoingEmail.objects.get(dedupe__contains=":invite:"))
    pages = [queries.build_private_path(ana), queries.build_private_path(bob), url("lab", lab)]
    assert [workshop.code in read(page) for page in pages] == [True, False, False]


def test_the_panel_sees_what_changed_without_the_words_of_a_private_plan(lab, user):
    add(lab, user, "Ana")
    row = consultations.consultation(territory=lab.territory, user=user)
    with pytest.raises(NotAllowedError, match="Ouvrez"):
        invite(lab, user, row)
    consultations.open_round(row)
    invite(lab, user, row)
    consultations.close(row)
    section = plans.draft(plans.plan(lab.territory, user=user, is_open=False))
    notes_actions.propose_change(
        section=section,
        user=user,
        source=row.contribution,
        reason="Avis",
        proposed="Clé du dépôt",
        revision=section.contribution.number,
        accept=True,
    )
    for _ in range(2):
        submit(signed_in(user), url("lab_outcome", lab, lab.activities.get().pk), outcome="Une tournée est prévue.")
    [change] = queries.list_changes(lab.activities.get())
    assert change.tone == "success"
    for text in (read(url("lab", lab)), OutgoingEmail.objects.get(dedupe__contains=":outcome:").once["body"]):
        assert "Une tournée est prévue." in text and change.status in text
        assert section.contribution.title not in text and "Clé du dépôt" not in text


def test_members_are_private_and_a_corrected_address_revokes_the_link(lab, user, client):
    ana = add(lab, user, "Ana")
    with pytest.raises(NotAllowedError, match="déjà"):
        add(lab, user, "ANA")
    submit(signed_in(user), url("lab_member", lab, ana.pk), email="anna@example.org")
    assert client.get(queries.build_private_path(ana)).status_code == 404
    assert "anna@" in signed_in(user).get(url("lab_members", lab)).text
    assert (
        signed_in(accounts.coordinator(contributions.commune("Oullins"))).get(url("lab_members", lab)).status_code
        == 403
    )


def test_staff_confirm_spouses_who_share_an_address_and_each_email_names_its_member(lab, user):
    for name in ("Ana Roy", "Luc Roy", "ROY Ana"):
        actions.sign_up(lab=lab, details=ContactDetails(name, "roy@example.org"), group="residents")
    staff = signed_in(user)
    assert "Luc Roy" in staff.get(url("lab_members", lab)).text
    staff.post(url("lab_members", lab), {"waiting": [each.pk for each in lab.members.all()]})
    assert queries.select_members(lab).count() == 2
    for member in lab.members.all():
        body = deliver(OutgoingEmail.objects.get(contact=member.contact, dedupe__contains=":welcome:"))
        assert f"Bonjour {member.contact.name}," in body and queries.build_private_path(member) in body


def test_a_changed_meeting_reaches_everybody_once_and_replaces_unsent_news(lab, user):
    made, facilitator = workshops.workshop(place=lab.territory)
    add(lab, user, "Ana")
    add(lab, user, "Bob")
    invite(lab, user, made)
    add(lab, user, "Eve")
    join(made, "Ana", email="ana@example.org")
    join(made, "Héron")
    staff, queued = signed_in(user), OutgoingEmail.objects.filter(dedupe__contains="workshop_date")
    assert "vous-même : Héron" in press(staff, made, "meeting", where="Mairie")
    settings_url = reverse("workshops:settings", args=[made.contribution.reference])
    submit(staff, settings_url, where="Gymnase", held_at="2040-03-12T09:00")
    recipients = sorted((each.contact or each.user).email for each in queued)
    assert recipients == sorted(["ana@example.org", "bob@example.org", facilitator.email])
    assert all("Gymnase" in body and "12 mars" in body for body in map(deliver, queued))
    submit(staff, settings_url, title="Autre titre")
    assert queued.all().count() == 3
    submit(staff, settings_url, held_at="")
    body = deliver(queued.filter(template="workshop_date").latest("pk"))
    assert "date à confirmer" in body and ".ics" not in body


def test_an_import_keeps_spouses_apart_skips_refusals_and_can_be_undone(lab, user):
    rows = (
        "Prénom;Nom;Courriel;Groupe;Accord\nAna;Roy;roy@example.org;;oui\nLuc;Roy;roy@example.org;Professionnel;oui\n"
        "ANA;ROY;roy@example.org;;oui\nEve;Pic;eve@;;oui\nBob;Pic;bob@example.org;;non\n"
    )
    staff, address = signed_in(user), url("lab_import", lab)
    staff.post(address, {"file": SimpleUploadedFile("panel.csv", rows.encode())})
    assert not lab.members.exists()
    done = staff.post(address, {"file": SimpleUploadedFile("panel.csv", rows.encode()), "consent": "on"})
    saved = queries.select_members(lab).values_list("contact__name", "group")
    assert list(saved) == [("Ana Roy", "residents"), ("Luc Roy", "professionals")]
    assert OutgoingEmail.objects.filter(template="lab_news").count() == 2
    staff.post(address, {"undo": done.context["undo_token"]})
    assert not lab.members.exists()


def test_a_member_sees_the_answer_to_their_subject_and_their_words_stay_private(lab, user, client):
    own, other = (queries.build_private_path(add(lab, user, name)) for name in ("Ana", "Bob"))
    for _ in range(2):
        submit(client, f"{own}subject/", text="Ma voisine est sourde")
    assert OutgoingEmail.objects.get(dedupe__startswith="lab-subject").user == user
    staff, address = signed_in(user), url("lab_answer", lab, LabSubject.objects.get().pk)
    assert "Ma voisine" in staff.get(url("lab_subjects", lab)).text
    assert signed_in(accounts.coordinator(contributions.commune("Oullins"))).get(address).status_code == 403
    submit(staff, address, answer="Un agent passera")
    assert "Un agent passera" in read(own) and "Un agent passera" not in read(other)
    submit(staff, address, public_title="Alerter sans sirène")
    assert "Un agent passera" in read(url("lab", lab)) and "Ma voisine" not in read(other)
    assert "Un agent passera" in deliver(OutgoingEmail.objects.get(dedupe__contains=":answer:"))


def test_the_town_sees_who_is_missing_and_a_draw_seats_the_rare_profile(lab, user):
    staff = signed_in(user)
    assert submit(staff, url("lab_settings", lab), wanted="3 locataires\n1 Locataire").status_code == 422
    submit(staff, url("lab_settings", lab), wanted="3 locataires\n2 jeunes")
    submit(staff, url("lab_add", lab), name="Odile", group="residents", profile="locataires", consent="on")
    for name in ("Ana", "Bob", "Eve"):
        add(lab, user, name)
    assert "Locataires (2)" in read(url("lab", lab))
    made, _user = workshops.workshop(place=lab.territory)
    for status in (302, 422):
        assert (
            submit(staff, url("lab_invite", lab), contribution=made.pk, groups="residents", places=2).status_code
            == status
        )
    page = staff.get(url("lab_members", lab), {"activity": lab.activities.get().pk})
    assert len(page.context["members"]) == 2 and "Odile" in page.text


def test_a_second_draw_makes_up_for_those_already_invited():
    lab = Lab(wanted=[["jeunes", 2], ["locataires", 8]])
    people = [LabMember(pk=pk, role=role) for pk, role in enumerate(["Locataire"] * 9 + ["Jeune"] * 2 + [""] * 9)]
    drawn = representation.draw_members(lab, people[5:], people[:5], seats=3, seed=1)
    assert [each.role for each in drawn] == ["Locataire", "Jeune", "Jeune"]


def test_a_labs_lesson_is_on_its_page_once_published_and_another_site_reads_it(lab, user, monkeypatch):
    monkeypatch.setattr(http_client, "fetch", Network().fetch)
    add(lab, user, "Ana")
    made, _user = workshops.workshop(place=lab.territory)
    invite(lab, user, made)
    workshops.step_under_way(made, user, 1)
    begin = reverse("lessons:begin", args=[lab.territory.slug]) + f"?activity={made.contribution.reference}"
    submit(signed_in(user), begin, title="Aucun jeune", raw="Notes")
    lesson = lessons.revise_lesson(lesson=Lesson.objects.get(), user=user, content={"happened": "Salle vide"})
    assert "Aucun jeune" not in read(url("lab", lab))
    lessons.publish_lesson(lesson=lesson, user=user)
    assert "Aucun jeune" in read(url("lab", lab))
    there = territories_actions.open_territory(territory=contributions.commune("Oullins"))
    reader, address = accounts.coordinator(there), reverse("lessons:neighbours", args=[there.slug])
    site = NeighbourSite(territory=there, name="Voisin", url=f"https://x.example/t/{lab.territory.slug}/")
    sites.save_site(site=site, user=reader)
    work()
    sites.poll_next_site()
    pages = [signed_in(reader).get(address, {"outcome": outcome}).text for outcome in ("", "failed", "worked")]
    assert ["Salle vide" in page for page in pages] == [True, True, False]
    assert signed_in(user).get(address).status_code == 403
