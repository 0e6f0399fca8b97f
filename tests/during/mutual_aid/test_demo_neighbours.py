"""The demo's neighbours, as whoever opens the demo finds them."""

import pytest
from django.test import Client

from boucle.during.mutual_aid.calls.actions import count_outcomes
from boucle.during.mutual_aid.enums import Outcome, Stage
from boucle.during.mutual_aid.models import Campaign, Need
from boucle.foundation.accounts.models import User

pytestmark = [pytest.mark.django_db, pytest.mark.usefixtures("demo")]


def test_one_need_is_met_one_stays_unmet_and_half_of_the_calls_are_made(client: Client) -> None:
    assert set(Need.objects.values_list("stage", flat=True)) == {
        Stage.MET, Stage.GOING, Stage.WAITING, Stage.UNMET, Stage.REFERRED,
    }  # fmt: skip
    campaign = Campaign.objects.get()
    assert campaign.callees.count() == 30 and count_outcomes(campaign)[Outcome.WAITING] == 16
    client.force_login(User.objects.get(email="coordination@boucle.example"))
    path = "/t/villeurbanne/neighbours/board/"
    board = "".join(client.get(path, {"view": view}).text for view in ("open", "closed", "shortages"))
    assert "Un repas chaud ce soir" in board and "batardeau de cette taille" in board
    assert "Raspail" not in board and "04 65 71 08" not in board
