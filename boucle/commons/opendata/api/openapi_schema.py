"""The OpenAPI 3.1 schema. It extends django-ninja's schema with the form fields and the export columns."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _

from boucle.commons.opendata import exports
from boucle.commons.opendata.api.inputs import MAX_KEY_LENGTH
from boucle.commons.opendata.api.root import api
from boucle.commons.opendata.exports import columns
from boucle.commons.opendata.queries import imports
from boucle.commons.search.lists.parser import get_default_kind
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
TEXT = {"type": "string"}
OPTIONAL_TEXT = {"type": ["string", "null"]}


def _build_object(required: dict[str, Any], **optional: Any) -> dict[str, Any]:
    return {"type": "object", "properties": {**required, **optional}, "required": list(required)}


def _build_array(items: dict[str, Any]) -> dict[str, Any]:
    return {"type": "array", "items": items}


IDENTITY = {"id": {"type": "string", "format": "uuid"}, "reference": TEXT, "state": TEXT}
RESPONSE_SCHEMAS = {
    "Page": _build_object(
        {
            "total": {"type": "integer"},
            "is_more_than_total": {"type": "boolean"},
            "items": _build_array({"$ref": "#/components/schemas/Fiche"}),
            "next": OPTIONAL_TEXT,
            "previous": OPTIONAL_TEXT,
            "licence": TEXT,
            "attribution": TEXT,
        }
    ),
    "Receipt": _build_object({**IDENTITY, "secret": OPTIONAL_TEXT, "follow_url": OPTIONAL_TEXT}),
    "Status": _build_object(
        IDENTITY,
        question=OPTIONAL_TEXT,
        content={"type": "object"},
        waiting_revision={"type": ["object", "null"]},
        history=_build_array({"type": "object"}),
    ),
    "Themes": _build_object({"items": _build_array(_build_object({"slug": TEXT, "name_fr": TEXT, "name_en": TEXT}))}),
    "Territories": _build_object(
        {
            "items": _build_array(_build_object({"code": TEXT, "slug": TEXT, "name": TEXT, "level": TEXT})),
            "point": {"type": ["object", "null"]},
        }
    ),
}
RESPONSES = {  # operation → schema
    "fiches": "Page",
    "fiche": "Fiche",
    "propose": "Receipt",
    "themes": "Themes",
    "territories": "Territories",
    **dict.fromkeys(("follow", "revise", "verify", "withdraw"), "Status"),
}


def build_schema() -> dict[str, Any]:
    schema: dict[str, Any] = dict(api.get_openapi_schema(path_prefix="/api/v1/"))
    schemas = schema.setdefault("components", {}).setdefault("schemas", {})
    schemas |= {"Fiche": _build_fiche_schema(), "Problem": _build_problem_schema(), **RESPONSE_SCHEMAS}
    for kind in imports.list_importable_kinds():
        schemas[f"Proposal_{kind.code}"] = _build_proposal_schema(kind)
        schemas[f"Revision_{kind.code}"] = _build_revision_schema(kind)
    operations = {each["operationId"]: each for path in schema["paths"].values() for each in path.values()}
    for name, prefix in (("propose", "Proposal"), ("revise", "Revision")):
        bodies = [_ref(f"{prefix}_{kind.code}") for kind in imports.list_importable_kinds()]
        operations[name]["requestBody"] = {"required": True, "content": {JSON: {"schema": {"anyOf": bodies}}}}
    _describe_parameters(operations)
    for name, operation in operations.items():
        for text in ("summary", "description"):
            operation[text] = _(operation[text]) if operation.get(text) else ""
        operation["responses"] = {**_build_responses(name), "default": PROBLEM_RESPONSE}
    return schema


def _ref(name: str) -> dict[str, str]:
    return {"$ref": f"#/components/schemas/{name}"}


def _describe_parameters(operations: dict[str, Any]) -> None:
    parameters = {each["name"]: each for each in operations["fiches"]["parameters"]}
    # `territory` is optional only while the site has a single open territory, so the schema declares it as required.
    parameters["territory"] |= {"required": True, "schema": {"type": "string", "minLength": 1}}
    parameters["kind"]["schema"] = {"type": "string", "enum": sorted(registry.KINDS)}
    parameters["format"]["schema"] = {"type": "string", "enum": list(exports.FORMATS), "default": "json"}
    header = {"name": "Idempotency-Key", "in": "header", "schema": {"type": "string", "maxLength": MAX_KEY_LENGTH}}
    operations["propose"]["parameters"] = [header]


def _build_responses(operation: str) -> dict[str, Any]:
    content: dict[str, Any] = {JSON: {"schema": _ref(RESPONSES[operation])}}
    responses = {"200": {"description": "OK", "content": content}}
    if operation == "propose":
        responses["201"] = {"description": "Created", "content": content}
    elif operation == "fiche":
        responses["301"] = {"description": "Merged into another fiche"}
    elif operation == "fiches":
        content |= {media.partition(";")[0]: {} for media in exports.FORMATS.values() if media != JSON}
        responses["304"] = {"description": "Not modified"}
    return responses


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
    own = {
        "kind": {"type": "string", "enum": [kind.code], "description": _("kind of listing")},
        "territory": {"type": "string", "description": _("code or slug of the territory")},
        "situation": {"type": "string", "description": _("slug of a situation; left out: the current one")},
        "contact": {
            "type": "object",
            "description": _("contact; never public"),
            "properties": dict.fromkeys(("name", "email", "phone"), TEXT),
            "additionalProperties": False,
        },
    }
    return _build_body_schema(kind, own, ["territory"] if kind.code == get_default_kind() else ["territory", "kind"])


def _build_revision_schema(kind: registry.Kind) -> dict[str, Any]:
    return _build_body_schema(kind, {"note": TEXT, "seen": {"type": "integer"}}, [])


def _build_body_schema(kind: registry.Kind, extra: dict[str, Any], required: list[str]) -> dict[str, Any]:
    fields = imports.get_form_class(kind.code).base_fields
    properties = {
        name: _build_field_schema(name, field) for name, field in fields.items() if name not in imports.EXCLUDED_FIELDS
    }
    required = [*(name for name, field in fields.items() if field.required), *required]
    return {"type": "object", "properties": {**properties, **extra}, "required": required}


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
