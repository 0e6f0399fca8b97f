"""On the full demo data, every export of every kind is parsed back completely."""

import csv
import io
import json
from typing import Any

import pytest
from django.test import Client

from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.models import Territory


def list_public_uids(kind: registry.Kind, place: Territory) -> set[str]:
    """List the exportable identifiers, from the rows themselves."""
    rows = Contribution.objects.filter(kind=kind.code, state=State.PUBLISHED, nature__in=PUBLIC_NATURES)
    rows = rows.filter(territory__outward__outside=place).exclude(registry.match_hidden())
    if kind.open_data_filter:
        rows = kind.filters[kind.open_data_filter](rows, "1")
    return {str(uid) for uid in rows.values_list("uid", flat=True)}


def download(address: str) -> bytes:
    answer: Any = Client().get(address)
    assert answer.status_code == 200, address
    return b"".join(answer.streaming_content) if answer.streaming else answer.content


def collect_json_pages(address: str) -> list[str]:
    found: list[str] = []
    while address:
        page = json.loads(download(address))
        found += [row["id"] for row in page["items"]]
        address = page["next"] or ""
    return found


@pytest.mark.usefixtures("demo", "db")
def test_every_export_holds_every_row_once() -> None:
    exported = set()
    for place in territories_queries.list_open_territories():
        for kind in registry.KINDS.values():
            address = f"/api/v1/fiches?territory={place.slug}&kind={kind.code}&format="
            expected = sorted(list_public_uids(kind, place))
            rows = csv.DictReader(io.StringIO(download(address + "csv").decode(), newline=""), strict=True)
            features = json.loads(download(address + "geojson"))["features"]
            assert sorted(row["id"] for row in rows) == expected, (place, kind.code)
            assert sorted(each["id"] for each in features) == expected, (place, kind.code)
            assert sorted(collect_json_pages(address + "json")) == expected, (place, kind.code)
            exported |= {kind.code} if expected else set()
    assert {"initiative", "section", "lesson"} <= exported
