import pytest

from boucle.foundation.core import clock
from tests.town import world


@pytest.fixture
def now():
    """Pages give their minute, so two renderings are compared at the same one."""
    with clock.freeze(clock.now().replace(second=1)):
        yield


@pytest.fixture
def town(front, now):
    return world.build_town(front)
