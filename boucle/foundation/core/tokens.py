"""Signed tokens for private links, and cookies that store a device's secret.

Changing a salt, or the format of a token, breaks every link that has been sent.
"""

from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings
from django.core import signing
from django.http import HttpResponseBase

YEAR_SECONDS = 365 * 24 * 60 * 60


@dataclass(frozen=True)
class TokenSigner:
    salt: str
    max_age: timedelta | None = None  # None: tokens never expire

    def sign(self, value: object) -> str:
        signer = signing.Signer if self.max_age is None else signing.TimestampSigner
        return signer(salt=self.salt).sign(str(value))

    def unsign(self, token: str) -> str:
        """Return the signed value, or "" if the token is forged or expired."""
        try:
            if self.max_age is None:
                return signing.Signer(salt=self.salt).unsign(token)
            return signing.TimestampSigner(salt=self.salt).unsign(token, max_age=self.max_age)
        except signing.BadSignature:
            return ""


def set_device_cookie(
    response: HttpResponseBase, name: str, value: str, *, path: str, max_age: int = YEAR_SECONDS
) -> None:
    """Set a cookie that scripts cannot read and that browsers send to `path` only."""
    secure = settings.SESSION_COOKIE_SECURE
    response.set_cookie(name, value, max_age=max_age, path=path, httponly=True, samesite="Lax", secure=secure)
