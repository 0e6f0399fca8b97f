"""An empty site for Bron, and publishers that know it."""

from dataclasses import dataclass

import pytest
from django.core.files.uploadedfile import SimpleUploadedFile

from boucle.foundation.server.actions import bootstrap
from boucle.foundation.territories.basemap import tilefile
from boucle.foundation.territories.models import DatasetLoad
from tests.before.town.conftest import Village
from tests.factories import addresses, contributions, publishers, streets
from tests.factories.lesson_pages import client_for
from tests.factories.publishers import place, rectangle, school, service

PAGE = "/setup/map-data/"
BRON = "69029"
HOUSES = [
    *((str(number), "", "Rue du Quai", "69500", BRON, "Bron", 45.73, 4.91 + number / 10_000) for number in (1, 3, 5)),
    ("2", "", "Rue Haute", "69500", BRON, "Bron", 45.74, 4.92),
]


@dataclass
class Site(Village):
    def fetch(self, *datasets):
        """Press the page's button, or ask for some datasets. Return each load's status and message."""
        self.client.post(PAGE, {"download": datasets or self.client.get(PAGE).context["offered"]})
        return self.run()

    def upload(self, dataset, name, content):
        self.client.post(PAGE, {"upload": dataset, "file": SimpleUploadedFile(name, content)})
        return self.run()[dataset]

    def run(self):
        publishers.run_loads()
        return {load.dataset: (load.status, load.message) for load in DatasetLoad.objects.all()}

    def lines(self):
        groups = self.client.get(self.url("suggestions")).context["groups"]
        return {line.facts["name"]: line for _title, lines in groups for line in lines}

    def save(self, **choices):
        """Save the suggestions as the page ticks them, except for `choices`, by name."""
        page = self.client.get(self.url("suggestions")).context
        data = {"shown": []}
        for line in (*(line for _title, lines in page["groups"] for line in lines), *page["aside"]):
            suggestion = line.suggestion
            is_ticked = line.is_ticked or suggestion.state == "twin"
            default = ("update" if suggestion.record else "add") if is_ticked else ""
            data["shown"].append(suggestion.id)
            data[f"line{suggestion.id}"] = choices.get(line.facts["name"], default)
        self.client.post(self.url("suggestions"), data)
        return data


@pytest.fixture
def open_site(db, settings, tmp_path):
    def open_for(territory):
        user = bootstrap.configure_site(territory=territory, email="mairie@example.org")
        return Site(territory, user, client_for(user))

    settings.DATA = tmp_path
    yield open_for
    tilefile.clear_basemap_cache()


@pytest.fixture
def site(open_site):
    return open_site(contributions.commune("Bron"))


@pytest.fixture
def answers(tmp_path):
    return publishers.Answers(
        BRON,
        border=rectangle(45.7, 4.8, 45.8, 5.0, code=BRON),
        risks=[("11", "Inondation"), ("16", "Feu de forêt")],
        disasters=[publishers.disaster(BRON, "Inondations et/ou Coulées de Boue", "02/12/2003", "04/12/2003")],
        services=[
            service(BRON, "mairie", "Mairie - Bron", "04 65 71 00 01"),
            service("69266", "gendarmerie", "Brigade de gendarmerie - Villeurbanne", "04 65 71 00 17"),
        ],
        schools=[
            school(BRON, "0690001A", "Ecole maternelle Jean Macé", 45.7301, 4.9102, telephone="0465710020"),
            school(BRON, "0690002B", "Ecole élémentaire Jean Macé", 45.7302, 4.9103, nombre_d_eleves=143),
            school(
                BRON, "0690003C", "Circonscription de Bron", 45.74, 4.92, type_etablissement="Service Administratif"
            ),
        ],
        addresses=addresses.ban_file(tmp_path / "ban.csv", HOUSES).read_bytes(),
        floods=[
            rectangle(45.729, 4.909, 45.731, 4.9104, scenario="02Moy"),
            rectangle(45.6, 4.9, 45.61, 4.91, scenario="02Moy"),
        ],
        places=[
            place(1, 45.7303, 4.9104, amenity="school", name="École maternelle Jean-Macé"),
            place(2, 45.7303, 4.9101, amenity="school", name="Groupe scolaire Jean Macé"),
            place(3, 45.75, 4.93, tourism="camp_site", name="Camping du Fort", phone="+33 4 65 71 00 30"),
            place(4, 45.74, 4.9201, amenity="community_centre", name="Salle des fêtes"),
            place(5, 45.7401, 4.9202, man_made="water_tower"),
            place(6, 45.65, 4.93, amenity="school", name="École d’ailleurs"),
            place(7, 45.76, 4.93, power="substation", substation="minor_distribution"),
        ],
        streets=streets.write_extract(tmp_path / "map.osm").read_bytes(),
    )


@pytest.fixture
def server(answers):
    with publishers.serve(answers) as server:
        yield server
