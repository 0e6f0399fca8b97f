"""Saved searches: confirmed, then notified once of each new match and of nothing else."""

import re
from datetime import date, timedelta
from typing import Any

import pytest
from django.core import mail
from django.db import IntegrityError, transaction
from django.test import Client
from django.utils import timezone

from boucle.commons.search.global_search import actions as global_search_actions
from boucle.commons.search.global_search import alerts, filters, results
from boucle.commons.search.models import Alert, AlertHit, AlertKey
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.lifecycle.models import Contact, Transition
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages import jobs
from boucle.foundation.messages.enums import Frequency
from boucle.foundation.messages.models import OutgoingEmail, Subscription
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.factories import accounts, contributions, library, search

pytestmark = pytest.mark.django_db
FOLLOWED = "«\u00a0fontaine\u00a0», fiches de la bibliothèque"


@scenes.scene
def place() -> Territory:
    contributions.theme()
    return library.place()


def saved(place: Territory, email: str = "awa@bron.example", **entered: object) -> Subscription:
    asked, sentences = filters.parse_global_filter({name: str(value) for name, value in entered.items()}, place)
    assert sentences == []
    made = global_search_actions.save_search(search_filter=asked, email=email, rhythm=Frequency.HOURLY, language="fr")
    assert made is not None
    return messages_actions.confirm_subscription(subscription=made)


def send_digests() -> list[list[str]]:
    """Run the digest task and return the titles of every digest so far."""
    search.work()
    Subscription.objects.filter(confirmed_at__isnull=False).update(next_at=clock.now())
    jobs.send_digests()
    emails = OutgoingEmail.objects.filter(template="digest").order_by("pk")
    return [[fiche["title"] for fiche in email.context["fiches"]] for email in emails]


def test_a_search_is_saved_confirmed_notified_and_unsubscribed(place: Territory, client: Client) -> None:
    address = f"/t/{place.slug}/search/follow/?q=fontaine&quoi=sheet"
    page = client.get(address).content.decode()
    assert f"{FOLLOWED}, Bron" in page
    posted = {"email": "awa@bron.example", "rhythm": "hourly", "website": ""}
    assert client.post(address, posted)["Location"] == f"/t/{place.slug}/subscribe/asked/"
    jobs.send_due()
    found = re.search(r"https?://[^/]+(/subscriptions/confirm/\S+)", str(mail.outbox[0].body))
    assert found is not None
    assert FOLLOWED in client.get(found[1]).content.decode()
    client.post(found[1])
    library.article(territory=place, title="Une fontaine à clé")
    assert send_digests() == [["Une fontaine à clé"]]
    jobs.send_due()
    text = str(mail.outbox[-1].body)
    assert FOLLOWED.replace("\u00a0", " ") in mail.outbox[-1].subject
    left = re.search(r"https?://[^/]+(/subscriptions/leave/\S+)", text)
    assert left is not None
    assert client.post(left[1]).status_code == 200
    assert [model.objects.count() for model in (Alert, AlertKey, AlertHit, Subscription)] == [0, 0, 0, 0]


def test_an_invalid_email_shows_an_error_and_preserves_the_input(place: Territory, client: Client) -> None:
    address = f"/t/{place.slug}/search/follow/?q=fontaine&du=2026-01-01"
    answer = client.post(address, {"email": "awa", "rhythm": "hourly", "website": ""})
    assert answer.status_code == 422
    page = answer.content.decode()
    assert 'value="awa"' in page
    assert "Les dates de votre recherche sont ignorées" in page
    assert client.post(address, {"email": "a@b.example", "rhythm": "hourly", "website": "x"}).status_code == 302
    assert Subscription.objects.count() == 0
    drill = contributions.situation(place, nature=Nature.EXERCISE)
    assert client.get(f"/t/{place.slug}/search/follow/?situation={drill.slug}").status_code == 404


