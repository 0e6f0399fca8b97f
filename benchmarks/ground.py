"""The benchmark database: France and Belgium, with any number of deterministic fiches distributed by population."""

import os
import random
import shutil
import subprocess
import sys
import tempfile
from collections.abc import Iterator
from datetime import timedelta
from itertools import islice
from pathlib import Path
from typing import Any

SEED = 20260119
BATCH_SIZE = 2000
UNLOCATED_SHARE = 0.15  # fiches with a commune but no point
DATA_DIR = Path(os.environ.get("BOUCLE_BENCH", Path(tempfile.gettempdir()) / "boucle-bench"))
SHARED = Path(os.environ.get("BENCH_INPUTS", Path(__file__).parents[2] / "shared/data"))  # public data sets

TITLES = (
    "Soupe chaude;Prêt de couvertures;Recharge de téléphones;Garde d’enfants;Courses à domicile;Groupe électrogène;"
    "Salle chauffée;Eau potable;Transport solidaire;Permanence de soins;Prêt de batteries;Collecte de vêtements;"
    "Atelier de réparation;Visite aux personnes seules;Hébergement d’urgence;Repas partagé;Aide aux démarches;"
    "Cours de soutien;Distribution de colis;Prêt de vélos;Bois de chauffage;Écoute téléphonique;Jardin partagé;"
    "Garde d’animaux;Prêt de matériel médical;Lecture à voix haute;Nettoyage après la crue;Sacs de sable"
).split(";")
ORGANISATIONS = (
    "salle des Tilleuls;maison de quartier;café associatif Le Quart;école Jules-Ferry;gymnase municipal;"
    "bibliothèque;centre social;mairie annexe;foyer rural;paroisse Saint-Jean;ferme du Vieux-Puits;"
    "association La Louche voisine;régie de quartier;halle du marché;caserne;pharmacie de la Gare"
).split(";")
PHRASES = (
    "Apportez votre câble et une multiprise.;Ouvert à tous, sans inscription.;Deux heures par personne quand il y a "
    "du monde.;Appelez avant de venir.;Les chiens sont acceptés.;Accès de plain-pied par la cour.;Des bénévoles vous "
    "accompagnent jusqu’à l’arrêt de bus.;Rendez le matériel propre et chargé.;Prix libre, à partir de midi.;"
    "Livraison possible le matin même, sur ordonnance.;Nous cherchons encore des volontaires pour le samedi.;"
    "Pendant les coupures d’électricité, la salle reste éclairée.;Les enfants doivent être accompagnés.;"
    "Chauffage au bois, boissons chaudes et jeux de société.;Priorité aux personnes âgées et aux familles.;"
    "Sur place, une infirmière répond aux questions.;Le stock est renouvelé chaque mardi."
).split(";")


def find_input(name: str) -> Path:
    if not (SHARED / name).exists():
        raise SystemExit(f"This benchmark reads {name}: set BENCH_INPUTS to the folder that holds it.")
    return SHARED / name


def setup_database(name: str, *, fresh: bool = False) -> None:
    """Set up Django on the named database, creating it if needed."""
    if fresh:
        shutil.rmtree(DATA_DIR / name, ignore_errors=True)
    os.environ["BOUCLE_DATA"] = str(DATA_DIR / name)
    os.environ.setdefault("BOUCLE_SECRET_KEY", "a key for measures only")
    os.environ.setdefault("BOUCLE_STATIC", str(DATA_DIR / "static"))  # shared, since compressing is slow
    os.environ.setdefault("BOUCLE_HOSTS", "*")
    os.environ.setdefault("BOUCLE_LOG_LEVEL", "ERROR")
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
    import django

    django.setup()
    from boucle.foundation.server import schema
    from boucle.foundation.server.actions import static_files

    schema.migrate()
    static_files.collect_if_changed()  # a kept database may predate new files


def setup_with_territories(name: str) -> None:
    """Set up a new database with every territory. They are slow to load, so SQLite starts from a kept copy."""
    shutil.rmtree(DATA_DIR / name, ignore_errors=True)
    if not os.environ.get("DATABASE_URL"):
        if not (DATA_DIR / "territories").exists():
            seed = "from benchmarks import ground; ground.setup_database('unfinished'); ground.seed_territories()"
            subprocess.run([sys.executable, "-c", seed], check=True)
            (DATA_DIR / "unfinished").rename(DATA_DIR / "territories")
        shutil.copytree(DATA_DIR / "territories", DATA_DIR / name)
    setup_database(name)
    seed_territories()


def setup_with_fiches(number: int) -> None:
    """Set up a database with that many published fiches, seeding it if needed."""
    engine = "pg" if os.environ.get("DATABASE_URL", "").startswith("postgres") else "sqlite"
    setup_database(f"{engine}-{number}")
    from boucle.commons.search.indexing.actions import rebuild
    from boucle.foundation.lifecycle.models import Contribution

    if Contribution.objects.count() != number:
        Contribution.objects.all().delete()
        seed_territories()
        _seed_fiches(number)
    if not _is_indexed():
        print(f"{rebuild.rebuild_index()} fiches indexed")


