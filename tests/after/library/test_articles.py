"""Articles: proposed by anybody, read, cited, reused, compared version by version."""

import re
from datetime import date
from typing import Any

import pytest
from django.core import mail
from django.db import IntegrityError, transaction
from django.test import Client
from django.utils import timezone

from boucle.after.library.articles import actions as articles_actions
from boucle.after.library.models import Article, Check, Picture
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.messages import jobs as messages_jobs
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.after.library.articles_helpers import build_form_data, secret
from tests.factories import accounts, contributions, library, search
from tests.html_forms import submit

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return library.place()


def propose(place: Territory, status: int = 200, **changes: Any) -> str:
    answer = Client().post(f"/t/{place.slug}/library/propose/", build_form_data(**changes))
    assert answer.status_code == status
    return answer.content.decode()


def read(article: Article, part: str = "", status: int = 200) -> str:
    answer = Client().get(f"/b/{article.contribution.reference}/{part}")
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def test_anybody_proposes_an_article_without_an_account(place: Territory) -> None:
    html = propose(place, email="lea@bron.example")
    article = Article.objects.get()
    row = article.contribution
    assert (row.title, row.state, article.type, article.phase, article.hazard) == (
        "Une fontaine par quartier",
        "proposed",
        "method",
        "during",
        "drought",
    )
    assert row.reference in html
    messages_jobs.send_due()
    assert [email.to for email in mail.outbox] == [["lea@bron.example"]]


def test_an_article_without_consent_is_rejected_and_the_input_preserved(place: Territory) -> None:
    html = propose(place, status=422, consent="")
    assert "sans votre accord, rien n’est envoyé" in html.lower().replace("\xa0", " ") or "Cochez" in html
    assert 'value="Une fontaine par quartier"' in html
    assert Article.objects.count() == 0


def test_the_same_form_sent_twice_creates_one_article(place: Territory) -> None:
    sent = build_form_data(key="0190c1d2-0000-7000-8000-000000000001")
    for _time in range(2):
        assert Client().post(f"/t/{place.slug}/library/propose/", sent).status_code == 200
    assert Article.objects.count() == 1


def test_a_link_without_scheme_gets_one(place: Territory) -> None:
    propose(place, link="exemple.fr/guide")
    assert Article.objects.get().link == "https://exemple.fr/guide"


def test_a_proposed_article_is_visible_to_its_referents_only(place: Territory) -> None:
    article = library.article(State.PROPOSED, territory=place)
    read(article, status=404)
    client = Client()
    client.force_login(accounts.coordinator(place))
    assert client.get(f"/b/{article.contribution.reference}/").status_code == 200


def test_an_article_page_shows_footnotes_sources_and_a_citation(place: Territory) -> None:
    article = library.article(
        territory=place,
        title="Une fontaine par quartier",
        text="Une clé[^1].\n\n[^1]: Chez deux voisins.",
        sources="Régie des eaux.",
        authors=[{"family": "Pré", "given": "Léa"}, {"literal": "Atelier du Pré"}],
    )
    page = read(article)
    assert 'href="#fn-texte-1"' in page
    assert "Régie des eaux." in page
    assert "PRÉ, Léa et ATELIER DU PRÉ" in page
    assert '<meta name="citation_title" content="Une fontaine par quartier">' in page
    assert '<meta name="citation_author" content="Atelier du Pré">' in page
    assert 'class="Z3988" title="ctx_ver=Z39.88-2004' in page


def test_article_page_query_count_does_not_grow_with_related_rows(
    place: Territory, django_assert_max_num_queries: Any
) -> None:
    article = library.article(territory=place)
    for _time in range(3):
        library.article(territory=place, reuse_of=article.contribution.reference, variety="fieldwork")
    with django_assert_max_num_queries(30):
        read(article)


