"""No request is refused, forgotten or disclosed."""

from boucle.during.exchange import actions
from boucle.during.exchange.queries import open_items as exchange_open_items
from boucle.during.exchange.queries import screening
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts
from tests.factories import exchange as exchange_factories


@scenes.scene
def place() -> Territory:
    return exchange_factories.place()


def test_a_second_detector_raises_urgency_but_never_overrules_a_person(place: Territory, alarms: list[str]) -> None:
    need, _ = exchange_factories.need(place)
    since = need.contribution.created_at
    [(key, text)] = screening.list_recent_texts(since)
    actions.flag_danger_by_key(key)
    assert [len(source.rows) for source in exchange_open_items.list_item_sources()] == [1, 0, 0, 0, 0, 0]
    assert exchange_factories.items("need", unattended=True)[0].is_urgent and text not in alarms[0]
    actions.lower_urgency(need=need, user=accounts.coordinator(place))
    actions.flag_danger_by_key(key)
    assert (screening.list_recent_texts(since), len(alarms), exchange_factories.items("need")[0].is_urgent) == (
        [],
        1,
        False,
    )
