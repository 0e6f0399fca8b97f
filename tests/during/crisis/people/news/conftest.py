import pytest

from tests import scenes
from tests.during.crisis.people.news.helpers import build_flood
from tests.factories.lesson_pages import client_for


@scenes.scene
def crew():
    return build_flood()


@pytest.fixture
def mayor(crew):
    return client_for(crew.mayor)
