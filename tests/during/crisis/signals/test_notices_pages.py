"""Notice pages and every other public route: nothing unverified is exposed."""

from django.test import Client
from django.urls import reverse

from boucle.during.crisis.enums import FirstHand
from boucle.during.crisis.models import Notice
from boucle.during.crisis.signals.actions import verification
from boucle.during.crisis.signals.actions.verification import Evidence
from boucle.during.crisis.signals.notices import actions
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import jobs
from tests import scenes
from tests.factories import rooms
from tests.factories.rooms import Crew

SEEN = Evidence(first_hand=FirstHand.TEAM, note="patrouille Zorglub")
PRIVATE = "Zorglub"  # in every message and in every note of the room
DENIAL = {"title": "L’eau du robinet est bonne", "said": "L’eau est empoisonnée", "topic": "water", "seen": "SMS"}
CLOSED = {"title": "La rue de la Gare est fermée", "topic": "road", "lat": 45.733, "lon": 4.913}


def seed_notices(crew: Crew) -> dict[str, Notice]:
    """A closed road and a denial are public; two other signals are not."""
    road = rooms.signal(crew.room, f"Coupé chez {PRIVATE}, 12 rue de la Gare", "On ne passe plus")
    rumour = rooms.signal(crew.room, f"{PRIVATE} dit que l’eau est empoisonnée")
    rooms.signal(crew.room, f"{PRIVATE} a besoin d’insuline")
    held = rooms.signal(crew.room, f"Incendie chez {PRIVATE}")
    verification.claim_signal(signal=held, user=crew.phone)
    confirmed = verification.confirm_signal(signal=road, user=crew.checker, evidence=SEEN)
    denied = verification.deny_signal(signal=rumour, user=crew.checker, evidence=SEEN)
    made = {
        "road": actions.publish_notice(signal=confirmed, user=crew.press, content=CLOSED),
        "water": actions.publish_notice(signal=denied, user=crew.press, content=DENIAL),
    }
    while jobs.process_outbox():
        pass
    return made


@scenes.scene
def crew() -> Crew:
    return rooms.crew()


@scenes.scene
def told(crew: Crew) -> dict[str, Notice]:
    return seed_notices(crew)


@scenes.scene
def players() -> Crew:
    return rooms.crew(is_exercise=True)


@scenes.scene
def played(players: Crew) -> dict[str, Notice]:
    return seed_notices(players)


def sign_in(user: User) -> Client:
    client = Client()
    client.force_login(user)
    return client


def read(address: str) -> str:
    answer = Client().get(address)
    assert answer.status_code == 200, address
    return normalize_spaces(b"".join(answer).decode())


def normalize_spaces(page: str) -> str:
    """Replace French non-breaking spaces with plain ones."""
    return page.replace("\u00a0", " ").replace("\u202f", " ")


def test_the_list_shows_what_is_true_and_what_is_false(crew: Crew, told: dict[str, Notice]) -> None:
    address = reverse("crisis:notices", args=[crew.room.situation.territory.slug])
    page = read(address)
    assert page.index("L’eau du robinet est bonne") < page.index("La rue de la Gare est fermée")
    assert "« L’eau est empoisonnée »" in page and "jusqu’à nouvel ordre" in page
    assert "robinet" not in read(f"{address}?dit=vrai&sujet=road")
    assert "Gare" not in read(f"{address}?dit=faux")
    assert "La rue de la Gare" in read(f"{address}clusters/?z=14&box=4.8,45.6,5.0,45.8")
    assert Client().get(reverse("crisis:notices", args=["nulle-part"])).status_code == 404


def test_a_denial_can_be_read_and_pasted(told: dict[str, Notice]) -> None:
    row = told["water"].contribution
    page = read(reverse("crisis:notice", args=[row.reference]))
    assert "FAUX : « L’eau est empoisonnée »\nVRAI : L’eau du robinet est bonne" in page
    assert Client().get(reverse("crisis:notice", args=["ZZZZZZZ"])).status_code == 404
    moved = Client().get(reverse("crisis:notice", args=[row.reference.lower()]))
    assert moved.status_code == 301 or row.reference.isdecimal()


def list_public_urls(slug: str) -> list[str]:
    everywhere, notices = reverse("search:global", args=[slug]), reverse("crisis:notices", args=[slug])
    return [
        reverse("site:territory", args=[slug]),
        notices,
        everywhere,
        f"{everywhere}?q=empoisonnée",
        *(
            f"{address}?format={form}"
            for address in (notices, everywhere)
            for form in ("csv", "json", "geojson", "atom")
        ),
    ]


def test_no_public_url_exposes_personal_or_unverified_content(crew: Crew, told: dict[str, Notice]) -> None:
    slug = crew.room.situation.territory.slug
    doors = list_public_urls(slug)
    doors += [reverse("crisis:notice", args=[each.contribution.reference]) for each in told.values()]
    for address in doors:
        page = read(address)
        assert PRIVATE not in page and "insuline" not in page, address
    assert all("L’eau du robinet est bonne" in read(address) for address in doors[:-2])
    assert PRIVATE not in read(f"{doors[2]}?q={PRIVATE}&format=csv")


def test_an_exercise_is_marked_and_never_exported(players: Crew, played: dict[str, Notice]) -> None:
    situation = players.room.situation
    for address in list_public_urls(situation.territory.slug):
        assert "robinet" not in read(address), address
    address = f"{reverse('crisis:notices', args=[situation.territory.slug])}?situation={situation.slug}"
    assert "L’eau du robinet" in read(address) and "[Exercice]" in read(address)
    assert Client().get(f"{address}&format=csv").status_code == 403
    page = read(reverse("crisis:notice", args=[played["water"].contribution.reference]))
    assert "EXERCICE, EXERCICE, EXERCICE" in page and 'content="noindex"' in page


def test_a_notice_is_written_on_its_own_page(crew: Crew, told: dict[str, Notice]) -> None:
    signal = told["road"].signal
    assert signal is not None
    address = reverse("crisis:write_notice", args=[signal.room_id, signal.pk])
    assert sign_in(crew.phone).get(address).status_code == 403
    client = sign_in(crew.press)
    assert PRIVATE not in client.get(address).content.decode().partition('<form class="form"')[2]
    data = {"title": "Mme Dupont est bloquée", "topic": "road", "since": "2026-01-01T18:00"}
    refused = client.post(address, data)
    assert refused.status_code == 422 and "« Mme Dupont »" in normalize_spaces(refused.content.decode())
    assert client.post(address, data | {"until": "2026-01-01T17:00"}).status_code == 422
    assert client.post(address, data | {"title": "La rue du Lac est fermée"}).status_code == 302
    page = read(reverse("crisis:notice", args=[told["road"].contribution.reference]))
    assert "La rue du Lac est fermée" in page and "cette page disait" in page
    assert client.post(f"{address}end/").status_code == 302
    assert "C’est terminé depuis" in read(reverse("crisis:notice", args=[told["road"].contribution.reference]))


def test_a_retracted_notice_shows_the_retraction_at_its_url(crew: Crew, told: dict[str, Notice]) -> None:
    signal = told["water"].signal
    assert signal is not None
    verification.retract_decision(signal=signal, user=crew.mayor, reason=f"{PRIVATE} s’est trompé")
    page = read(reverse("crisis:notice", args=[told["water"].contribution.reference]))
    assert "Nous retirons ceci" in page and PRIVATE not in page and "Prêt à coller" not in page
    assert "Retiré à" in read(reverse("crisis:notices", args=[crew.room.situation.territory.slug]))
