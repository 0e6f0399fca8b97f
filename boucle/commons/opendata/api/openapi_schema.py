"""The OpenAPI 3.1 schema: django-ninja's, plus each kind's form fields and the export columns."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _

from boucle.commons.opendata.api.root import api
from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries import imports
from boucle.foundation.lifecycle import registry

FIELD_TYPES: tuple[tuple[type[forms.Field], dict[str, Any]], ...] = (
    (forms.FloatField, {"type": "number"}),
    (forms.BooleanField, {"type": "boolean"}),
    (forms.DateField, {"type": "string", "format": "date"}),
    (forms.MultipleChoiceField, {"type": "array", "items": {"type": "string"}}),
)
JSON = "application/json"
PROBLEM_RESPONSE = {
    "description": "A problem (RFC 9457)",
    "content": {"application/problem+json": {"schema": {"$ref": "#/components/schemas/Problem"}}},
}


def build_schema() -> dict[str, Any]:
    schema: dict[str, Any] = dict(api.get_openapi_schema(path_prefix="/api/v1/"))
    schemas = schema.setdefault("components", {}).setdefault("schemas", {})
    schemas["Fiche"] = _build_fiche_schema()
    schemas["Problem"] = _build_problem_schema()
    for kind in imports.list_importable_kinds():
        schemas[f"Proposal_{kind.code}"] = _build_proposal_schema(kind)
    bodies = [{"$ref": f"#/components/schemas/Proposal_{kind.code}"} for kind in imports.list_importable_kinds()]
    for path, verb in (("/fiches", "post"), ("/follow", "put")):
        operation = schema["paths"][f"/api/v1{path}"][verb]
        operation["requestBody"] = {"required": True, "content": {JSON: {"schema": {"oneOf": bodies}}}}
    responses = schema["paths"]["/api/v1/fiches/{identifier}"]["get"]["responses"]
    responses["200"] = {"description": "OK", "content": {JSON: {"schema": {"$ref": "#/components/schemas/Fiche"}}}}
    for operation in (each for path in schema["paths"].values() for each in path.values()):
        for name in ("summary", "description"):
            operation[name] = _(operation[name]) if operation.get(name) else ""
        known = {str(status): response for status, response in operation["responses"].items()}
        operation["responses"] = {"200": {"description": "OK"}, **known, "default": PROBLEM_RESPONSE}
    return schema


def _build_fiche_schema() -> dict[str, Any]:
    properties = {column.name: {"description": str(column.meaning)} for column in columns.list_columns()}
    return {"type": "object", "properties": properties, "required": [column.name for column in columns.SHARED_COLUMNS]}


def _build_problem_schema() -> dict[str, Any]:
    error = {"type": "object", "properties": {"field": {"type": "string"}, "message": {"type": "string"}}}
    return {
        "type": "object",
        "properties": {
            "type": {"type": "string"},
            "title": {"type": "string"},
            "status": {"type": "integer"},
            "errors": {"type": "array", "items": error},
        },
    }


def _build_proposal_schema(kind: registry.Kind) -> dict[str, Any]:
    fields = imports.get_form_class(kind.code).base_fields
    properties = {
        name: _build_field_schema(name, field) for name, field in fields.items() if name not in imports.EXCLUDED_FIELDS
    }
    own = {
        "territory": {"type": "string", "description": _("code or slug of the territory")},
        "situation": {"type": "string", "description": _("slug of a situation; left out: the current one")},
        "contact": {
            "type": "object",
            "description": _("who to reach; never public"),
            "properties": {name: {"type": "string"} for name in ("name", "email", "phone")},
        },
    }
    required = [name for name, field in fields.items() if field.required]
    return {"type": "object", "properties": {**properties, **own}, "required": required}


def _build_field_schema(name: str, field: forms.Field) -> dict[str, Any]:
    schema: dict[str, Any] = next(
        (dict(shape) for kind, shape in FIELD_TYPES if isinstance(field, kind)), {"type": "string"}
    )
    schema["description"] = ". ".join(str(part).rstrip(".") for part in (field.label or name, field.help_text) if part)
    choices = [str(value) for value, _label in getattr(field, "choices", []) if value]
    if choices:
        if schema["type"] == "array":
            schema["items"] = {"type": "string", "enum": choices}
        else:
            schema["enum"] = choices
    max_length = getattr(field, "max_length", None)
    return {**schema, **({"maxLength": max_length} if max_length else {})}
