"""Generate docs/reference/api.md from the OpenAPI schema."""

from typing import Any

from boucle.commons.opendata.api import openapi_schema
from boucle.foundation.core.languages import use_language

HEAD = """# API

Generated from the code, and checked by tests/docs/test_opendata.py (`BOUCLE_WRITE_DOCS=1` regenerates it).
`/api/v1/openapi.json` describes the same for machines, `/api/` for people.

- Reads need no key. A key goes in `Authorization: Bearer boucle_…` (`boucle apikey create NAME`); beyond its writes an
  hour the response is 429 with `Retry-After`.
- `/api/v1/follow` takes the secret of a private link in the same header, never in a URL.
- An error is a problem document (RFC 9457, `application/problem+json`) whose `errors` name the fields.
- `Idempotency-Key` makes a proposal safe to send again.

"""


def render_markdown() -> str:
    """Render the API reference, always in English."""
    with use_language("en"):
        schema = openapi_schema.build_schema()
        operations = [
            _render_operation(path, verb, content)
            for path, verbs in schema["paths"].items()
            for verb, content in verbs.items()
        ]
        schemas = schema["components"]["schemas"]
        proposals = [
            _render_proposal(name, content) for name, content in schemas.items() if name.startswith("Proposal_")
        ]
        return HEAD + "\n".join([*operations, *proposals])


def _render_operation(path: str, verb: str, content: dict[str, Any]) -> str:
    needs = " Needs a bearer." if content.get("security") else ""
    names = [f"`{each['name']}`" for each in content.get("parameters", [])]
    parameters = f"\nParameters: {', '.join(names)}.\n" if names else ""
    description = " ".join(part for part in (content["summary"] + ".", content["description"]) if part)
    return f"## `{verb.upper()} {path}`\n\n{description}{needs}\n{parameters}"


def _render_proposal(name: str, content: dict[str, Any]) -> str:
    rows = [
        f"| `{field}` | {shape['type']} | {'yes' if field in content['required'] else ''} | {shape['description']} |"
        for field, shape in content["properties"].items()
    ]
    return "\n".join([f"## {name}", "", "| field | type | needed | meaning |", "|---|---|---|---|", *rows, ""])
