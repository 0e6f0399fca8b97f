"""The panel: invited once, reminded when late, codes renewed without a second participant."""

import io
from datetime import timedelta

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile
from django.db import connection
from django.test.utils import CaptureQueriesContext

from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import ContactDetails
from boucle.foundation.lifecycle.models import ContactReading
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots import codes
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.enums import Access, ItemType
from boucle.together.consultations.models import Consultation, Panellist
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.panel import imports, paper_letters, turnout
from boucle.together.consultations.panel.import_views import PanelImporter
from boucle.together.consultations.rounds import actions as rounds_actions
from tests import import_pages, scenes
from tests.factories import accounts, panels
from tests.factories import consultations as consultations_factories
from tests.foundation.files.workbooks import mark_xlsx, write_xlsx
from tests.roles import read_main
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.panel_helpers import code_in, send_list

pytestmark = pytest.mark.django_db


def panel_of(row: Consultation, number: int = 3) -> list[panel_actions.Invitation]:
    return consultations_factories.invited(row, number)


@scenes.scene
def row() -> Consultation:
    return consultations_factories.consultation(access=Access.PANEL)


def test_one_person_is_invited_once_and_the_email_is_sent_with_the_round(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    sent = {"name": "Personne inventée", "email": "un@exemple.fr"}
    for sentence in ("the email is sent when the next round opens", "is invited already"):
        page = client.post(consultation_url(row, "panel"), sent, follow=True)
        assert sentence in page.content.decode()
    consultations_factories.invited(row, 1)
    assert not OutgoingEmail.objects.exists()  # its link would lead to nothing to do
    consultations_factories.open_round(row)
    page = client.post(consultation_url(row, "panel"), {"email": "deux@exemple.fr"}, follow=True)
    assert "the email is queued" in page.content.decode()
    emails = OutgoingEmail.objects.filter(template=Template.PANEL_INVITATION)
    assert [codes.normalize_code(code_in(email)) != "" for email in emails] == [True, True, True]
    emails.update(error_type="post")
    assert client.get(consultation_url(row, "panel")).text.count("message not sent") == 3


def test_a_long_panel_is_paged_and_only_the_contacts_shown_are_logged(row: Consultation) -> None:
    panel_of(row, 22)
    client = client_for(consultations_factories.facilitator(row))

    invited = read_main(client.get(consultation_url(row, "panel"))).get("region", "Everybody invited")

    assert len(invited.all("row")) == ContactReading.objects.count() == 20
    following = read_main(client.get(invited.get("link", "Next")["href"]))
    assert len(following.get("region", "Everybody invited").all("row")) == 2


@pytest.mark.parametrize(
    ("form_data", "sentence"),
    [({}, "Enter a name or an email address."), ({"name": "X", "email": "pas une adresse"}, "Enter a valid email")],
)
def test_an_empty_invitation_is_rejected_and_the_input_preserved(
    row: Consultation, form_data: dict[str, str], sentence: str
) -> None:
    answer = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "panel"), form_data)
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert all(value in answer.content.decode() for value in form_data.values())


def test_somebody_without_an_address_is_led_to_their_letter_and_the_code_opens(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    to_letters = client.post(consultation_url(row, "panel"), {"name": "Voisine du 4e"})["Location"]
    somebody = Panellist.objects.get()
    assert to_letters == consultation_url(row, "letters") + f"?who={somebody.pk}"
    printed = client.post(to_letters, {"who": [somebody.pk]})
    code = printed.context["letters"][0]["code"]
    assert code in printed.content.decode() and "<svg" in printed.content.decode()
    assert printed["Cache-Control"] and "no-store" in printed["Cache-Control"]
    assert consultations_queries.find_panellist_by_code(code) == somebody
    again = client.post(to_letters, {"who": [somebody.pk]}).context["letters"][0]["code"]
    assert (
        consultations_queries.find_panellist_by_code(code),
        consultations_queries.find_panellist_by_code(again),
    ) == (somebody, somebody)


def test_letters_for_nobody_are_refused(row: Consultation) -> None:
    page = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "letters"), follow=True)
    assert "Tick at least one person." in page.content.decode()


