import pytest

from tests import scenes
from tests.during.crisis.people import town
from tests.factories.lesson_pages import client_for


@scenes.scene
def crew():
    return town.build()


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)