def _is_indexed() -> bool:
    from boucle.commons.search.models import Document

    return Document.objects.exists()


def seed_territories() -> None:
    from boucle.foundation.situations import actions as situations_actions
    from boucle.foundation.territories import actions, data
    from boucle.foundation.territories.models import Territory

    if not Territory.objects.exists():
        actions.load_territories(places=data.list_places())
    situations_actions.load_themes()
    for code in ("FR", "200046977", "69266"):
        place = Territory.objects.get(code=code)
        if not place.is_open:
            actions.open_territory(territory=place)


def _seed_fiches(number: int) -> None:
    """Bulk-insert fiches, without their history."""
    from django.db import transaction

    from boucle.during.initiatives.models import Initiative, OpenSpan
    from boucle.foundation.lifecycle.models import Contribution

    with transaction.atomic():
        rows = _build_contributions(number)
        while batch := list(islice(rows, BATCH_SIZE)):
            created = Contribution.objects.bulk_create(batch)
            rng = random.Random(created[0].pk)
            initiatives = [_build_initiative(row, rng) for row in created]
            Initiative.objects.bulk_create(initiatives)
            OpenSpan.objects.bulk_create([span for item in initiatives for span in _build_open_spans(item, rng)])


def _build_contributions(number: int) -> Iterator[Any]:
    from boucle.foundation.core import clock, tiles
    from boucle.foundation.lifecycle.enums import State
    from boucle.foundation.lifecycle.models import Contribution
    from boucle.foundation.situations.models import Theme
    from boucle.foundation.territories.models import Territory

    rng = random.Random(SEED)
    communes = list(Territory.objects.filter(level="commune", country="FR", lat__isnull=False).order_by("code"))
    weights = [commune.population or 100 for commune in communes]
    themes = list(Theme.objects.order_by("slug").values_list("pk", flat=True))
    now = clock.now()
    for commune in rng.choices(communes, weights, k=number):
        lat = lon = tile = None
        if rng.random() > UNLOCATED_SHARE:
            spread = (commune.radius or 2000) / 111_000 / 2
            lat, lon = commune.lat + rng.gauss(0, spread), commune.lon + rng.gauss(0, spread * 1.4)
            tile = tiles.encode(lat, lon)
        verified_at = now - timedelta(seconds=rng.expovariate(1 / (20 * 86400)))
        yield Contribution(
            reference="".join(rng.choices("0123456789ABCDEFGHJKMNPQRSTVWXYZ", k=8)),
            kind="initiative",
            territory_id=commune.pk,
            theme_id=rng.choice(themes),
            state=State.PUBLISHED,
            title=f"{rng.choice(TITLES)}, {rng.choice(ORGANISATIONS)}",
            text=" ".join(rng.sample(PHRASES, rng.randint(2, 6))) + " " + _generate_rare_words(rng, number),
            lat=lat,
            lon=lon,
            tile=tile,
            created_at=verified_at - timedelta(days=10),
            published_at=verified_at - timedelta(days=9),
            verified_at=verified_at,
            review_on=(verified_at + timedelta(days=90)).date(),
        )


def _generate_rare_words(rng: random.Random, number: int) -> str:
    """Return invented words; the vocabulary grows with the number of fiches, so each stays rare."""
    return " ".join(f"{first}{second}" for first, second in _generate_word_parts(rng, number))


def _generate_word_parts(rng: random.Random, number: int) -> Iterator[tuple[str, str]]:
    syllables = "ba be bi bo bu da de di do du fa fe fi fo fu ga go la le li lo lu ma me mi mo mu na ne ni no ra re ro"
    parts = syllables.split()
    for _ in range(2):
        value = rng.randrange(max(50, number // 20))
        word = "".join(parts[(value // 36**place + place) % len(parts)] for place in range(3))
        yield word, parts[value % len(parts)]


def _build_initiative(row: Any, rng: random.Random) -> Any:
    from boucle.during.initiatives.models import Initiative

    return Initiative(
        contribution=row,
        side=rng.choice(["need", "need", "give", "both"]),
        type=rng.choice(["initiative", "resource"]),
        audiences=rng.choice([0, 0, 0, 1, 2, 4, 8]),
        hours="Mo-Fr 09:00-18:00",
        organisation=rng.choice(ORGANISATIONS),
    )


def _build_open_spans(item: Any, rng: random.Random) -> list[Any]:
    from boucle.during.initiatives.models import OpenSpan

    days = range(rng.choice([5, 7]))
    return [OpenSpan(initiative=item, opens=day * 1440 + 540, closes=day * 1440 + 1080) for day in days]
