"""The API matches its OpenAPI document, on requests that schemathesis generates from it."""

import json
import os

import pytest
import schemathesis
from hypothesis import HealthCheck, Phase, given, seed, settings
from schemathesis.checks import CHECKS, load_all_checks

from boucle.commons.opendata.actions import keys
from boucle.commons.opendata.api import openapi_schema
from tests.commons.opendata.api_helpers import SOUP, post
from tests.factories import initiatives

EXAMPLES = 12 if os.environ.get("ALL") else 4
CHECKED = ("not_a_server_error", "status_code_conformance", "content_type_conformance", "response_schema_conformance")


def validate(case, **options):
    load_all_checks()
    return case.call_and_validate(checks=CHECKS.get_by_names(CHECKED), **options)


def test_generated_requests_get_documented_responses(bron, live_server, monkeypatch):
    monkeypatch.setenv("no_proxy", "*")
    schema = schemathesis.openapi.from_url(f"{live_server.url}/api/v1/openapi.json")
    published = initiatives.published(bron)
    key = keys.create_key(name="Mairie", territory=bron, per_hour=1000)
    for name in openapi_schema.RESPONSES:
        token = key if name == "propose" else initiatives.proposed(bron).secret
        if name == "verify":
            made = initiatives.proposed(bron)
            initiatives.publish(made, bron)
            token = made.secret
        statuses = run_operation(schema, name, token, bron, published)
        assert (201 if name == "propose" else 200) in statuses, name


def run_operation(schema, name, token, bron, published):
    headers = {"Authorization": f"Bearer {token}"}
    statuses = set()

    @seed(31)
    @settings(
        max_examples=EXAMPLES, deadline=None, database=None, phases=[Phase.generate], suppress_health_check=HealthCheck
    )
    @given(schema.find_operation_by_id(name).as_strategy())
    def run(case):
        statuses.add(validate(case, headers=headers).status_code)
        # Random values rarely name anything that exists, so the same request is repeated with real ones.
        if name == "fiches":
            case.query["territory"] = bron.code
        elif name == "fiche":
            case.path_parameters["identifier"] = published.reference
        elif name in ("propose", "revise"):
            case.body = {**SOUP, "territory": bron.code} if name == "propose" else SOUP
        statuses.add(validate(case, headers=headers).status_code)

    run()
    return statuses


def test_a_site_with_one_territory_still_accepts_requests_without_it(bron, client):
    assert client.get("/api/v1/fiches").status_code == 200
    assert post(client, keys.create_key(name="Mairie", territory=bron, per_hour=5), SOUP).status_code == 201


@pytest.mark.django_db
def test_the_territory_is_required_and_a_created_fiche_is_json(client):
    document = json.loads(client.get("/api/v1/openapi.json").content)
    fiches = document["paths"]["/api/v1/fiches"]
    assert [each["name"] for each in fiches["get"]["parameters"] if each["required"]] == ["territory"]
    assert list(fiches["post"]["responses"]["201"]["content"]) == ["application/json"]
    assert "territory" in document["components"]["schemas"]["Proposal_initiative"]["required"]
