"""What must hold of shelters and their people after each step."""

from collections import Counter

from django.urls import reverse
from lxml import html

from boucle.after.recovery.actions import households
from boucle.during.crisis.alerts.subscribers.actions import dispatch
from boucle.during.crisis.models import Stay
from boucle.during.crisis.people.actions import stays
from boucle.during.crisis.shelters.queries import select_offered
from boucle.foundation.sms.models import OutgoingSms
from tests.town import checks, figures, items, states
from tests.town.ledger import SAFE, TO_CONFIRM, Resident
from tests.town.shelters import Sheltering

GO_HOME = ("à prévenir du retour", "Peut rentrer", "Évacuation levée")
KEPT = ("Ne doit pas encore rentrer", "Doit rester à l’abri", "Doit évacuer")
ASKED = "Demandez où se trouve ce foyer"
WARNINGS = ("NE REJOIGNEZ PAS", "N'ALLEZ PAS")  # where no other shelter is open


def check(scene: Sheltering) -> None:
    stays.pass_on_occupants()
    households.follow_registers()
    states.answer_questions(scene.ledger)
    for resident, hall in scene.checked_in.items():
        resident.state = TO_CONFIRM if scene.get_instruction(hall) == "leave" else SAFE
    check_people_are_counted(scene)
    check_registers(scene)
    check_managers_are_phoned(scene)
    check_rows(scene)
    check_scripts(scene)
    check_kept_in_are_phoned(scene)
    check_messages(scene)
    items.check_stored()


def check_people_are_counted(scene: Sheltering) -> None:
    """A shelter to evacuate is not one more person."""
    shown = figures.read_overview(scene.ledger.secretary, scene.ledger.crisis)
    true = scene.ledger.count_states()
    assert shown == true, f"The overview says {shown}, and the ledger {true}."


def check_registers(scene: Sheltering) -> None:
    """Each register has its own people, and its desk is offered nobody twice."""
    for hall in scene.halls:
        listed = sorted(Stay.objects.filter(shelter=hall.row, left_at=None).values_list("name", flat=True))
        true = sorted(resident.name for resident, each in scene.checked_in.items() if each == hall)
        assert listed == true, f"The register of the {hall.name} has {listed}, and the ledger {true}."
    crisis = scene.halls[0].row.room.situation
    crisis.refresh_from_db()
    offered = Counter(select_offered(crisis, is_by_link=False).values_list("name", flat=True))
    assert max(offered.values()) == 1, f"The desk is offered {offered}."


def check_managers_are_phoned(scene: Sheltering) -> None:
    """The room is asked to tell a shelter to stay in for as long as that is its instruction, and no longer."""
    page = scene.ledger.secretary.get(reverse("crisis:signals", args=[scene.ledger.crisis.pk]))
    rows = [each.text_content() for each in html.fromstring(page.text).xpath("//*[@data-live]//li")]
    asked = [hall.name for hall in scene.halls for row in rows if "responsable" in row and hall.name in row]
    true = [hall.name for hall in scene.open_halls if scene.get_instruction(hall) == "stay"]
    assert asked == true, f"The room is asked to keep {asked} indoors, and the ledger says {true}."


def check_rows(scene: Sheltering) -> None:
    """Nobody is shown as safe in a closed shelter, as warned without news, or as free to go home under an order."""
    rows = _read_rows(scene)
    for resident in (*scene.households, scene.campsite):
        [row] = [each for each in rows if each.startswith(resident.name)]
        is_in_closed_hall = any(each.is_closed and each.name.lower() in row.lower() for each in scene.halls)
        assert not (is_in_closed_hall and SAFE in row), f"Their shelter is closed, and the list says “{row}”."
        assert "prévenu" not in row, f"Nobody has warned {resident.name}, and the list says “{row}”."
        _check_return(scene, resident, row)


