"""What is typed after the Back button is saved, and a double click saves once."""

from uuid import uuid4

import pytest
from django.urls import reverse

from boucle.during.crisis.log.actions import redaction
from boucle.during.crisis.models import LogEntry, Resource
from boucle.foundation.tasks.models import Task
from tests import scenes
from tests.factories import rooms
from tests.factories.lesson_pages import client_for

pytestmark = pytest.mark.essential

TEXTS = ["Barrer le pont", "Pomper la cave"]


@scenes.scene
def crew():
    return rooms.crew()


@pytest.mark.parametrize(
    ("route", "model", "field", "others"),
    [
        ("tasks", Task, "title", {"role": "Voirie", "minutes": 60}),
        ("log", LogEntry, "text", {}),
        ("resources", Resource, "name", {"do": "add"}),
    ],
)
def test_two_contents_under_one_key_are_each_saved_once(crew, route, model, field, others):
    mayor = client_for(crew.mayor)
    key = uuid4()
    for text in TEXTS * 2:
        data = {"form_key": key, "uid": key, field: text, **others}
        assert mayor.post(reverse(f"crisis:{route}", args=[crew.room.pk]), data).status_code == 302
    assert [model.objects.filter(**{field: text}).count() for text in TEXTS] == [1, 1]


def test_a_replay_does_not_bring_redacted_words_back(crew):
    mayor = client_for(crew.mayor)
    url = reverse("crisis:log", args=[crew.room.pk])
    data = {"uid": uuid4(), "text": "Mme Cadic a les clés"}
    mayor.post(url, data)
    redaction.redact_entry(entry=LogEntry.objects.get(uid=data["uid"]), user=crew.mayor, role="", passages=["Cadic"])
    mayor.post(url, data)
    assert not LogEntry.objects.filter(text__contains="Cadic").exists()
