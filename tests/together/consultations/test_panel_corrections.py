"""A corrected list updates the panel when that is safe, and never invites anybody twice."""

from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries as consultations_queries
from boucle.together.consultations.ballots.actions import answers
from boucle.together.consultations.decisions import actions as decisions_actions
from boucle.together.consultations.enums import Access
from tests.factories import consultations
from tests.together.consultations.facilitate_helpers import client_for, consultation_url
from tests.together.consultations.panel_helpers import code_in
from tests.together.visits import deliver

pytestmark = pytest.mark.django_db

FIRST = "Lise Adam;lise@example.org;Habitants\nIda Cros;ida@example.org;Soins\nTom Brun;;Soins\n"
CORRECTED = "Lise Adam;lise@example.org;Soins\nIda Cros;cros@example.org;Soins\nTom Brun;tom@example.org;Soins\n"


def send(row, lines, corrects=True):
    client = client_for(consultations.facilitator(row))
    return client.post(
        consultation_url(row, "panel_list"), {"text": f"Nom;Courriel;Groupe\n{lines}", "corrects": corrects, "go": "1"}
    ).text


def list_panel(row):
    return list(row.panel.values_list("contact__email", "group__name"))


def test_corrections_apply_and_revoke_the_old_link_until_the_person_takes_part():
    row = consultations.consultation(access=Access.PANEL, is_anonymous=False)
    send(row, FIRST)
    consultations.open_round(row)
    row.refresh_from_db()
    old = code_in(OutgoingEmail.objects.get(contact__email="ida@example.org"))
    before = list_panel(row)
    assert "Possible duplicate" in send(row, "Ida Cros;namesake@example.org;Habitants\n", corrects=False)
    assert list_panel(row) == before and consultations_queries.find_panellist_by_code(old)
    assert "Group corrected (before: Habitants)" in send(row, CORRECTED)
    corrected = [(f"{name}@example.org", "Soins") for name in ("lise", "cros", "tom")]
    assert list_panel(row) == corrected and consultations_queries.find_panellist_by_code(old) is None
    answers.get_or_create_participant(code=code_in(OutgoingEmail.objects.get(contact__email="cros@example.org")))
    assert "already opened their link" in send(row, "Ida Cros;ida@example.org;Soins\n")
    assert list_panel(row) == corrected


def test_an_open_anonymous_consultation_changes_nobody_and_a_namesake_can_be_invited():
    row = consultations.consultation(access=Access.PANEL, is_anonymous=True)
    send(row, FIRST)
    consultations.open_round(row)
    row.refresh_from_db()
    before, page = list_panel(row), send(row, CORRECTED)
    assert list_panel(row) == before and page.count("Possible duplicate") == 2
    assert "Habitants" in page and "not changed to “Soins”" in page
    assert "has the same name" in send(row, f"{FIRST}Ida Cros;cros@example.org;Soins\n")
    assert row.panel.count() == 4


def test_people_who_share_an_address_get_a_named_link_each_and_one_decision():
    row = consultations.consultation(access=Access.PANEL)
    send(row, "Lise N'Dour;foyer@example.org;Soins\nTom Brun;foyer@example.org;Soins\n")
    consultations.open_round(row)
    lise, tom = map(deliver, OutgoingEmail.objects.filter(template="panel_invitation").order_by("pk"))
    assert "Lise N'Dour," in lise and "Tom Brun" not in lise and "Tom Brun," in tom
    row = consultations.close(row)
    outcomes = dict.fromkeys(row.items.all(), decisions_actions.ItemOutcome(True, "Utile."))
    decisions_actions.publish_decision(
        consultation=row,
        user=row.facilitator,
        text="Adopté.",
        outcomes=outcomes,
        review_on=clock.today() + timedelta(days=30),
    )
    assert "Lise N'Dour, Tom Brun," in deliver(OutgoingEmail.objects.get(template="panel_decision"))
