"""What the site tells residents and staff about the standby laptop."""

from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from boucle.standby.models import Laptop
from tests import scenes
from tests.during.crisis.signals.observations_helpers import send
from tests.factories import rooms


@scenes.scene
def crew():
    return rooms.crew()


@pytest.mark.parametrize(
    ("is_in_use", "minutes", "is_warned"),
    [(True, 0, False), (True, 2, True), (True, 9000, True), (False, 0, False), (False, 2, True), (False, 9000, False)],
)
def test_a_receipt_warns_when_the_team_may_be_cut_off(crew, client, settings, is_in_use, minutes, is_warned):
    settings.BOUCLE = settings.BOUCLE | {"HAS_LAPTOP": "1"}
    then = clock.now() - timedelta(minutes=minutes)
    Laptop.objects.create(created_at=then, paired_at=then, copied_at=then, heard_at=then, is_in_use=is_in_use)
    receipt = send(crew)
    assert ("Appelez votre mairie" in receipt, "dans la file de la cellule" in receipt) == (is_warned, not is_warned)
    client.force_login(crew.mayor)
    page = client.get(f"/room/{crew.room.pk}/").text
    assert ("La cellule de crise travaille sur" in page) == is_in_use
    assert ("ne voit plus ce qui arrive ici" in page) == (is_in_use and is_warned)
