"""The OpenAPI 3.0 document of the OGC API. QGIS reads the page size from it."""

from typing import Any

from django.conf import settings

JSON, GEOJSON = "application/json", "application/geo+json"
OPENAPI = "application/vnd.oai.openapi+json;version=3.0"
OPERATIONS = (  # path, operation id, summary, media type, parameters
    ("/", "getLandingPage", "Landing page", JSON, ()),
    ("/api", "getApi", "This document", OPENAPI, ()),
    ("/conformance", "getConformance", "Conformance classes", JSON, ()),
    ("/collections", "getCollections", "The layers of every territory", JSON, ()),
    ("/collections/{collectionId}", "describeCollection", "One layer", JSON, ("collectionId",)),
    (
        "/collections/{collectionId}/items",
        "getFeatures",
        "A page of features",
        GEOJSON,
        ("collectionId", "limit", "bbox", "datetime", "after"),
    ),
    (
        "/collections/{collectionId}/items/{featureId}",
        "getFeature",
        "One feature",
        GEOJSON,
        ("collectionId", "featureId"),
    ),
)


def build_openapi(url: str, *, default_limit: int, max_limit: int) -> dict[str, Any]:
    text = {"type": "string"}
    queries = {
        "limit": {"type": "integer", "minimum": 1, "maximum": max_limit, "default": default_limit},
        "bbox": {"type": "array", "minItems": 4, "maxItems": 6, "items": {"type": "number"}},
        "datetime": text,
        "after": text,
        "f": {"type": "string", "enum": ["json"]},
    }
    in_query = {"in": "query", "required": False, "style": "form", "explode": False}
    parameters = {name: {"name": name, **in_query, "schema": schema} for name, schema in queries.items()}
    for name in ("collectionId", "featureId"):
        parameters[name] = {"name": name, "in": "path", "required": True, "schema": text}
    return {
        "openapi": "3.0.3",
        "info": {"title": settings.BOUCLE["NAME"], "version": "1"},
        "servers": [{"url": url.rstrip("/")}],
        "paths": {path: {"get": _build_operation(*operation)} for path, *operation in OPERATIONS},
        "components": {"parameters": parameters},
    }


def _build_operation(identifier: Any, summary: Any, media_type: Any, parameters: Any) -> dict[str, Any]:
    def describe(description: str, kind: str = JSON) -> dict[str, Any]:
        return {"description": description, "content": {kind: {"schema": {"type": "object"}}}}

    return {
        "operationId": identifier,
        "summary": summary,
        "parameters": [{"$ref": f"#/components/parameters/{name}"} for name in (*parameters, "f")],
        "responses": {
            "200": describe(summary, media_type),
            "400": describe("A parameter is unknown or invalid"),
            "404": describe("No such collection or feature"),
        },
    }
