"""API documentation views."""

from collections.abc import Collection, Sequence
from typing import Any

from django.core.paginator import Paginator
from django.http import HttpRequest, HttpResponse
from django.shortcuts import render
from django.utils.translation import gettext_lazy as _
from django.views.decorators.http import require_safe

from boucle.commons.opendata.api import openapi_schema
from boucle.commons.opendata.exports import columns, json_page

VIEWS = {
    "endpoints": _("Endpoints"),
    "conventions": _("Conventions"),
    "proposals": _("Fields of a proposal"),
    "columns": _("Columns of a listing"),
}
PAGE_SIZE = 20


@require_safe
def openapi_json(request: HttpRequest) -> HttpResponse:
    """Serve the OpenAPI 3.1 schema."""
    response = HttpResponse(json_page.encode_json(openapi_schema.build_schema()), content_type="application/json")
    response["Access-Control-Allow-Origin"] = "*"
    return response


@require_safe
def api_docs(request: HttpRequest) -> HttpResponse:
    """Show the API documentation page, built from the OpenAPI schema."""
    schema = openapi_schema.build_schema()
    operations = [
        _build_operation_context(path, verb, content)
        for path, verbs in schema["paths"].items()
        for verb, content in verbs.items()
    ]
    schemas = {name: content for name, content in schema["components"]["schemas"].items() if "Proposal_" in name}
    proposals = {name.removeprefix("Proposal_"): content for name, content in schemas.items()}
    view = _choose(request.GET.get("view", ""), VIEWS)
    kind = _choose(request.GET.get("kind", ""), proposals)
    rows: Sequence[Any] = _list_schema_fields(proposals[kind]) if view == "proposals" else columns.list_columns()
    context = {
        "views": [(key, label, key == view) for key, label in VIEWS.items()],
        "view": view,
        "operations": operations,
        "kinds": list(proposals),
        "kind": kind,
        "page": Paginator(rows, PAGE_SIZE, orphans=5).get_page(request.GET.get("page")),
    }
    return render(request, "opendata/api.html", context)


def _choose(asked: str, choices: Collection[str]) -> str:
    return asked if asked in choices else next(iter(choices))


def _build_operation_context(path: str, verb: str, content: dict[str, Any]) -> dict[str, Any]:
    return {
        "verb": verb.upper(),
        "path": path,
        "name": content["operationId"],
        "summary": content["summary"],
        "description": _split_code_spans(content.get("description", "")),
        "parameters": [each for each in content.get("parameters", []) if each["in"] != "header"],
        "needs": "Bearer" if content.get("security") else "",
    }


def _split_code_spans(text: str) -> list[dict[str, Any]]:
    return [{"text": part, "is_code": index % 2 == 1} for index, part in enumerate(text.split("`"))]


def _list_schema_fields(schema: dict[str, Any]) -> list[dict[str, Any]]:
    return [
        {
            "name": name,
            "type": content["type"],
            "description": content.get("description", ""),
            "values": content.get("enum") or content.get("items", {}).get("enum", []),
            "is_required": name in schema["required"],
        }
        for name, content in sorted(schema["properties"].items(), key=lambda pair: pair[0] not in schema["required"])
    ]
