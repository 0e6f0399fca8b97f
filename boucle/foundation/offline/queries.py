"""Each user's identifier and encryption key, for the forms that they queue on a shared device."""

import base64

from django.utils.crypto import salted_hmac

from boucle.foundation.accounts.models import User


def compute_user_fingerprint(user: User) -> str:
    """Return an opaque user identifier, the same on every device."""
    return salted_hmac("boucle.watch.reader", str(user.pk), algorithm="sha256").hexdigest()[:16]


def derive_encryption_key(user: User) -> str:
    """Return the user's 256-bit key for items queued on a device.

    Encryption keeps other users of the device from reading them after this user's session ends.
    """
    return base64.b64encode(salted_hmac("boucle.watch.kept", str(user.pk), algorithm="sha256").digest()).decode()
