"""Replacement codes: each invitation has its own, one person answers once, and nothing links a name to an answer."""

from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.ballots.actions import answers, participants
from boucle.together.consultations.enums import Access, ItemType, Method
from boucle.together.consultations.models import Panellist, PanelPass, Participant, ParticipantPass, Round
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import emails
from tests.factories import consultations as consultations_factories
from tests.together.consultations.facilitate_helpers import client_for
from tests.together.consultations.panel_helpers import code_in

pytestmark = pytest.mark.django_db
LOST = "/take-part/lost/"


def answer(round_: Round, code: str, value: int = 7) -> Participant:
    participant = answers.get_or_create_participant(code=code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=value)
    answers.submit_ballot(participant=participant, code=code)
    return participant


def latest(somebody: Panellist) -> str:
    return code_in(OutgoingEmail.objects.filter(contact=somebody.contact).order_by("-pk")[0])


def test_a_lost_link_is_replaced_by_email_without_revealing_who_is_invited() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    somebody = consultations_factories.invited(row, 3)[0].panellist
    consultations_factories.open_round(row)
    before, client = OutgoingEmail.objects.count(), client_for()
    assert somebody.contact is not None
    known = client.post(LOST, {"email": somebody.contact.email.upper()})
    again = client.post(LOST, {"email": somebody.contact.email})
    unknown = client.post(LOST, {"email": "personne@exemple.fr"})
    assert known.content == unknown.content == again.content
    assert OutgoingEmail.objects.count() == before + 1  # not one for each press
    assert consultations_queries.find_panellist_by_code(latest(somebody)) == somebody
    assert client.post(LOST, {"email": "pas une adresse"}).status_code == 422


def test_panel_and_participant_hashes_differ_and_passes_identify_nobody() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    people = consultations_factories.invited(row, 6)
    first = consultations_factories.open_round(row)
    for one in people:
        answer(first, latest(one.panellist))
    consultations_factories.close_round(first)
    second = consultations_factories.open_round(row)
    assert people[0].panellist.contact is not None
    emails.resend_links(email=people[0].panellist.contact.email)
    for one in people:
        answer(second, latest(one.panellist))
    panel = set(PanelPass.objects.values_list("code_hash", flat=True)) | set(
        row.panel.values_list("code_hash", flat=True)
    )
    participants = set(ParticipantPass.objects.values_list("code_hash", flat=True)) | set(
        row.participants.values_list("code_hash", flat=True)
    )
    assert not panel & participants
    assert len({one.passes.count() for one in row.panel.all()}) == 1  # whoever lost their link is like the others
    consultations_factories.close_round(second)
    assert not OutgoingEmail.objects.filter(template=Template.PANEL_REMINDER).exists()


def test_one_person_sends_one_ballot_in_a_round_by_whichever_code() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, link_key=None)
    somebody = consultations_factories.invited(row, 2)[0]
    round_ = consultations_factories.open_round(row)
    other = latest(somebody.panellist)
    second = answers.get_or_create_participant(code=other)  # opened before the first one was sent
    answer(round_, somebody.code)
    answers.save_answer(participant=second, item=round_.asked.get().item, value=1)
    with pytest.raises(NotAllowedError):
        answers.submit_ballot(participant=second, code=other)
    third = panel_actions.issue_extra_code(
        panellist=somebody.panellist, user=consultations_factories.facilitator(row)
    ).code
    page = client_for().get(f"/take-part/{third}/")
    assert page.status_code == 200 and "Your answer is counted" in page.content.decode()
    answer(round_, somebody.code, 3)  # by their own link it may still change


def test_a_new_link_finds_the_answers_of_its_device_or_of_an_entered_code() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, link_key=None)
    one, other = consultations_factories.invited(row, 2)
    first = consultations_factories.open_round(row)
    client, elsewhere = client_for(), client_for()
    client.get(f"/take-part/{one.code}/")
    answer(first, one.code)
    consultations_factories.close_round(first)
    consultations_factories.open_round(row, [first.asked.get().item])
    fresh = latest(one.panellist)
    page = elsewhere.get(f"/take-part/{fresh}/")  # a scanner of mails, or another telephone
    assert "Did you answer an earlier round?" in page.content.decode()
    assert answers.get_or_create_participant(code=fresh) != answers.get_or_create_participant(code=one.code)
    assert elsewhere.post(f"/take-part/{fresh}/former/", {"code": other.code}).status_code == 422
    client.get(f"/take-part/{fresh}/")
    assert answers.get_or_create_participant(code=fresh) == answers.get_or_create_participant(code=one.code)
    third = panel_actions.issue_extra_code(panellist=one.panellist, user=consultations_factories.facilitator(row)).code
    assert elsewhere.get(f"/take-part/{third}/", follow=True).status_code == 200
    assert elsewhere.post(f"/take-part/{third}/former/", {"code": one.code.lower()}).status_code == 302
    assert answers.get_or_create_participant(code=third) == answers.get_or_create_participant(code=one.code)
    assert Participant.objects.count() == 1


