"""Messages that must not be merged or counted as two sources, and where a signal is located."""

import pytest

from boucle.during.crisis.enums import MessageCategory, Origin, Urgency
from boucle.during.crisis.models import Message, Signal
from boucle.during.crisis.signals.actions import membership, triage, verification
from boucle.during.crisis.signals.actions.ingest import MessageDraft, ingest_messages
from boucle.foundation.lifecycle.rules import NotAllowedError
from tests import scenes
from tests.factories import addresses, rooms
from tests.factories.rooms import Crew

HELP = "Une dame âgée est coincée à l’étage, elle a besoin d’aide, l’eau monte dans l’escalier"


@scenes.scene
def crew() -> Crew:
    made = rooms.crew()
    addresses.load([("4", "", "Rue du Lavoir", "69500", "69029", "Bron", 45.733, 4.913)])
    return made


def receive(crew: Crew, text: str, origin: Origin = Origin.RESIDENT, **where: object) -> Message:
    return ingest_messages(room=crew.room, drafts=[MessageDraft(text, origin, **where)])[0]


@pytest.mark.parametrize("origin", [Origin.PHONE, Origin.RESIDENT])
@pytest.mark.parametrize(
    "places",
    [
        ({"place": "3 rue Jean Moulin, Bron"}, {"place": "3 rue Jean Jaurès, Bron"}),
        ({"place": "8 rue du 11 Novembre"}, {"place": "10 rue du 11 Novembre"}),
        ({"lat": 45.733, "lon": 4.913}, {"lat": 45.7335, "lon": 4.913}),
    ],
)
def test_the_same_call_for_help_from_two_places_is_two_signals(crew: Crew, origin: Origin, places: tuple) -> None:
    one, other, again = (receive(crew, HELP, origin, **where) for where in (*places, places[0]))
    assert again.signal == one.signal != other.signal


@pytest.mark.parametrize("streets", [("Pasteur", "Voltaire"), ("pasteur", "voltaire"), ("Jean Moulin", "Jean Jaurès")])
def test_two_streets_in_the_same_sentence_are_two_signals(crew: Crew, streets: tuple[str, str]) -> None:
    one, other = (receive(crew, f"rue {name} inondée, les voitures ne passent plus") for name in streets)
    assert one.signal != other.signal


@pytest.mark.parametrize("rumour", ["Barrage rompu", "Le barrage a cédé", "Le barrage a cédé, fuyez tous"])
def test_duplicates_confirm_nothing_even_if_short_or_their_original_is_gone(crew: Crew, rumour: str) -> None:
    original, *copies = (receive(crew, text) for text in (rumour, f"{rumour} !!!", f"RT @x: {rumour}"))
    for copy in copies:
        if Message.objects.get(pk=copy.pk).signal != original.signal:
            membership.merge_signals(signal=original.signal, other=copy.signal, user=crew.checker)
    membership.delete_messages([original])
    with pytest.raises(NotAllowedError, match="deuxième source"):
        evidence = verification.Evidence([copy.pk for copy in copies])
        verification.confirm_signal(signal=original.signal, user=crew.checker, evidence=evidence)


def test_a_signal_is_located_from_its_text_until_somebody_corrects_it(crew: Crew) -> None:
    signal = receive(crew, "Un arbre est tombé 4 rue du lavoir, il bloque tout").signal
    assert (signal.place, signal.lat) == ("4 Rue du Lavoir, 69500 Bron", 45.733)
    for changes, lat in (({"place": "derrière le stade"}, None), ({"point": "45.74, 4.92"}, 45.74)):
        assert triage.triage_signal(signal=signal, user=crew.phone, changes=changes).lat == lat


def test_an_urgent_call_comes_first_even_if_classified_as_needing_no_action(crew: Crew) -> None:
    tree, call = (receive(crew, text).signal for text in ("Un arbre est tombé", "Merci, bonne soirée"))
    Signal.objects.filter(pk=tree.pk).update(reading=MessageCategory.DAMAGE, urgency=Urgency.SOON)
    Signal.objects.filter(pk=call.pk).update(reading=MessageCategory.NOISE, urgency=Urgency.HIGH)
    assert rooms.list_waiting_signals(crew.room) == [call, tree]


def test_two_events_in_one_street_stay_apart(crew):
    place = "avenue du Général Charles de Gaulle"
    tree = receive(crew, "Arbre tombé", place=place)
    assert receive(crew, "Lampadaire éteint", place=place).signal != tree.signal
    assert receive(crew, "Un arbre en travers", place=place).signal == tree.signal
