"""What secretaries and mayors do, on their own pages."""

from django.urls import reverse
from lxml import html

from boucle.during.cases.models import Case
from boucle.during.crisis.alerts import queries as alerts_queries
from boucle.during.crisis.group import transfers
from boucle.during.crisis.models import PublicAlert, Shelter, Team, Transfer
from boucle.during.crisis.workspace.actions import start
from boucle.during.crisis.workspace.forms import StartForm
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import jobs
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from tests.factories.orders import submit_area
from tests.html_forms import submit
from tests.town import checks, town_helpers
from tests.town.world import Town

SHELTERS = ("Gymnase Nord", "Salle des Fêtes")


def start_crisis(town: Town, place: Territory, **answers) -> Situation:
    town.note(f"{place} starts a crisis.")
    secretary = town.secretaries[place]
    answers = {"nature": "real", "event": "inondation", **answers}
    page = submit(secretary, secretary.get(f"/t/{place.slug}/crisis/new/"), **answers)
    if page.status_code == 409:  # the group is asked whether a village's crisis is the same
        submit(secretary, page, **answers, distinct_from=checks.find_value(page, "distinct_from"))
    town.crises[place] = Situation.objects.running().get(territory=place)
    return town.crises[place]


def set_up_flood(town: Town, place: Territory) -> None:
    """Start a crisis without rendering the form and the board, for a test that is about what follows."""
    form = StartForm({"nature": "real", "event": "inondation"}, territory=place, scenarios=[])
    assert form.is_valid(), form.errors
    secretary = User.objects.filter(scopes__territory=place).earliest("pk")
    town.crises[place] = start.start_crisis(territory=place, user=secretary, draft=form.build_draft())
    town.secretaries[place].cookies["csrftoken"] = "a" * 32  # which the form's page would have set


def send_alert(town: Town, place: Territory, query: str = "", **answers) -> PublicAlert:
    """The secretary writes it, and the mayor approves it."""
    town.note(f"{place} sends an alert {query}: {answers}.")
    secretary, mayor = town.secretaries[place], town.mayors[place]
    form = secretary.get(f"/room/{town.crises[place].pk}/alerts/new/{query}")
    draft = submit_area(secretary, form, **answers)
    assert draft.status_code == 200, checks.read_text(draft)
    submit(mayor, mayor.get(draft.path), approve="")
    return PublicAlert.objects.exclude(sent_at=None).get(pk=draft.path.split("/")[-2])


def lift_alert(town: Town, alert: PublicAlert) -> PublicAlert:
    return send_alert(town, alert.room.situation.territory, f"?after={alert.pk}&end=1")


def enrol(town: Town, place: Territory, **who) -> None:
    secretary = town.secretaries[place]
    form = secretary.get(f"/t/{place.slug}/alerts/subscribers/")
    page = submit(secretary, form, has_agreed="on", do="enrol", **who)
    if 'name="spot"' in page.text:
        page = submit(secretary, page, spot="-", do="enrol")
    assert page.status_code == 200, checks.read_text(page)


def read_sheet(town: Town, crisis: Situation) -> list[tuple[str, str]]:
    """Give every street to one team, and return the address and the words of each row of its sheet."""
    secretary = town.secretaries[crisis.territory]
    page = secretary.get(reverse("crisis:door_streets", args=[crisis.pk]))
    streets = html.fromstring(page.text).xpath("//input[@name='streets']/@value")
    if not streets:
        return []
    submit(secretary, page, name="Alpha", streets=streets)
    sheet = secretary.get(reverse("crisis:team_sheet", args=[crisis.pk, Team.objects.get(name="Alpha").pk]))
    return [
        (th.text.partition(",")[0].strip(), th.text_content())
        for th in html.fromstring(sheet.text).xpath("//tbody//th")
    ]


def open_shelter(town: Town, place: Territory, name: str) -> Shelter:
    town.note(f"{place} opens the shelter {name}.")
    url = f"/room/{town.crises[place].pk}/shelters/"
    submit(town.secretaries[place], town.secretaries[place].get(url), name=name)
    return Shelter.objects.filter(name=name).latest("pk")