def test_a_preview_invites_nobody_and_unknown_columns_can_be_chosen() -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row)
    client, url = client_for(consultations_factories.facilitator(row)), consultation_url(row, "panel_list")
    page = client.post(url, {"text": "Qui;Joindre;Accord\nAnne;anne@exemple.fr;oui\nBob;bob@exemple.fr;non"})
    assert page.status_code == 422 and "A name or an email is needed." in page.text
    data = {"content": page.context["carried"]["file_content"], "column_0": "name", "column_1": "email"}
    assert [each.outcome == "new" for each in client.post(url, data).context["report"].rows] == [True, False]
    assert not row.panel.exists() and not OutgoingEmail.objects.filter(template=Template.PANEL_INVITATION).exists()
    client.post(url, {**data, "go": "1"})
    assert list(row.panel.values_list("contact__name", "contact__email")) == [("Anne", "anne@exemple.fr")]


def test_a_list_import_reports_row_by_row_and_reruns_without_duplicates(row: Consultation) -> None:
    text = "Nom;Courriel;Groupe\nAnne;anne@exemple.fr;Soins\nBob;;Soins\nRien;pas-une-adresse;Secours\n;;Secours\n"
    page = send_list(row, text=text)
    assert import_pages.count(page) == {"new": 2, "left_out": 2}
    html = page.content.decode()
    assert "“pas-une-adresse” is not an email address." in html and "Neither a name nor an email" in html
    assert [group.name for group in row.groups.all()] == ["Soins"]
    page = send_list(row, text=text)
    assert import_pages.count(page) == {"known": 2, "left_out": 2}
    assert row.panel.count() == 2


def test_people_who_share_an_address_each_get_an_invitation_and_withdrawn_rows_none(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    client.post(consultation_url(row, "panel"), {"email": "bodin@exemple.fr"})
    lines = [["Nom", "Courriel"], *([name, "bodin@exemple.fr"] for name in ("Jean Bodin", "Marie Bodin", "BODIN Jean"))]
    workbook = mark_xlsx(write_xlsx({"Panel": [*lines, ["Paul"], ["Inès"]]}), hidden=[5], struck=6, commented=2)
    page = send_list(row, file=SimpleUploadedFile("panel.xlsx", workbook))
    assert import_pages.count(page) == {"new": 1, "known": 2, "left_out": 2}
    assert page.text.count("Each gets their own link") == 1 and "Fermé" in page.text
    assert list(row.panel.values_list("contact__name", flat=True)) == ["Jean Bodin", "Marie Bodin"]
    consultations_factories.open_round(row)
    assert len({code_in(email) for email in OutgoingEmail.objects.filter(template=Template.PANEL_INVITATION)}) == 2


def test_a_file_of_windows_is_read_like_what_is_pasted(row: Consultation) -> None:
    file = SimpleUploadedFile("gens.csv", "nom,mail\nÉlodie,e@exemple.fr\n".encode("cp1252"))
    send_list(row, file=file)
    contact = row.panel.get().contact
    assert contact is not None and (contact.name, contact.email) == ("Élodie", "e@exemple.fr")


@pytest.mark.parametrize(
    ("text", "sentence"),
    [
        ("", "Paste a list, or choose a file."),
        ("juste une ligne", "The first row must name at least two columns, such as name and email."),
        ("nom;mail\n", "The list contains only the header row."),
        ("nom;mail\n" + "a;b\n" * 2001, "This list has more than 2000 rows: split it."),
    ],
)
def test_an_invalid_list_is_rejected_and_the_input_preserved(row: Consultation, text: str, sentence: str) -> None:
    answer = client_for(consultations_factories.facilitator(row)).post(
        consultation_url(row, "panel_list"), {"text": text}
    )
    assert answer.status_code == 422
    assert sentence in answer.content.decode()
    assert text.strip()[:20] in answer.content.decode()


def test_rows_that_are_broken_are_set_aside_alone(in_english: None) -> None:
    long = "x" * 81
    people = panels.parse_people(
        io.BytesIO(f"name;email\nAnne;a@exemple.fr;trop\n{long};b@exemple.fr\nBob;bob@exemple.fr\n".encode())
    )
    assert [person.problem for person in people] == [
        "This row has more cells than the first line has columns.",
        "Shorten the name, or the group: 80 characters at most.",
        "",
    ]


def test_only_the_late_are_reminded_and_once_a_day() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=False)
    first, second, gone = panel_of(row)
    round_ = consultations_factories.open_round(row)
    participant = answers.get_or_create_participant(code=first.code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=7)
    answers.submit_ballot(participant=participant, code=first.code)
    panel_actions.opt_out(panellist=gone.panellist)
    client = client_for(consultations_factories.facilitator(row))
    assert "1 reminder is queued." in client.post(consultation_url(row, "panel_remind"), follow=True).content.decode()
    assert "reminded today already" in client.post(consultation_url(row, "panel_remind"), follow=True).content.decode()
    emails = OutgoingEmail.objects.filter(template=Template.PANEL_REMINDER)
    assert [email.contact_id for email in emails] == [second.panellist.contact_id]
    with clock.freeze(clock.now() + timedelta(days=1)):
        assert panel_actions.remind_nonrespondents(round=round_, user=consultations_factories.facilitator(row)) == 1