def _check_return(scene: Sheltering, resident: Resident, row: str) -> None:
    is_held = bool(scene.ledger.list_orders(resident))
    is_kept = any(each in row for each in KEPT)
    assert is_held or not is_kept, f"No order holds the home of {resident.name}, and the list says “{row}”."
    if not (is_held and scene.ledger.ended):
        return
    facts = checks.read_text(states.open_case(scene.ledger, resident)).partition("Tout ce que l’on sait")[0]
    for words in (row, facts):
        is_free = any(each in words for each in GO_HOME)
        assert not is_free, f"An order holds the home of {resident.name}, and staff read “{words}”."


def check_scripts(scene: Sheltering) -> None:
    """A caller's script keeps in a shelter only its own people. It asks their neighbours, unless they are elsewhere."""
    for hall in (each for each in scene.open_halls if scene.get_instruction(each) == "stay"):
        for resident in scene.households:
            page = checks.read_text(states.open_case(scene.ledger, resident))
            is_kept_there = f"{hall.name}. Mise à l’abri" in page
            known_hall = scene.checked_in.get(resident) or scene.said_at.get(resident)
            if known_hall is None:
                assert not is_kept_there or ASKED in page, f"{resident.name} are taken to be at the {hall.name}."
            elif known_hall != hall:
                assert not is_kept_there, f"{resident.name} are at the {known_hall.name}, not at the {hall.name}."
            else:
                assert "pouvez rentrer" not in page, f"{resident.name} must stay in the {hall.name}, and are sent home."


def check_kept_in_are_phoned(scene: Sheltering) -> None:
    """Those who must stay in a shelter are sent no return, so staff are asked to tell them."""
    for resident, hall in scene.said_at.items():
        is_kept_in = scene.get_instruction(hall) == "stay" and not scene.ledger.list_orders(resident)
        if is_kept_in and resident not in scene.kept_in:
            scene.kept_in.add(resident)
            [row] = [each for each in _read_rows(scene) if each.startswith(resident.name)]
            assert GO_HOME[0] in row or "pouvez rentrer" in scene.last_texts[resident], f"Nobody is to tell “{row}”."


def check_messages(scene: Sheltering) -> None:
    """Those on their way were not last sent to a shelter under an order. Those in one are not sent to another."""
    while dispatch.queue_next_chunks():
        pass
    waiting = OutgoingSms.objects.filter(batch__startswith="alert:").exclude(next_at=None)
    texts = dict(waiting.values_list("number", "text"))
    waiting.update(next_at=None, status="sent")
    for resident in scene.households:
        _check_message(scene, resident, texts.get(resident.phone, ""))


def _check_message(scene: Sheltering, resident: Resident, text: str) -> None:
    earlier = scene.last_texts.get(resident, "")
    assert not text or text != earlier, f"{resident.name} is sent twice “{text}”."
    last = scene.last_texts[resident] = text or earlier
    for hall in scene.open_halls:
        invitation = f"ouvert : {hall.name}"
        if resident in scene.checked_in:
            is_sent_elsewhere = earlier and invitation in text and scene.checked_in[resident] != hall
            assert not is_sent_elsewhere, f"{resident.name} has checked in, and is sent “{text}”."
        elif scene.get_instruction(hall) and resident not in scene.kept_in:
            is_warned_off = any(each in last for each in WARNINGS)
            assert is_warned_off or invitation not in last, (
                f"The {hall.name} is under an order, and {resident.name} last read “{last}”."
            )


def check_lodging_of_campers(scene: Sheltering) -> None:
    """An order over their lodging finds the rehoused campers, and does not take them for the whole campsite."""
    lodged = [row for row in _read_rows(scene) if row.startswith(scene.campsite.name) and "Gîte" in row]
    assert lodged, "The rehoused campers are not listed."
    assert "effectif inconnu" in lodged[0], f"Nobody counted the rehoused campers, and the list says “{lodged[0]}”."


def _read_rows(scene: Sheltering) -> list[str]:
    return [" ".join(each.text_content().split()) for each in states.list_rows(scene.ledger, "all")]
