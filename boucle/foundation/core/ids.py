"""Identifiers: UUIDv7 (RFC 9562), short human-readable references and secrets for private links."""

import hashlib
import secrets
from functools import partial

from django.utils.crypto import get_random_string
from uuid_utils import compat

# Crockford's base 32: no letter that looks like a digit, and no U, to avoid accidental words.
ALPHABET = "0123456789ABCDEFGHJKMNPQRSTVWXYZ"
CONFUSABLES = str.maketrans({"O": "0", "I": "1", "L": "1", "-": "", " ": ""})
REFERENCE_LENGTH = 7

# Django writes field defaults into migrations by name. These two are library callables, so none names this module.
uuid7 = compat.uuid7
# A code that can be read over the phone, such as `7Q4K2ZB` (32⁷ ≈ 3·10¹⁰ values).
generate_reference = partial(get_random_string, REFERENCE_LENGTH, ALPHABET)


def draw_reference() -> str:
    """Like `generate_reference`, with one system call instead of about fourteen. 32 divides 256, so it has no bias."""
    return "".join(ALPHABET[byte % len(ALPHABET)] for byte in secrets.token_bytes(REFERENCE_LENGTH))


def generate_secret() -> str:
    return secrets.token_urlsafe(32)


def hash_secret(secret_text: str) -> str:
    return hashlib.sha256(secret_text.encode()).hexdigest()


def normalize_code(value: str) -> str:
    return value.strip().upper().translate(CONFUSABLES)