def test_nobody_is_late_before_a_round_opens(row: Consultation) -> None:
    panel_of(row)
    page = client_for(consultations_factories.facilitator(row)).post(consultation_url(row, "panel_remind"), follow=True)
    assert "No round is open: nobody is late." in page.content.decode()


def test_a_renewed_code_opens_beside_the_lost_one(row: Consultation) -> None:
    lost = panel_of(row)[0]
    consultations_factories.open_round(row)
    client = client_for(consultations_factories.facilitator(row))
    page = client.post(consultation_url(row, "panel_renew", lost.panellist.pk), follow=True)
    assert "Earlier links still work." in page.content.decode()
    fresh = code_in(OutgoingEmail.objects.order_by("-pk")[0])
    assert (
        consultations_queries.find_panellist_by_code(fresh)
        == consultations_queries.find_panellist_by_code(lost.code)
        == lost.panellist
    )


def test_with_a_linking_key_the_participant_follows_the_new_code() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=False)
    somebody = panel_of(row)[0]
    round_ = consultations_factories.open_round(row)
    participant = answers.get_or_create_participant(code=somebody.code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=7)
    answers.submit_ballot(participant=participant, code=somebody.code)
    renewed = panel_actions.issue_extra_code(
        panellist=Panellist.objects.get(pk=somebody.panellist.pk), user=consultations_factories.facilitator(row)
    )
    assert answers.get_or_create_participant(code=renewed.code) == participant


def test_whoever_stops_is_shown_and_can_be_replaced() -> None:
    row = consultations_factories.consultation(access=Access.PANEL, is_anonymous=False)
    gone = panel_of(row)[0]
    client = client_for(consultations_factories.facilitator(row))
    page = client.post(consultation_url(row, "panel_leave", gone.panellist.pk), follow=True)
    assert "dropped out on" in page.content.decode() and "Replace" in page.content.decode()
    assert page.context["people"].total.left == 1
    with pytest.raises(NotAllowedError, match="This invitation has expired"):
        answers.get_or_create_participant(code=gone.code)


def test_people_of_another_consultation_are_not_found() -> None:
    row, other = (
        consultations_factories.consultation(access=Access.PANEL),
        consultations_factories.consultation(access=Access.PANEL),
    )
    elsewhere = panel_of(other)[0].panellist
    client = client_for(consultations_factories.facilitator(row))
    for route in ("panel_leave", "panel_renew"):
        assert client.post(consultation_url(row, route, elsewhere.pk)).status_code == 404