def test_an_alert_never_names_the_same_thing_twice(place: Territory) -> None:
    saved(place, q="soupe")
    row = contributions.contribution(State.PUBLISHED, territory=place, title="Soupe du soir")
    assert send_digests() == [["Soupe du soir"]]
    by = rules.Principal(user=accounts.coordinator(place))
    contributions.with_revision(row, by)
    lifecycle_actions.publish(contribution=row, by=by)
    assert send_digests() == [["Soupe du soir"]]
    first = Transition.objects.filter(contribution=row, verb="publish").earliest("number")
    global_search_actions.match_alerts(transition=first)  # a worker that stopped halfway does it again
    assert send_digests() == [["Soupe du soir"]]
    with pytest.raises(IntegrityError), transaction.atomic():
        AlertHit.objects.create(alert=Alert.objects.get(), contribution=row)


@pytest.mark.parametrize(
    ("entered", "result"),
    [
        ({}, {"Soupe de Bron", "Fontaine", "Repas"}),
        ({"q": "soupes"}, {"Soupe de Bron"}),
        ({"q": "soupe fontaine"}, set()),
        ({"quoi": "sheet"}, {"Fontaine"}),
        ({"moment": "after"}, set()),
        ({"moment": "before"}, {"Fontaine"}),
        ({"theme": "manger"}, {"Repas", "Soupe de Bron"}),
        ({"ou": "Bron", "distance": 1}, {"Repas", "Fontaine"}),
        ({"situation": "crue"}, {"Repas"}),
    ],
)
def test_an_alert_matches_what_its_search_would_show(
    place: Territory, entered: dict[str, Any], result: set[str]
) -> None:
    around = territories_actions.open_territory(territory=contributions.metropole())
    flood = contributions.situation(around)
    flood.slug = "crue"
    flood.save()
    saved(around, **entered)
    contributions.contribution(State.PUBLISHED, territory=place, title="Soupe de Bron", lat=45.76, lon=4.95)
    library.article(territory=place, title="Fontaine", text="Rien.", theme="", phase="before")
    contributions.contribution(
        State.PUBLISHED, territory=place, title="Repas", text="Rien.", theme="repas-chauds", situation=flood
    )
    assert {title for digest in send_digests() for title in digest} == result
    asked, _ = filters.parse_global_filter({name: str(value) for name, value in entered.items()}, around)
    shown = {row.title for row in results.get_global_page(asked).rows}
    assert result <= shown, "what is told is on the page of the search"


def test_exercises_other_places_and_earlier_fiches_are_never_notified(place: Territory) -> None:
    contributions.contribution(State.PUBLISHED, territory=place, title="Avant")
    search.work()
    saved(place)
    drill = contributions.situation(place, nature=Nature.EXERCISE)
    contributions.contribution(State.PUBLISHED, territory=place, title="Exercice", situation=drill)
    contributions.contribution(State.PUBLISHED, territory=contributions.commune("Oullins"), title="Ailleurs")
    contributions.contribution(State.PROPOSED, territory=place, title="Pas encore")
    assert send_digests() == []


def test_an_unconfirmed_address_is_never_notified(place: Territory) -> None:
    asked, _ = filters.parse_global_filter({"q": "soupe"}, place)
    global_search_actions.save_search(
        search_filter=asked, email="awa@bron.example", rhythm=Frequency.DAILY, language="fr"
    )
    contributions.contribution(State.PUBLISHED, territory=place, title="Soupe")
    assert send_digests() == []
    assert AlertHit.objects.count() == 0


def test_a_fiche_withdrawn_before_the_digest_is_left_out(place: Territory) -> None:
    saved(place, q="soupe")
    row = search.published(title="Soupe", territory=place)
    assert AlertHit.objects.count() == 1
    lifecycle_actions.archive(contribution=row, by=rules.SYSTEM)
    assert send_digests() == []


def test_the_same_search_saved_again_takes_the_place_of_the_first_and_another_does_not(place: Territory) -> None:
    for query in ("soupe", "fontaine", "soupe"):
        saved(place, q=query)
    assert sorted(Subscription.objects.values_list("search", flat=True)) == ["?q=fontaine", "?q=soupe"]


def test_an_expired_subscription_deletes_its_searches(place: Territory) -> None:
    from boucle.foundation.lifecycle.actions import purge_contacts

    saved(place, q="soupe")
    search.published(title="Soupe", territory=place)
    Contact.objects.update(keep_until=clock.today() - timedelta(days=1))
    purge_contacts()
    assert [model.objects.count() for model in (Alert, AlertKey, AlertHit, Subscription)] == [0, 0, 0, 0]


