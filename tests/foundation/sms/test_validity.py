"""A gateway is told when an SMS expires, so that a phone that comes back on gets no ended order."""

from datetime import timedelta

import pytest

from boucle.foundation.core import clock
from tests.foundation.sms.helpers import send

pytestmark = pytest.mark.essential


@pytest.mark.parametrize("gateway", ["generic", "ovh", "android"], indirect=True)
def test_the_gateway_gets_the_time_that_is_left(db, gateway):
    send(expires_at=clock.now() + timedelta(hours=3))
    assert gateway.validities == [pytest.approx(3 * 3600, abs=60)]