def test_a_delphi_finds_each_person_by_their_latest_email_until_it_closes() -> None:
    row = consultations_factories.consultation(access=Access.PANEL)
    people = [each.panellist for each in consultations_factories.invited(row, 7)]
    item = consultations_factories.item(row)
    for _number in range(2):
        round_ = consultations_factories.open_round(row, [item])
        for person, value in zip(people, (8, 9, 7, 8, 2, 3, 1), strict=True):
            answer(round_, latest(person), value)  # no cookie, as on another device
        consultations_factories.close_round(round_)
    consultations_factories.close(row)
    row.refresh_from_db()
    assert (row.link_key, [each.sheets.count() for each in row.participants.all()]) == (None, [2] * 7)
    lines = b"".join(client_for().get(f"/c/{row.contribution.reference}/results/answers.csv")).splitlines()[1:]
    assert len({line.split(b",")[0] for line in lines}) == 7


def test_whoever_began_to_vote_on_a_map_gets_no_second_participant() -> None:
    row = consultations_factories.consultation(Method.OPINIONS, access=Access.PANEL)
    somebody = consultations_factories.invited(row, 2)[0]
    round_ = consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.STATEMENT)])
    answers.get_or_create_participant(code=somebody.code)
    with pytest.raises(participants.AlreadyAnsweredError):
        answers.get_or_create_participant(code=latest(somebody.panellist))
    with clock.freeze(clock.now() + timedelta(days=1)):
        panel_actions.remind_nonrespondents(round=round_, user=consultations_factories.facilitator(row))
    reminders = {one.contact_id: one.once for one in OutgoingEmail.objects.filter(template=Template.PANEL_REMINDER)}
    assert reminders[somebody.panellist.contact_id] == {"name": ""}  # a link that would open nothing is not written
    assert sum("private_path" in once for once in reminders.values()) == 1


def test_an_open_vote_takes_one_answer_per_device_and_shows_what_was_checked() -> None:
    row = consultations_factories.consultation(Method.VOTE)
    consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    client, join = client_for(), f"/c/{row.contribution.reference}/join/"
    client.post(join)
    for _again in range(2):
        assert "This device is already taking part" in client.post(join).content.decode()
    assert Participant.objects.count() == 1
    client_for().post(join)
    assert Participant.objects.count() == 2
    consultations_factories.close(row)
    for page, expected in (("", "one answer per device"), ("report/", "One answer for each device")):
        assert expected in client.get(f"/c/{row.contribution.reference}/results/{page}").content.decode()


def test_where_a_code_comes_by_mail_an_address_answers_once() -> None:
    row = consultations_factories.consultation(Method.VOTE, access=Access.MAIL)
    round_ = consultations_factories.open_round(row, [consultations_factories.item(row, ItemType.PROPOSAL)])
    join = f"/c/{row.contribution.reference}/join/"
    door = client_for().get(f"/c/{row.contribution.reference}/").content.decode()
    assert f'action="{join}"' in door and "Your code comes by email." in door
    page = client_for().post(join)  # the button of the consultation's page
    assert 'type="email"' in page.content.decode()
    for email in ("une@exemple.fr", "Une@exemple.fr", "deux@exemple.fr"):
        assert client_for().post(join, {"drawn": "", "email": email}).status_code == 200
    assert client_for().post(join, {"drawn": "", "email": ""}).status_code == 422
    assert (row.panel.count(), Participant.objects.count()) == (2, 0)
    somebody = row.panel.order_by("pk")[0]
    answer(round_, code_in(OutgoingEmail.objects.filter(contact=somebody.contact).order_by("pk")[0]), 1)
    with pytest.raises(participants.AlreadyAnsweredError):
        answers.get_or_create_participant(code=latest(somebody))
    with pytest.raises(NotAllowedError):
        answers.join_consultation(consultation=row)
    assert codes.normalize_code(latest(row.panel.order_by("pk")[1]))
