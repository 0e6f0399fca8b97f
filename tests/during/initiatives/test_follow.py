"""The private link: follow, correct, answer, verify, withdraw, restore, delete."""

from typing import Any

import pytest
from django.test import Client

from boucle.during.initiatives.forms import initiative
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import queries, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts
from tests.factories import initiatives as initiatives_factories

pytestmark = pytest.mark.django_db


@scenes.scene
def lyon() -> Territory:
    return initiatives_factories.metropole()


def get(client: Client, path: str, status: int = 200) -> str:
    answer = client.get(path, headers={"accept-language": "fr"})
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def post(client: Client, path: str, entered: dict[str, Any] | None = None, status: int = 302) -> str:
    answer = client.post(path, entered or {}, headers={"accept-language": "fr"})
    assert answer.status_code == status, answer.content.decode()[:300]
    return answer.content.decode().replace("\xa0", " ")


def build_form_data(row: Contribution, place: Territory, **changes: Any) -> dict[str, Any]:
    """Return what a browser submits from the revision form."""
    values = initiative.build_initiative_initial(queries.get_content(queries.list_with_related().get(pk=row.pk)), place)
    last = queries.get_last_transition(row)
    assert last is not None
    entered = {name: value for name, value in values.items() if value not in (None, False)}
    return {**entered, "seen": last.number, **changes}


@pytest.mark.parametrize("step", ["", "revise/", "verify/", "withdraw/", "restore/", "erase/"])
def test_an_invalid_or_expired_link_shows_an_error(lyon: Territory, client: Client, step: str) -> None:
    for secret in ("forged", "x" * 200):
        assert "Ce lien n’est plus valable" in get(client, f"/follow/{secret}/{step}", 410)


def test_the_page_displays_the_state_and_is_never_cached(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    answer = client.get(f"/follow/{made.secret}/", headers={"accept-language": "fr"})
    assert "Des référents la relisent." in answer.content.decode()
    assert "no-store" in answer["Cache-Control"]
    assert answer["X-Robots-Tag"] == "noindex"


def test_a_revision_of_a_public_fiche_awaits_review(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    path = f"/follow/{made.secret}/revise/"
    assert row.title in get(client, path)
    post(client, path, build_form_data(row, lyon, title="Un autre titre"))
    row.refresh_from_db()
    assert (row.title != "Un autre titre", row.has_waiting_revision) == (True, True)
    assert 'value="Un autre titre"' in get(client, path)
    assert "Votre correction attend un référent" in get(client, f"/follow/{made.secret}/")


def test_reverting_to_the_public_content_cancels_the_pending_revision(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon, hours="24/7")
    row = initiatives_factories.publish(made, lyon)
    path = f"/follow/{made.secret}/revise/"
    before = build_form_data(row, lyon)
    post(client, path, build_form_data(row, lyon, title="Un autre titre"))
    post(client, path, {**before, "seen": build_form_data(row, lyon)["seen"]})
    row.refresh_from_db()
    assert not row.has_waiting_revision
    html = get(client, f"/follow/{made.secret}/")
    for words in ("aucune correction n’est en attente", "Correction retirée", "Correction envoyée"):
        assert words in html


def test_a_question_is_answered_by_correcting(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    by = rules.Principal(user=accounts.coordinator(lyon))
    row = lifecycle_actions.return_to_author(contribution=made.contribution, by=by, question="À quelle heure ?")
    assert "À quelle heure ?" in get(client, f"/follow/{made.secret}/")
    post(
        client,
        f"/follow/{made.secret}/revise/",
        build_form_data(row, lyon, note="À midi.", always="", opens="12:00", closes="14:00"),
    )
    row.refresh_from_db()
    assert row.state == State.PROPOSED
    assert queries.get_content(queries.list_with_related().get(pk=row.pk))["hours"] == "Mo-Su 12:00-14:00"
    last = queries.get_last_transition(row)
    assert last is not None
    assert last.note == "À midi."


def test_a_form_opened_before_a_decision_shows_an_error_and_preserves_the_input(
    lyon: Territory, client: Client
) -> None:
    made = initiatives_factories.proposed(lyon)
    entered = build_form_data(made.contribution, lyon, title="Un titre écrit avant")
    initiatives_factories.publish(made, lyon)
    html = post(client, f"/follow/{made.secret}/revise/", entered, 409)
    assert 'value="Un titre écrit avant"' in html
    assert 'name="seen" value="2"' in html


def test_an_invalid_form_preserves_the_input(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    entered = build_form_data(made.contribution, lyon, title="", text="Un texte nouveau")
    html = post(client, f"/follow/{made.secret}/revise/", entered, 422)
    assert "Indiquez un titre court." in html
    assert "Un texte nouveau" in html


def test_reading_a_link_changes_nothing_and_a_press_verifies(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    path = f"/follow/{made.secret}/verify/"
    assert "Oui, toujours d’actualité" in get(client, path)
    assert row.transitions.count() == 2
    post(client, path)
    assert row.transitions.count() == 3
    assert "vérifiée aujourd’hui" in get(client, f"/follow/{made.secret}/")


def test_a_fiche_is_withdrawn_then_resubmitted_to_its_referents(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    post(client, f"/follow/{made.secret}/withdraw/")
    row.refresh_from_db()
    assert row.state == State.WITHDRAWN
    assert "Vous l’avez retirée" in get(client, f"/follow/{made.secret}/")
    post(client, f"/follow/{made.secret}/withdraw/", status=409)
    post(client, f"/follow/{made.secret}/restore/")
    row.refresh_from_db()
    assert row.state == State.PROPOSED


def test_an_archived_fiche_is_restored_in_one_click(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    row = initiatives_factories.publish(made, lyon)
    lifecycle_actions.archive(contribution=row, by=rules.SYSTEM, reason=Reason.OUTDATED)
    post(client, f"/follow/{made.secret}/restore/")
    row.refresh_from_db()
    assert row.state == State.PUBLISHED


def test_a_fiche_that_cannot_be_revised_shows_why(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    lifecycle_actions.withdraw(contribution=made.contribution, by=rules.Principal(secret=made.secret))
    get(client, f"/follow/{made.secret}/revise/", 409)


def test_everything_is_deleted_and_the_link_stops_working(lyon: Territory, client: Client) -> None:
    made = initiatives_factories.proposed(lyon)
    path = f"/follow/{made.secret}/erase/"
    assert "Tout effacer ?" in get(client, path)
    assert Contact.objects.exists()
    assert "Tout est effacé" in post(client, path, status=200)
    assert not Contact.objects.exists()
    get(client, path, 410)
