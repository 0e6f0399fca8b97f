"""JSON logging without personal data.

Routes are logged instead of URLs: a path may contain a secret, and a query string a name.
"""

import json
import logging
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
    "error",
    "counter",
    "subscription",
    "draft",
    "source",
    "failures",
    "code",
)


class JsonFormatter(logging.Formatter):
    """Formats a record as JSON. An exception is logged by type and location only, since its message may be personal."""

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
    locations = []
    while trace is not None:
        locations.append(f"{trace.tb_frame.f_code.co_filename.rsplit('/', 2)[-1]}:{trace.tb_lineno}")
        trace = trace.tb_next
    return locations[-5:]
