"""Generate, format and hash the access codes used in private links and paper letters.

A Panellist row (who was invited) and a Participant row (what was answered) store different hashes of the same code.
Reading the database therefore cannot link a person to their answers.
"""

import hashlib
import secrets

from boucle.foundation.core import ids

CODE_LENGTH, GROUP_LENGTH = 12, 4  # 60 bits: too many to guess, few enough to type
CONFUSABLES = str.maketrans("OIL", "011")


def generate_code() -> str:
    chars = "".join(secrets.choice(ids.ALPHABET) for _ in range(CODE_LENGTH))
    return format_code(chars)


def format_code(chars: str) -> str:
    return "-".join(chars[start : start + GROUP_LENGTH] for start in range(0, len(chars), GROUP_LENGTH))


def normalize_code(value: str) -> str:
    """Return the code in upper case without separators, or "" if it is malformed."""
    chars = "".join(char for char in value.upper() if char.isalnum()).translate(CONFUSABLES)
    return chars if len(chars) == CODE_LENGTH and set(chars) <= set(ids.ALPHABET) else ""


def hash_for_panellist(code: str) -> str:
    return hashlib.sha256(b"panel:" + normalize_code(code).encode()).hexdigest()


def hash_for_participant(code: str) -> str:
    return hashlib.sha256(b"voice:" + normalize_code(code).encode()).hexdigest()