def test_a_closed_consultation_invites_nobody(in_english: None) -> None:
    row = consultations_factories.consultation()
    consultations_factories.open_round(row)
    row = consultations_factories.close(row)
    with pytest.raises(NotAllowedError, match="This consultation is closed"):
        panel_actions.invite_person(
            consultation=row, user=consultations_factories.facilitator(row), details=ContactDetails(name="Anne")
        )


def test_a_stranger_does_none_of_it(row: Consultation) -> None:
    somebody, panellist = accounts.stranger(), panel_of(row)[0].panellist
    round_ = consultations_factories.open_round(row)
    for forbidden in (
        lambda: panel_actions.invite_person(consultation=row, user=somebody, details=ContactDetails(name="Anne")),
        lambda: imports.invite_many(consultation=row, user=somebody, people=[]),
        lambda: panel_actions.remind_nonrespondents(round=round_, user=somebody),
        lambda: panel_actions.issue_extra_code(panellist=panellist, user=somebody),
        lambda: paper_letters.issue_letter_codes(panellists=[panellist], user=somebody),
        lambda: panel_actions.remove_panellist(panellist=panellist, user=somebody),
    ):
        with pytest.raises(ForbiddenError):
            forbidden()
    client = client_for(somebody)
    for route, rest in (
        ("panel_list", ()),
        ("panel_group", ()),
        ("panel_remind", ()),
        ("panel_leave", (panellist.pk,)),
    ):
        assert client.post(consultation_url(row, route, *rest)).status_code == 403


