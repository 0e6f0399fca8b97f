"""Translated descriptions of operating system errors."""

import errno
import socket
import ssl

from django.utils.translation import gettext as _


def describe_error(error: Exception) -> str:
    """Return a translated phrase for an OS error. For a rare error, return the system's own text."""
    by_type: list[tuple[type[Exception], str]] = [
        (socket.gaierror, _("unknown host name")),
        (TimeoutError, _("timed out")),
        (ConnectionRefusedError, _("connection refused")),
        (ssl.SSLCertVerificationError, _("its certificate is not valid")),
        (ssl.SSLError, _("no encryption on this port")),
        (FileNotFoundError, _("it does not exist")),
        (NotADirectoryError, _("it is not a folder")),
    ]
    by_number = {
        errno.EADDRNOTAVAIL: _("this machine does not have this address"),
        errno.ENETUNREACH: _("network unreachable"),
        errno.EHOSTUNREACH: _("network unreachable"),
        errno.EROFS: _("this disk is read-only"),
    }
    for kind, description in by_type:
        if isinstance(error, kind):
            return description
    number = getattr(error, "errno", None)
    return by_number.get(number or 0) or getattr(error, "strerror", None) or str(error)