def test_neither_a_saved_search_nor_its_feed_stores_personal_data(place: Territory, client: Client) -> None:
    row = saved(place, q="soupe")
    page = client.get(f"/t/{place.slug}/search/follow/?q=soupe").content.decode()
    assert f'href="/t/{place.slug}/search/?q=soupe&amp;format=atom"' in page
    assert alerts.build_alert_url(row) == f"/t/{place.slug}/search/?q=soupe"
    fields = {field.name for model in (Alert, AlertKey, AlertHit) for field in model._meta.get_fields()}
    assert fields.isdisjoint({"email", "name", "phone", "contact"})


def test_a_word_not_yet_indexed_is_matched_as_written(place: Territory) -> None:
    saved(place, q="cerfs-volants")
    contributions.contribution(State.PUBLISHED, territory=place, title="Atelier de cerfs-volants")
    assert send_digests() == [["Atelier de cerfs-volants"]]


def test_a_new_fiche_is_checked_against_few_alerts_in_constant_queries(
    place: Territory, django_assert_max_num_queries: Any
) -> None:
    for number in range(12):
        saved(place, email=f"voisin{number}@bron.example", q=f"soupe {'chaude' if number else 'froide'}")
    row = search.published(title="Soupe froide", text="Rien.", territory=place)
    assert AlertHit.objects.count() == 1
    transition = Transition.objects.filter(contribution=row, verb="publish").get()
    with django_assert_max_num_queries(14):
        global_search_actions.match_alerts(transition=transition)


def test_a_new_fiche_loads_no_alert_of_another_kind_phase_theme_or_situation(place: Territory) -> None:
    flood = contributions.situation(place)
    others = [{"quoi": "sheet"}, {"moment": "after"}, {"theme": "soins"}, {"situation": flood.slug}]
    own = [{}, {"quoi": "initiative"}, {"moment": "during"}, {"theme": "manger"}, {"q": "soupe"}]
    for entered in [*others, *own]:
        saved(place, **entered)
    row = search.published(title="Soupe du soir", text="Rien.", territory=place, theme="repas-chauds")
    met = alerts.list_candidate_alerts(alerts.build_new_contribution(row), clock.now())
    asked = [filters.parse_global_filter(entered, place)[0].to_query() for entered in own]
    assert [each.subscription.search for each in met] == asked
    assert AlertHit.objects.count() == len(own)


def test_notification_records_are_purged_after_three_months(place: Territory) -> None:
    saved(place)
    result = search.published(title="Soupe", territory=place)
    assert send_digests() == [["Soupe"]]
    waiting = search.published(title="Fontaine", territory=place)
    gone = search.published(title="Repas", territory=place)
    lifecycle_actions.archive(contribution=gone, by=rules.SYSTEM)
    purge, now = registry.PERIODIC_TASKS["told alerts"], clock.now()
    for days, stored in ((89, {result, waiting, gone}), (91, {waiting})):
        with clock.freeze(now + timedelta(days=days)):
            purge.run()
        assert {hit.contribution for hit in AlertHit.objects.all()} == stored


def test_a_circle_without_a_size_is_refused(place: Territory) -> None:
    saved(place, q="soupe")
    with pytest.raises(IntegrityError), transaction.atomic():
        Alert.objects.update(lat=45.0, lon=4.0)


def test_a_stem_is_unique_per_alert(place: Territory) -> None:
    saved(place, q="soupe")
    key = AlertKey.objects.first()
    assert key is not None
    with pytest.raises(IntegrityError), transaction.atomic():
        AlertKey.objects.create(stem=key.stem, territory_id=key.territory_id, alert=key.alert)


def test_a_weekly_subscription_waits_for_monday(place: Territory) -> None:
    row = saved(place, q="soupe")
    Subscription.objects.update(rhythm=Frequency.WEEKLY)
    send_digests()
    row.refresh_from_db()
    assert row.next_at is not None
    monday: date = timezone.localtime(row.next_at).date()
    assert monday.weekday() == 0
    assert timedelta(0) < row.next_at - clock.now() <= timedelta(days=7, hours=1)
