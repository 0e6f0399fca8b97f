"""JSON logging without personal data.

Routes are logged instead of URLs: a path may contain a secret, and a query string a name.
"""

import errno
import json
import logging
import os
import socket
import ssl
import traceback
from datetime import UTC, datetime
from http.client import responses
from types import TracebackType

# The keys of a record's `extra` that are logged. Each holds a name from the code, a number or a row id.
EXTRA_FIELDS = (
    "method",
    "route",
    "status",
    "milliseconds",
    "job",
    "transition",
    "attempts",
    "task",
    "counter",
    "subscription",
    "draft",
    "source",
    "failures",
    "code",
)
MAX_OWN_LOCATIONS = 4
MAX_CAUSES = 10  # a chain of exceptions can loop


class JsonFormatter(logging.Formatter):
    """Formats a record as JSON. An exception's message is left out, since it may be personal."""

    def format(self, record: logging.LogRecord) -> str:
        entry: dict[str, object] = {
            "at": datetime.fromtimestamp(record.created, UTC).isoformat(timespec="milliseconds"),
            "level": record.levelname.lower(),
            "logger": record.name,
            "event": self.format_event(record),
        }
        entry |= {name: getattr(record, name) for name in EXTRA_FIELDS if hasattr(record, name)}
        request = getattr(record, "request", None)
        if hasattr(request, "resolver_match") and request is not None:
            match = request.resolver_match
            route = match.view_name or match.route if match else "none"
            entry |= {"method": request.method, "route": route, "status": getattr(record, "status_code", None)}
        if record.exc_info and record.exc_info[0]:
            entry["error"] = record.exc_info[0].__name__
            entry["where"] = list_traceback_locations(record.exc_info[2])
            if cause := describe_cause(record.exc_info[1]):
                entry["cause"] = cause
        return json.dumps(entry, ensure_ascii=False, default=str)

    def format_event(self, record: logging.LogRecord) -> str:
        """Return the record's message. Django's arguments are left out, because they contain the request path."""
        status = getattr(record, "status_code", None)
        if status is not None and record.name == "django.request":
            return responses.get(status, "Request failed")
        if hasattr(record, "request") or record.name.startswith("django"):
            return str(record.msg).replace("%s", "…")
        return record.getMessage()


def list_traceback_locations(trace: TracebackType | None) -> list[str]:
    """Return the last lines of Boucle's own code, then the line that raised, which may be in a library."""
    locations = [
        f"{str(frame.f_globals.get('__name__', '?')).replace('.', '/')}.py:{line}"
        for frame, line in traceback.walk_tb(trace)
    ]
    own = [location for location in locations[:-1] if location.startswith("boucle/")]
    return own[-MAX_OWN_LOCATIONS:] + locations[-1:]


def describe_cause(error: BaseException | None) -> str:
    """Return the system's or the database's error code behind an exception, or else the type of its first cause."""
    cause = ""
    for _ in range(MAX_CAUSES):
        if error is None:
            break
        if code := _get_system_error(error):
            return code
        error = error.__cause__ or (None if error.__suppress_context__ else error.__context__)
        cause = type(error).__name__ if error else cause
    return cause


def _get_system_error(error: BaseException) -> str:
    """Build the text from the error's code alone: its message may hold a file name, an address or a row."""
    if isinstance(error, ssl.SSLError):  # its errno is OpenSSL's
        return f"TLS {getattr(error, 'reason', None) or error.errno}"
    if isinstance(error, socket.gaierror):
        return f"DNS {error.errno}"
    if isinstance(error, OSError) and error.errno and error.errno in errno.errorcode:
        return f"{errno.errorcode[error.errno]}: {os.strerror(error.errno)}"
    if state := getattr(error, "sqlstate", None):
        return f"SQLSTATE {state}: {type(error).__name__}"
    return str(getattr(error, "sqlite_errorname", ""))
