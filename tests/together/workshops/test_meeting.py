"""Before and after the meeting: choosing a date, missing roles, and notifying everybody of the results."""

import io
import re
from datetime import timedelta
from functools import partial
from urllib.parse import urlsplit

import pytest
from django.core import mail
from django.test import Client
from django.utils import timezone
from icalendar import Calendar
from odfdo import Document
from PIL import Image

from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import jobs
from boucle.foundation.tasks.models import Task
from boucle.together.workshops.meeting import attendance
from boucle.together.workshops.models import Card, NeedCount, Photo, Workshop
from tests.factories import accounts, workshops
from tests.html_forms import submit
from tests.together.workshops.clients import join, press, read

pytestmark = pytest.mark.django_db


@pytest.fixture
def led(client: Client) -> tuple[Workshop, User]:
    made, user = workshops.workshop("scenario")
    client.force_login(user)
    return made, user


def format_day(days: int) -> str:
    return f"{timezone.localtime(clock.now() + timedelta(days=days)):%Y-%m-%d}T18:00"


def test_people_vote_on_dates_and_are_notified_of_the_chosen_one(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    past = client.post(f"/workshops/{made.contribution.reference}/lead/meeting/", {"starts_at": format_day(-1)})
    assert past.status_code == 422 and "Cette date est passée" in past.content.decode()
    for days in (10, 12):
        press(client, made, "meeting", starts_at=format_day(days))
    first, second = made.dates.all()
    heron = join(made, "Héron", email="heron@exemple.be", needs=["hearing"])
    assert "Quelles dates vous vont ?" in read(heron, f"/w/{made.code}/")
    for answers in ({f"date_{first.pk}": 2, f"date_{second.pk}": 0}, {f"date_{first.pk}": 1, f"date_{second.pk}": 2}):
        heron.post(f"/w/{made.code}/dates/", answers)
    join(made, "Gingko").post(f"/w/{made.code}/dates/", {f"date_{second.pk}": 2})
    page = press(client, made, "meeting", wanted="3 habitants\n1 pompier")
    assert page.count("convient au plus grand nombre") == 1 and "il en manque 3" in page
    assert "La langue des signes ou le sous-titrage" in page
    assert NeedCount.objects.get().people == 1
    press(client, made, "meeting", keep=second.pk)
    jobs.send_due()
    (sent,) = mail.outbox
    assert sent.to == ["heron@exemple.be"] and "18 h" in sent.subject
    (address,) = re.findall(r"http\S+meeting\.ics", sent.body)
    (meeting,) = Calendar.from_ical(Client().get(urlsplit(address).path).content).walk("VEVENT")
    assert meeting.decoded("dtstart") == second.starts_at
    assert "ajouter à mon agenda" in read(heron, f"/w/{made.code}/").lower()


@pytest.mark.parametrize(
    ("value", "roles"),
    [
        ("8 habitants\npompiers : 2\nmaire", [("habitants", 8), ("pompiers", 2), ("maire", 1)]),
        ("\n  \n3\n", []),
        ("infirmières 99999", [("infirmières", 600)]),
    ],
)
def test_roles_are_read_as_people_list_them(value: str, roles: list[tuple[str, int]]) -> None:
    assert attendance.parse_roles(value) == roles


def test_events_of_a_scenario_are_revealed_one_after_the_other(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    reveal = partial(client.post, f"/workshops/{made.contribution.reference}/lead/event/", {"on": 2}, follow=True)
    assert "Commencez d’abord l’étape" in reveal().text
    press(client, made, "go", step=2)
    heron = join(made, "Héron")
    assert "dans le noir" not in read(heron, f"/w/{made.code}/")
    press(client, made, "event", on=2)
    page = read(heron, f"/w/{made.code}/")
    assert "dans le noir" in page and "groupe électrogène" not in page
    assert "Sans carte ici pour l’instant : Héron" in press(client, made, "event", on=2)
    assert "Tous les événements sont annoncés" in reveal().text
    assert "groupe électrogène" in read(heron, f"/w/{made.code}/screen/")


def test_contributors_are_notified_of_the_results(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    reference = made.contribution.reference
    press(client, made, "go", step=5)
    heron = join(made, "Héron", email="heron@exemple.be")
    heron.post(f"/w/{made.code}/write/", {"step": 5, "text": "Personne n’a la clé du gymnase"})
    heron.post(f"/w/{made.code}/write/", {"step": 5, "text": "Il faisait froid"})
    card = Card.objects.get(text__startswith="Personne")
    press(client, made, "go", step=6)
    heron.post(f"/w/{made.code}/dots/", {"step": 6, f"dots_{card.pk}": 2})
    assert client.get(f"/workshops/{reference}/ballots-6.pdf").content.startswith(b"%PDF")
    press(client, made, "go", step=7)
    project = {"title": "Une boîte à clés", "carrier": "Service des sports", "due_on": "2027-03-31"}
    client.post(f"/workshops/{reference}/lead/project/{card.pk}/", project)
    assert Client().get(f"/workshops/{reference}/report.pdf").status_code == 403
    press(client, made, "end")
    press(client, made, "report", publish="on")
    page = read(heron, f"/w/{made.code}/")
    assert page.index("Une boîte à clés") < page.index("Aucun projet ne l’a reprise")
    jobs.send_due()
    (sent,) = mail.outbox
    assert f"/workshops/{reference}/" in sent.body
    assert Client().get(f"/workshops/{reference}/report.pdf").content.startswith(b"%PDF")
    text = Document(io.BytesIO(Client().get(f"/workshops/{reference}/report.odt").content)).get_formatted_text()
    assert "Une boîte à clés" in text and "Personne n’a la clé du gymnase" in text
    assert "heron@exemple.be" not in text and Contact.objects.count() == 1


def test_what_is_not_for_everybody_stays_with_whoever_facilitates(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    reference = made.contribution.reference
    press(client, made, "go", step=2)
    press(client, made, "paper", on=2, lane=1, text="Une insulte\nUne idée")
    insult, idea = Card.objects.order_by("pk")
    assert "Une idée" in press(client, made, "move", on=2, card=idea.pk, lane=3)
    idea.refresh_from_db()
    assert idea.lane == 3
    assert "Cartes mises de côté" in press(client, made, "aside", on=2, card=insult.pk)
    press(client, made, "end")
    press(client, made, "report", publish="on")
    for name in ("cards.csv", "cards.json"):
        answer = Client().get(f"/workshops/{reference}/{name}").content.decode()
        assert "Une idée" in answer and "insulte" not in answer
    assert Client().get(f"/workshops/{reference}/kit.pdf").status_code == 403
    press(client, made, "end")  # reopened
    assert "Résultats" not in Client().get(f"/workshops/{reference}/").content.decode()
    submit(client, f"/workshops/{reference}/lead/?step=2", card=insult.pk, back=1)
    insult.refresh_from_db()
    assert not insult.is_aside


def test_whoever_it_is_handed_to_runs_it_without_coordinating(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    other, device = accounts.user(), Client()
    press(client, made, "hand-over", email=other.email)
    assert "Vous animez" in mail.outbox[0].subject if mail.outbox else jobs.send_due() == 1
    device.force_login(other)
    press(device, made, "go", step=5)
    press(device, made, "paper", on=5, text="Une boîte à clés")
    press(device, made, "go", step=6)
    card = Card.objects.get()
    press(device, made, "hands", on=6, **{f"hands_{card.pk}": 3})
    press(device, made, "go", step=7)
    project_value = {"title": "Une boîte", "carrier": "Sports", "due_on": "2027-03-31", "owner": other.email}
    address = f"/workshops/{made.contribution.reference}/lead/project/{card.pk}/"
    assert device.post(address, {**project_value, "owner": "inconnu@exemple.fr"}).status_code == 422
    device.post(address, project_value)
    task = Task.objects.get()
    assert (task.owner, task.role) == (other, "Sports")
    project = Card.objects.get(task=task)
    device.post(address.replace(f"/{card.pk}/", f"/{project.pk}/"), {**project_value, "carrier": "Écoles"})
    task.refresh_from_db()
    assert task.role == "Écoles"


def test_a_board_on_paper_is_photographed(led: tuple[Workshop, User], client: Client) -> None:
    made, _user = led
    press(client, made, "go", step=2)
    drawn = io.BytesIO()
    Image.new("RGB", (300, 200), "white").save(drawn, "JPEG")
    for _ in range(2):  # the same photo twice is one
        drawn.seek(0)
        drawn.name = "table2.jpg"
        page = press(client, made, "photos", on=2, photo=drawn, description="La table 2")
    (address,) = set(re.findall(r'src="(/workshops/[^"]+\.webp)"', page))
    assert client.get(address).content[8:12] == b"WEBP"
    assert Client().get(address).status_code == 403
    text = io.BytesIO(b"not a photo")
    text.name = "liste.txt"
    refused = press(client, made, "photos", on=2, photo=text, description="")
    assert "n’est pas une image que nous savons lire" in refused and "Décrivez la photo" in refused
    press(client, made, "end")
    press(client, made, "report", publish="on")
    assert address in Client().get(f"/workshops/{made.contribution.reference}/").content.decode()
    assert b"word/image2.jpeg" in Client().get(f"/workshops/{made.contribution.reference}/report.docx").content
    press(client, made, "end")
    press(client, made, "photos/remove", on=2, photo=Photo.objects.get().pk)
    assert not Photo.objects.exists()
