"""An inventory kept by somebody who is no expert: short forms, French files, rules that explain themselves."""

import io
import re
from typing import Any

import pytest
from django.urls import reverse

from boucle.before.dominos import wording
from boucle.before.dominos.enums import Vulnerability
from boucle.before.dominos.files import parser
from boucle.before.dominos.models import Inventory
from tests import scenes
from tests.factories import dominos, plan_pages

pytestmark = pytest.mark.django_db


@scenes.scene
def made() -> Inventory:
    return dominos.inventory()


def visit(made: Inventory, route: str, method: str = "get", **data: Any) -> Any:
    send = getattr(plan_pages.client_for(made.created_by), method)
    return send(reverse(f"dominos:{route}", args=[made.slug]), data, follow=True)


def test_a_rule_proposes_the_only_supplier_or_says_why_it_finds_none(made: Inventory) -> None:
    assert "ne concernent aucun service" in visit(made, "library", rule="care-feeder").text
    dominos.service(made, "home", "care_home", lat=45.73, lon=4.91)
    assert "aucun service du type" in visit(made, "library", "post", rule="care-feeder").text
    dominos.service(made, "a", "feeder", lat=46.5, lon=4.91)
    assert "20 km" in visit(made, "library", rule="care-feeder").text
    dominos.service(made, "a", "feeder", place=None, lat=None, lon=None)
    assert visit(made, "library", rule="care-feeder").context["count"] == 1
    dominos.service(made, "b", "feeder", place=None)
    page = visit(made, "library", rule="care-feeder").text
    assert "Il manque des positions" in page
    assert not re.search("déjà toutes appliquées|maison de repos|batteries belges", page)


def test_a_service_needs_no_expert_field_and_an_error_unfolds_them(made: Inventory) -> None:
    data = {"name": "Les Lilas", "kind": "care_home", "people": 0, "vulnerability": "elderly", "confidence": "assumed"}
    visit(made, "new_service", "post", **data)
    assert "<details open>" in visit(made, "new_service", "post", **data).text
    assert made.services.get().code == "les-lilas"


def test_the_french_headers_of_the_import_page_are_all_read(made: Inventory) -> None:
    rows = (
        "a,Départ,départ électrique,Enedis,,,9,tous,0,B,non,45.7,4.9,non,visite,18/11/2026,estimée\n"
        "b,Lilas,EHPAD,,,,64,personnes âgées,1 h,,oui,,,non,,,",
        "b,a,au moins k,1,g,1 h,2 h,3 h,5 %,1 h",
        "Soir,18/11/2026,hiver,B,,17h,19h",
    )
    headers = re.findall("<code>(.*?)</code>", visit(made, "import").text)
    services, needs, cuts = (io.BytesIO("\n".join(pair).encode()) for pair in zip(headers, rows, strict=True))
    parsed = parser.parse_files(made, services, needs, "liste", cuts)
    assert headers[0].startswith("identifiant, nom") and not parsed.error and parsed.problems == []
    assert [each.kind for each in parsed.services] == ["feeder", "care_home"]
    assert (parsed.needs[0].fields["high"], parsed.schedules[0].cuts[0].end) == (180, 19 * 60)
    assert "fournisseur" in parser.parse_files(made, None, io.BytesIO(b"service;autonomie\na;1"), "liste").error


def test_every_choice_of_the_form_is_read_in_a_file(made: Inventory) -> None:
    kinds = [choice for country in ("FR", "BE", "") for choice in wording.list_kinds(country)]
    for column, choices in (("kind", kinds), ("vulnerability", Vulnerability.choices)):
        rows = "".join(f"s{number};{label}\n" for number, (_code, label) in enumerate(choices))
        parsed = parser.parse_files(made, io.BytesIO(f"nom;{column}\n{rows}".encode()), None, "liste")
        assert [getattr(each, column) for each in parsed.services] == [code for code, _label in choices]
