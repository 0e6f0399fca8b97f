"""Encrypt stored secrets under the secret key, so that a copy of the database alone does not disclose them."""

import base64
from contextlib import suppress

from cryptography.exceptions import InvalidTag
from cryptography.hazmat.primitives.ciphers.aead import AESSIV
from django.conf import settings
from django.utils.crypto import salted_hmac

PREFIX = "aes-siv:"  # deterministic (RFC 5297), so rows that hold one secret can still be compared


def encrypt(secret: str) -> str:
    if not secret or secret.startswith(PREFIX):
        return secret
    return PREFIX + base64.b64encode(_build_cipher(settings.OWN_SECRET_KEY).encrypt(secret.encode(), None)).decode()


def decrypt(stored: str) -> str:
    """Return "" if the secret key has changed. A value that an earlier release stored in clear is returned as it is."""
    if not stored.startswith(PREFIX):
        return stored
    for key in (settings.OWN_SECRET_KEY, settings.SECRET_KEY):
        with suppress(InvalidTag, ValueError):
            return _build_cipher(key).decrypt(base64.b64decode(stored.removeprefix(PREFIX)), None).decode()
    return ""


def _build_cipher(key: str) -> AESSIV:
    return AESSIV(salted_hmac("boucle.encryption", "secrets", key, algorithm="sha512").digest())
