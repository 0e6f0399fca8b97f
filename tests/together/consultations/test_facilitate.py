"""The facilitator's pages: each opens for whoever holds the consultation, and for nobody else."""

import pytest
from django.urls import reverse

from boucle.together.consultations.enums import Method
from boucle.together.consultations.models import Consultation
from tests import scenes
from tests.factories import accounts
from tests.factories import consultations as consultations_factories
from tests.roles import read_main
from tests.together.consultations.facilitate_helpers import client_for, consultation_url

pytestmark = pytest.mark.django_db

PARTS = (
    "facilitate",
    "settings",
    "items",
    "rule",
    "panel",
    "panel_draw",
    "letters",
    "rounds",
    "close",
    "paper",
    "decision",
    "blank_sheet",
)


@scenes.scene
def by_method() -> dict[Method, Consultation]:
    return {method: consultations_factories.consultation(method) for method in Method}


@pytest.mark.parametrize("method", list(Method))
@pytest.mark.parametrize("route", PARTS)
def test_each_page_opens_for_its_facilitator_and_for_no_stranger(
    by_method: dict[Method, Consultation], method: Method, route: str
) -> None:
    row = by_method[method]
    facilitator = client_for(consultations_factories.facilitator(row))
    assert facilitator.get(consultation_url(row, route)).status_code == 200
    assert client_for(accounts.stranger()).get(consultation_url(row, route)).status_code == 403
    assert client_for().get(consultation_url(row, route)).status_code == 302
    assert facilitator.get(reverse(f"consultations:{route}", args=["NOTH-01"])).status_code == 404


def test_a_delphi_shows_the_steps_of_a_round_and_the_pages_of_the_current_one() -> None:
    row = consultations_factories.consultation(Method.DELPHI)
    main = read_main(client_for(consultations_factories.facilitator(row)).get(consultation_url(row, "reasons")))
    steps = main.get("navigation", "Parts of the consultation").names("link")
    assert steps == ["Progress", "1. Prepare", "2. Consult", "3. Analyse", "4. Decide"]
    assert main.get("navigation", "3. Analyse").names("link") == ["Coding", "Reasons", "Synthesis"]