def test_groups_are_counted_against_the_territory(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    client.post(consultation_url(row, "panel_group"), {"name": "Soins", "population": "120"})
    assert client.post(consultation_url(row, "panel_group"), {"name": ""}).status_code == 422
    group = row.groups.get()
    came = consultations_factories.invited(row, 2, group=group)[0]
    consultations_factories.invited(row, 1)
    round_ = consultations_factories.open_round(row)
    participant = answers.get_or_create_participant(code=came.code)
    answers.save_answer(participant=participant, item=round_.asked.get().item, value=3)
    answers.submit_ballot(participant=participant, code=came.code)
    found = turnout.count_turnout(row, round_)
    assert [(str(line.group), line.population, line.invited, line.came, line.sent) for line in found.lines] == [
        ("Soins", 120, 2, 1, 1),
        ("None", None, 1, 0, 0),
    ]
    assert (found.total.invited, found.total.sent, found.others) == (3, 1, 0)


def test_reading_names_and_addresses_is_logged_and_counting_people_is_not(row: Consultation) -> None:
    user = consultations_factories.facilitator(row)
    client = client_for(user)
    named = panel_actions.invite_person(
        consultation=row, user=user, details=ContactDetails(name="Voisine du 4e")
    ).panellist
    panel_of(row, 2)
    client.get(consultation_url(row, "facilitate"))
    assert ContactReading.objects.count() == 0
    client.get(consultation_url(row, "panel"))
    assert ContactReading.objects.filter(reader=user).count() == 3
    client.get(consultation_url(row, "letters"))
    client.post(consultation_url(row, "letters"), {"who": [named.pk]})
    assert ContactReading.objects.filter(reader=user, contact=named.contact).count() == 3
    client_for(accounts.stranger()).get(consultation_url(row, "panel"))
    assert ContactReading.objects.count() == 5


def test_query_count_does_not_grow_with_the_panel(row: Consultation) -> None:
    client = client_for(consultations_factories.facilitator(row))
    panel_of(row, 2)
    counts = []
    for _ in range(2):
        with CaptureQueriesContext(
            connection,
        ) as queries:
            client.get(consultation_url(row, "panel"))
        counts.append(len(queries))
        panel_of(row, 8)
    assert counts[0] == counts[1]


def test_the_questions_follow_each_letter_and_a_blank_ballot_can_be_copied(row: Consultation) -> None:
    items = [
        consultations_factories.item(
            row, ItemType.SCALE, settings={"scale": [0, 4], "ends": ["pas du tout", "tout à fait"]}
        ),
        consultations_factories.item(
            row, ItemType.CHOICE, settings={"options": ["la commune", "la préfecture"], "most": 2}
        ),
        consultations_factories.item(row, ItemType.RANKING, settings={"options": ["un", "deux"]}),
        consultations_factories.item(
            row, ItemType.PLACEMENT, settings={"axes": [["seul", "ensemble"], ["après", "avant"]]}
        ),
        consultations_factories.item(row, ItemType.ESTIMATE, settings={"unit": "heures"}),
        consultations_factories.item(row, ItemType.OPEN),
        consultations_factories.item(row, ItemType.STATEMENT),
        consultations_factories.item(row, ItemType.OPTION, cost=4000),
    ]
    client = client_for(consultations_factories.facilitator(row))
    assert "Plan the round first" in client.get(consultation_url(row, "blank_sheet")).content.decode()
    client.post(consultation_url(row, "panel"), {"name": "Voisine du 4e"})
    rounds_actions.plan_round(consultation=row, user=consultations_factories.facilitator(row), items=items)
    blank = client.get(consultation_url(row, "blank_sheet")).content.decode()
    emails = client.post(consultation_url(row, "letters"), {"who": [Panellist.objects.get().pk]}).content.decode()
    for page in (blank, emails):
        assert all(item.text in page for item in items)
        assert "<span>0</span><span>1</span><span>2</span><span>3</span><span>4</span>" in page
        assert "la préfecture" in page and "Tick 2 boxes at most." in page and "4000 euros" in page
    assert client_for(accounts.stranger()).get(consultation_url(row, "blank_sheet")).status_code == 403


def test_a_refusal_in_a_corrected_list_removes_the_panellist_and_a_blank_only_warns(row: Consultation) -> None:
    for answers_given in (("oui", "oui", "oui"), ("non", "", "oui")):
        lines = "Nom;Mail pro;Mail perso;Accord\nIda;;i@example.org;{}\nLuc;l@example.org;;{}\nEva;e@example.org;;{}"
        people = panels.parse_people(io.BytesIO(lines.format(*answers_given).encode()))
        rows = imports.invite_many(consultation=row, user=consultations_factories.facilitator(row), people=people)
    assert [bool(each.notes) for each in rows] == [True, True, False]
    assert list(row.panel.filter(is_struck=True).values_list("contact__email", flat=True)) == ["i@example.org"]


def test_a_list_is_undone_until_invitations_leave(row: Consultation) -> None:
    client, text = client_for(consultations_factories.facilitator(row)), "Nom;Groupe\nAnne;Soins\nBob;Soins"
    import_pages.undo(client, send_list(row, text=text))
    assert not row.panel.exists()
    report = send_list(row, text=text)
    assert import_pages.count(send_list(row, text=text.replace("Soins", "Élus"), corrects="on")) == {"updated": 2}
    consultations_factories.open_round(row)
    assert "no longer be undone" in import_pages.undo(client, report).text and row.panel.exists()


def test_neither_an_older_list_nor_another_worksheet_overrides_a_refusal(row: Consultation) -> None:
    for answer in ("oui", "non"):
        send_list(row, text=f"Nom;Mail;Accord\nIda;i@example.org;{answer}")
    head, zoe = ["Nom", "Mail"], ["Zoé", "z@example.org"]
    book = write_xlsx({"Panel": [head, ["Ida", "i@example.org"], zoe, ["Luc", "l@example.org"]], "Refus": [head, zoe]})
    importer = PanelImporter(row, consultations_factories.facilitator(row))
    sheet = importer.read(io.BytesIO(book), worksheet="Panel")
    importer.mapping, importer.options = importer.guess_mapping(sheet), {"corrects": False}
    report = importer.run(sheet, is_dry_run=False)
    assert [each.outcome for each in report.rows] == ["left_out", "left_out", "new"] and "Panel (1)" in report.notes[-1]