def test_a_reuse_describes_its_changes_and_is_shown_beside_the_original(place: Territory) -> None:
    first = library.article(territory=place, title="Une fontaine par quartier")
    sent = build_form_data(title="À Oullins, une fontaine par rue", variety="kit")
    answer = Client().post(f"/b/{first.contribution.reference}/reuse/", sent)
    assert answer.status_code == 200
    again = first.reuses.get()
    assert again.type == "fieldwork"
    assert "À Oullins" not in read(first)
    lifecycle_actions.publish(contribution=again.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    assert "À Oullins, une fontaine par rue" in read(first)
    assert "Refait une fois" in read(first)
    assert "A refait ce que dit « Une fontaine par quartier »" in read(again)


def test_the_reuse_count_appears_in_the_list_and_in_the_exports(place: Territory) -> None:
    first = library.article(territory=place, title="Une fontaine", redo="Deux personnes, une heure.")
    library.article(territory=place, title="Une digue", redo="Des sacs.")
    for state in (State.PUBLISHED, State.PUBLISHED, State.PROPOSED):
        library.article(state, territory=place, reuse_of=first.contribution.reference, variety="fieldwork", redo="")
    search.work()
    address = f"/t/{place.slug}/library/"
    page = Client().get(address).content.decode()
    assert (page.count("Refait 2 fois"), page.count("dit comment le refaire")) == (1, 1)
    rows = {each["title"]: each for each in Client().get(f"{address}?format=json").json()["items"]}
    assert [rows[title]["reuses"] for title in ("Une fontaine", "Une digue")] == [2, 0]
    assert rows["Une fontaine"]["redo"] == "Deux personnes, une heure."


def test_an_article_that_is_not_public_cannot_be_reused(place: Territory) -> None:
    waiting = library.article(State.PROPOSED, territory=place)
    assert Client().get(f"/b/{waiting.contribution.reference}/reuse/").status_code == 404
    with pytest.raises(rules.NotAllowedError):
        articles_actions.propose_article(territory=place, content={}, by=rules.ANONYMOUS, reuse_of=waiting)


def test_an_edit_awaits_review_then_shows_its_diff(place: Territory) -> None:
    html = propose(place, email="")
    key = secret(html)
    article = Article.objects.get()
    by = rules.Principal(user=accounts.coordinator(place))
    lifecycle_actions.publish(contribution=article.contribution, by=by)
    answer = submit(Client(), f"/sheet/{key}/revise/", redo="Trois personnes, une heure.", note="Une de plus.")
    assert answer.status_code == 302
    assert "Deux personnes" in read(article)
    article.contribution.refresh_from_db()
    lifecycle_actions.publish(contribution=article.contribution, by=by)
    versions = read(article, "versions/")
    assert re.search(r"<del>.*?Deux.*?</del>", versions)
    assert re.search(r"<ins>.*?Trois.*?</ins>", versions)
    assert "Une de plus." in versions


def test_a_stale_edit_shows_an_error_and_preserves_the_input(place: Territory) -> None:
    key = secret(propose(place))
    article = Article.objects.get()
    lifecycle_actions.publish(contribution=article.contribution, by=rules.Principal(user=accounts.coordinator(place)))
    answer = Client().post(f"/sheet/{key}/revise/", build_form_data(redo="Trop tard.", seen="1"))
    assert answer.status_code == 409
    assert "Trop tard." in answer.content.decode()


def test_the_author_withdraws_and_erases_an_article(place: Territory) -> None:
    key = secret(propose(place))
    assert Client().post(f"/sheet/{key}/withdraw/").status_code == 302
    assert Client().post(f"/sheet/{key}/erase/").status_code == 200
    assert Article.objects.count() == 0
    assert Client().get(f"/sheet/{key}/").status_code == 410


def test_the_list_filters_by_type_phase_hazard_and_text(place: Territory) -> None:
    library.article(territory=place, title="Une fontaine", variety="method", phase="during", hazard="drought")
    library.article(territory=place, title="Une digue", variety="lead", phase="before", hazard="flood")
    library.article(territory=place, title="Un carnet", variety="kit", phase="", hazard="")
    search.work()

    def titles(query: str) -> set[str]:
        page = Client().get(f"/t/{place.slug}/library/{query}").content.decode()
        return {each for each in ("Une fontaine", "Une digue", "Un carnet") if f">{each}<" in page}

    assert titles("") == {"Une fontaine", "Une digue", "Un carnet"}
    assert titles("?type=kit") == {"Un carnet"}
    assert titles("?phase=before") == {"Une digue", "Un carnet"}
    assert titles("?alea=drought") == {"Une fontaine", "Un carnet"}
    assert titles("?q=digue") == {"Une digue"}
    assert titles("?q=introuvable") == set()


def test_list_query_count_does_not_grow_with_articles(
    place: Territory, django_assert_num_queries: Any, django_assert_max_num_queries: Any
) -> None:
    for number in range(3):
        library.article(territory=place, title=f"Fiche {number}")
    search.work()
    with django_assert_max_num_queries(18):
        Client().get(f"/t/{place.slug}/library/")


def test_the_list_gives_the_same_rows_as_data(place: Territory) -> None:
    article = library.article(territory=place, title="Une fontaine", variety="method")
    search.work()
    rows = Client().get(f"/t/{place.slug}/library/?format=json").json()
    assert article.contribution.reference in str(rows)
    csv = Client().get(f"/t/{place.slug}/library/?format=csv").getvalue().decode()
    assert "Une fontaine" in csv


def test_a_dead_link_is_flagged(place: Territory) -> None:
    article = library.article(
        territory=place, link="https://perdu.example.org/a", archived_link="https://archive.example.org/a"
    )
    Check.objects.create(address=article.link, state="gone", at=timezone.now())
    page = read(article)
    assert "ne répond plus" in page
    assert 'href="https://archive.example.org/a"' in page


# Constraints


@pytest.mark.parametrize(
    "fields",
    [{"type": "novel"}, {"phase": "never"}, {"hazard": "boredom"}, {"licence": "mine"}, {"review_months": 0}],
)
def test_the_database_rejects_an_invalid_article(place: Territory, fields: dict[str, Any]) -> None:
    article = library.article(territory=place)
    with pytest.raises(IntegrityError), transaction.atomic():
        Article.objects.filter(pk=article.pk).update(**fields)


@pytest.mark.parametrize("field", ["session", "reuse_of"])
def test_an_article_is_neither_its_own_part_nor_its_own_reuse(place: Territory, field: str) -> None:
    article = library.article(territory=place)
    with pytest.raises(IntegrityError), transaction.atomic():
        Article.objects.filter(pk=article.pk).update(**{field: article.pk})


def test_a_check_has_a_known_state() -> None:
    with pytest.raises(IntegrityError), transaction.atomic():
        Check.objects.create(address="https://a.example", state="perhaps", at=timezone.now())


def test_an_image_is_stored_once_and_has_a_description(place: Territory) -> None:
    row = library.article(territory=place).contribution
    fields = {"contribution": row, "image": b"", "width": 1, "height": 1, "key": "k"}
    Picture.objects.create(description="Une porte", **fields)
    with pytest.raises(IntegrityError), transaction.atomic():
        Picture.objects.create(description="Une autre", **fields)
    with pytest.raises(IntegrityError), transaction.atomic():
        Picture.objects.create(description="", **{**fields, "key": "l"})


def test_an_article_stores_its_date_and_its_licence(place: Territory) -> None:
    article = library.article(territory=place, held_on="2031-02-04", licence="CC-BY-4.0")
    assert (article.held_on, article.contribution.licence) == (date(2031, 2, 4), "CC-BY-4.0")
    assert contributions.kinds().count("sheet") == 1
