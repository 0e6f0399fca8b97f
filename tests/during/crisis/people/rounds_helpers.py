"""Helpers that `test_rounds.py` shares with other tests."""

from django.urls import reverse


def start_round(mayor, crew, **fields):
    mayor.post(reverse("crisis:round", args=[crew.room.pk]), fields)
