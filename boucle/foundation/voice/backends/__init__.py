"""Choose the provider of calls from the settings."""

from dataclasses import fields

from django.conf import settings
from django.utils.module_loading import import_string

from boucle.foundation.voice.backends.base import Backend, Config, UnknownBackend

CLASSES = {
    "mailbox": "boucle.foundation.messages.backends.VoiceMailbox",
    "sip": f"{__name__}.sip.SipBackend",
    "twilio": f"{__name__}.twilio.TwilioBackend",
}


def get_backend_name() -> str:
    """Return "" if this site makes no calls. The demo never makes real ones."""
    return "mailbox" if settings.BOUCLE["DEMO"] else str(settings.BOUCLE["VOICE_BACKEND"])


def get_backend_class() -> type[Backend]:
    path = CLASSES.get(get_backend_name())
    return import_string(path) if path else UnknownBackend


def build_config() -> Config:
    return Config(**{each.name: str(settings.BOUCLE[f"VOICE_{each.name.upper()}"]) for each in fields(Config)})
