"""Helpers that `test_cases.py` shares with other tests."""

from uuid import uuid4

from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.workspace.actions import closure


def add(mayor, crew, name, status="to_warn", size=1, **fields):
    page = reverse("crisis:add_party", args=[crew.room.pk])
    mayor.post(page, {"form_key": uuid4(), "name": name, "kind": "household", "size": size, "status": status, **fields})
    return Case.objects.latest("pk")


def close(crew):
    crew.room.situation = closure.close_situation(situation=crew.room.situation, user=crew.mayor)
