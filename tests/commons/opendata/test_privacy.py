"""An import publishes personal details only by an explicit choice, after a preview."""

import io
from pathlib import Path

import pytest
from django.core.management import call_command
from django.test import Client

from boucle.commons.opendata import jobs
from boucle.commons.opendata.engine import privacy
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests.commons.opendata.import_pages_helpers import upload
from tests.factories import accounts
from tests.html_forms import read_form

pytestmark = pytest.mark.essential

WITH_MOBILE = "Titre;Description;Thème\nSoupe;Appeler le 06 39 98 00 01;manger\nPain;Devant la mairie;manger\n"


def run_import(folder: Path, territory: Territory, text: str, *flags: str) -> str:
    path, output = folder / "liste.csv", io.StringIO()
    path.write_text(text, encoding="utf-8")
    call_command("import", path, "--publish", *flags, territory=territory.code, theme="manger", stdout=output)
    return output.getvalue()


def list_published() -> set[str]:
    return set(Contribution.objects.filter(state="published").values_list("title", flat=True))


@pytest.mark.parametrize(
    ("header", "name"),
    [("Nom;Prénom", "Roux;Ysé"), ("Nom et prénom", "Roux Ysé"), ("Bénévole", "Ysé Roux"), ("Nom", "ROUX Anne")],
)
def test_the_details_of_a_list_of_people_stay_private(
    bron: Territory, client: Client, tmp_path: Path, header: str, name: str
) -> None:
    details = ("04 65 71 00 01", "roux@example.org", "3 rue des Tilleuls")
    run_import(
        tmp_path,
        bron,
        f"{header};Téléphone;Courriel;Adresse;Activité;Notes\n{name};{';'.join(details)};Courses;Vit seule\n",
    )
    fiche = Contribution.objects.get(state="published")
    assert fiche.contacts.values_list("phone", "email", "street").get() == details
    page = client.get(f"/f/{fiche.reference}/").text.lower()
    assert "courses" in page and not [each for each in ("roux", "tilleuls", "65 71", "vit seule") if each in page]


def test_the_command_holds_a_row_with_a_mobile_until_asked(bron: Territory, tmp_path: Path) -> None:
    assert "06 39 98 00 01" in run_import(tmp_path, bron, WITH_MOBILE, "--dry-run")
    assert "Non publiée" in run_import(tmp_path, bron, WITH_MOBILE)
    assert list_published() == {"Pain"}
    run_import(tmp_path, bron, WITH_MOBILE, "--publish-personal-data")
    assert list_published() == {"Pain", "Soupe"}


@pytest.mark.parametrize("has_preview", [False, True])
def test_the_page_takes_the_choice_only_after_a_preview(bron: Territory, client: Client, has_preview: bool) -> None:
    client.force_login(accounts.coordinator(bron))
    url = upload(client, bron, WITH_MOBILE)["Location"]
    data = {**read_form(client.get(url), "column_0"), "publishes": "on", "publishes_personal_data": "on"}
    if has_preview:
        client.post(url, data)
        jobs.process_imports()
        assert "Données personnelles visibles" in client.get(url).text
        assert client.post(url, {**data, "go": "1", "column_1": "address"}).status_code == 422
    client.post(url, {**data, "go": "1"})
    jobs.process_imports()
    assert ("Soupe" in list_published()) == has_preview


@pytest.mark.parametrize("value", ["0470/12.34.56", "+33 (0)6 39 98 00 01", "+32 470 12 34 56", "Mme Roux"])
def test_personal_details_are_recognised(value: str) -> None:
    assert privacy.find_personal_details({"title": value}, is_person=False, country="BE") == [value]


@pytest.mark.parametrize("value", ["04 72 00 00 00", "45.0612345678", "Salle Jean Moulin", "ccas@bron.example"])
def test_the_details_of_an_organisation_are_not_personal(value: str) -> None:
    assert privacy.find_personal_details({"title": value}, is_person=False, country="FR") == []


@pytest.mark.parametrize(
    ("data", "is_held"),
    [
        ({"address": "chez ysé, 5 impasse des Lilas"}, True),
        ({"address": "Domicile de la présidente, 7 impasse des Lilas"}, True),
        ({"address": "bij Wout, Kerkstraat 2"}, True),
        ({"text": "Clé chez Ysé Gil au 12 rue Neuve"}, True),
        ({"title": "Soupe chez les Bousquet"}, True),
        ({"source": "Mme Sophie Martin"}, True),
        ({"title": "Boulangerie Chez Marcel", "text": "Livraison à domicile ou chez vous"}, False),
    ],
)
def test_a_row_that_points_to_a_home_is_held(data: dict[str, str], is_held: bool) -> None:
    assert bool(privacy.find_personal_details({"title": "Tricot", **data}, is_person=False, country="FR")) == is_held


def test_a_person_named_as_the_source_is_not_published(bron, tmp_path):
    run_import(tmp_path, bron, "Titre;Producteur\nConfitures;Mme Sophie Martin\nCidre;Coopérative du Bourg\n")
    assert list_published() == {"Cidre"}
