"""The standing panel: joining, successive invitations, results and leaving."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.before.plans.notes import actions as notes_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails, purge_contacts
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations.enums import Access
from boucle.together.workshops.enums import LabGroup
from boucle.together.workshops.lab import actions, queries
from boucle.together.workshops.models import Lab
from tests.factories import accounts, consultations, contributions, mutual_aid, plans, workshops
from tests.together.visits import deliver, read, signed_in, submit


@pytest.fixture
def user(db):
    return accounts.coordinator(mutual_aid.place())


@pytest.fixture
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
