"""No request is refused, forgotten or disclosed."""

from boucle.during.mutual_aid import actions
from boucle.during.mutual_aid.queries import screening
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, open_items
from tests.factories import mutual_aid as mutual_aid_factories


@scenes.scene
def place() -> Territory:
    return mutual_aid_factories.place()


def test_a_second_detector_raises_urgency_but_never_overrules_a_person(place: Territory, alarms: list[str]) -> None:
    need, _ = mutual_aid_factories.need(place)
    since = need.contribution.created_at
    [(key, text)] = screening.list_recent_texts(since)
    actions.flag_danger_by_key(key)
    assert [len(open_items.list_items(kind)) for kind in ("need", "match_report", "note", "callback")] == [1, 0, 0, 0]
    assert mutual_aid_factories.items("need", unattended=True)[0].is_urgent and text not in alarms[0]
    actions.lower_urgency(need=need, user=accounts.coordinator(place))
    actions.flag_danger_by_key(key)
    assert (screening.list_recent_texts(since), len(alarms), mutual_aid_factories.items("need")[0].is_urgent) == (
        [],
        1,
        False,
    )
