"""A theme's referent follows the requests that they took on."""

from datetime import timedelta

import pytest
from django.urls import reverse

from boucle.during.crisis.open_items.actions import escalation
from boucle.foundation.core import clock
from boucle.foundation.messages.enums import Template
from tests.factories import accounts, mutual_aid


@pytest.mark.parametrize("has_left", [False, True])
def test_it_is_on_their_home_and_they_hear_when_it_is_late(db, client, has_left):
    place = mutual_aid.place()
    coordinator = accounts.coordinator(place)
    need, _secret = mutual_aid.need(place)
    referent = accounts.referent(place, need.contribution.theme)
    client.force_login(referent)
    client.post(reverse("mutual_aid:need_command", args=[need.contribution.reference]), {"do": "claim"})
    path = mutual_aid.staff_path(need)
    assert path in client.get(reverse("moderation:queue")).text
    assert reverse("mutual_aid:board", args=[place.slug]) not in client.get(path).text
    if has_left:
        referent.scopes.all().delete()
    with clock.freeze(need.due_at + timedelta(hours=1)):
        escalation.escalate_items()
    told = [each.emails.filter(template=Template.OPEN_ITEMS).exists() for each in (coordinator, referent)]
    assert told == [True, not has_left]