def close_shelter(town: Town, shelter: Shelter) -> None:
    place = shelter.room.situation.territory
    town.note(f"{place} closes the shelter {shelter.name}.")
    submit(town.secretaries[place], f"/room/{shelter.room_id}/shelters/{shelter.pk}/settings/", departing=0)
    assert Shelter.objects.get(pk=shelter.pk).closed_at


def close_road(town: Town, place: Territory) -> None:
    town.note(f"{place} closes a road.")
    form = town.secretaries[place].get(f"/room/{town.crises[place].pk}/map/")
    submit(town.secretaries[place], form, kind="road", streets="rue du Pont", publish="1")


def evacuate(town: Town, place: Territory) -> None:
    town.note(f"{place} evacuates the rue du Pont.")
    form = town.secretaries[place].get(f"/room/{town.crises[place].pk}/map/")
    released = {"kind": "evacuated"}
    submit(town.secretaries[place], form, streets="rue du Pont", publish="1", unoffered=released)


def close_crisis(town: Town, place: Territory) -> None:
    town.note(f"{place} closes its crisis.")
    situation = town.crises.pop(place)
    town_helpers.close(town.secretaries[place], situation)
    assert Situation.objects.get(pk=situation.pk).is_closed


def pass_on(town: Town, holder: Territory, item, to: Territory):
    town.note(f"{holder} passes {transfers.describe(item).reference} to {to}.")
    url = reverse("crisis:pass_on", args=[transfers.get_kind(item), item.pk])
    return submit(town.secretaries[holder], town.secretaries[holder].get(url), to=town.crises[to].pk)


def answer(town: Town, transfer: Transfer, outcome: str, page=None):
    """`page` is the transfer's, if it was opened earlier."""
    place = transfer.room.situation.territory
    town.note(f"{place} has {outcome} {transfers.describe(transfer.item).reference}.")
    return submit(town.secretaries[place], page or f"/room/{transfer.room_id}/transfers/{transfer.pk}/", do=outcome)


def act(town: Town) -> None:
    """Do one of the things that the state of the town allows."""
    place = town.rng.choice(town.places)
    if place not in town.crises:
        start_crisis(town, place)
    else:
        town.rng.choice(_list_choices(town, place))()
    jobs.process_outbox(100)


def _list_choices(town: Town, place: Territory) -> list:
    room = town.crises[place].room
    shelter = town.rng.choice(SHELTERS)
    communes = [town.rng.choice(town.communes).code] * town.rng.randrange(2) if place == town.group else []
    alert = {"event": town.rng.choice(["flood", "storm"]), "steps": f"Rejoignez : {shelter}."}
    alert |= {"communes": communes} if communes else {}
    choices = [
        lambda: send_alert(town, place, **alert),
        lambda: send_alert(town, place, **alert, ready=["leave"]),
        lambda: open_shelter(town, place, shelter),
        lambda: close_road(town, place),
        lambda: evacuate(town, place),
        lambda: close_crisis(town, place),
    ]
    for each in filter(alerts_queries.is_in_force, alerts_queries.list_room_alerts(room)):
        choices += [lambda each=each: lift_alert(town, each)] * 2
    for each in room.shelters.filter(closed_at=None):
        choices += [lambda each=each: close_shelter(town, each)] * 2
    for each in transfers.select_waiting().filter(room=room):
        choices += [lambda each=each: _sort_out(town, each)] * 3
    return choices


def _sort_out(town: Town, transfer: Transfer) -> None:
    """The secretary knows their own residents, and accepts only what is about one of them."""
    place = transfer.room.situation.territory
    words = " ".join(transfers.list_texts(transfer.item))
    calls = [call for call in town.calls if call.word in words]
    is_ours = all(call.household.commune == place for call in calls)
    answer(town, transfer, "accepted" if is_ours else "declined")
    for call in calls:
        if is_ours:
            call.owner = place


def compare(secretary, crisis: Situation, case: Case, other_id: int, *, is_same: bool):
    """Say whether two entries are one household, on the page of the first."""
    route = reverse("crisis:party_link" if is_same else "crisis:party_unlink", args=[crisis.pk, case.pk])
    return submit(secretary, reverse("crisis:party", args=[crisis.pk, case.pk]), route, other=other_id)
