"""App configuration; registers the expiry of requests."""

from django.apps import AppConfig


class ActorsConfig(AppConfig):
    name = "boucle.foundation.actors"
    label = "actors"
