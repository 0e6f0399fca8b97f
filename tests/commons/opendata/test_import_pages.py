"""Import pages: for coordinators only, with a message for every error."""

import csv
import io

import pytest
from django.test import Client

from boucle.commons.opendata import jobs
from boucle.commons.opendata.models import ImportRun
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_pages_helpers import upload
from tests.factories import accounts
from tests.html_forms import read_form, submit


@pytest.fixture
def office(bron: Territory, client: Client) -> Client:
    client.force_login(accounts.coordinator(bron))
    return client


def test_a_file_goes_from_upload_to_report(bron: Territory, office: Client) -> None:
    answer = upload(office, bron)
    assert answer.status_code == 302
    address = answer["Location"]
    page = office.get(address)
    entered = read_form(page, "column_0")
    assert (entered["column_0"], entered["column_2"], entered["theme_0"]) == (["title"], ["theme"], ["manger"])
    assert submit(office, page, **{"try": 1}).status_code == 302
    assert b"<progress" in office.get(address).content
    jobs.process_imports()
    assert Contribution.objects.count() == 0
    tried = office.get(address)
    assert "chronobiologie" in tried.content.decode()
    submit(office, tried, theme_1="soins", go=1)
    jobs.process_imports()
    report = office.get(address)
    assert report.status_code == 200
    assert Contribution.objects.count() == 2
    table = office.get(f"{address}report.csv")
    rows = list(csv.DictReader(io.StringIO(b"".join(table.streaming_content).decode())))
    assert [row["outcome"] for row in rows] == ["taken", "taken"]


def test_the_progress_leads_to_the_report_when_it_is_done(bron: Territory, office: Client) -> None:
    address = upload(office, bron)["Location"]
    submit(office, address, go=1)
    assert "HX-Redirect" not in office.get(f"{address}progress/").headers
    jobs.process_imports()
    assert office.get(f"{address}progress/")["HX-Redirect"] == address


def test_a_title_column_is_needed(bron: Territory, office: Client) -> None:
    address = upload(office, bron)["Location"]
    answer = submit(office, address, column_0="", go=1)
    assert answer.status_code == 422
    assert Contribution.objects.count() == 0


@pytest.mark.parametrize(("text", "name"), [("", "a.csv"), ("titre\n", "a.csv"), ("{", "a.geojson")])
def test_a_file_that_cannot_be_read_is_refused_beside_its_field(
    bron: Territory, office: Client, text: str, name: str
) -> None:
    answer = upload(office, bron, text, name)
    assert answer.status_code == 422
    assert list(answer.context["form"].errors) == ["file"]


def test_an_import_can_be_cancelled_and_deleted(bron: Territory, office: Client) -> None:
    address = upload(office, bron)["Location"]
    submit(office, address, go=1)
    office.post(f"{address}forget/")
    assert ImportRun.objects.get().stage == "stopped"
    office.post(f"{address}forget/")
    assert ImportRun.objects.count() == 0


def test_strangers_and_referents_import_nothing(bron: Territory, office: Client) -> None:
    address = upload(office, bron)["Location"]
    for somebody in (accounts.stranger(), accounts.referent(bron)):
        client = Client()
        client.force_login(somebody)
        for page in (f"/t/{bron.slug}/import/", address, f"{address}progress/", f"{address}report.csv"):
            assert client.get(page).status_code == 403, page
        assert client.post(address, {"go": "1"}).status_code == 403
        assert client.post(f"{address}forget/").status_code == 403
    assert Client().get(address).status_code == 302
    assert office.get("/t/nowhere/import/").status_code == 404


def test_an_import_of_another_territory_returns_404(bron: Territory, office: Client) -> None:
    from tests.factories import contributions

    address = upload(office, bron)["Location"]
    other = contributions.commune("Oullins")
    client = Client()
    client.force_login(accounts.coordinator(other))
    assert client.get(address.replace(bron.slug, other.slug)).status_code == 404
