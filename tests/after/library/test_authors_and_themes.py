"""An article has several authors, named with their consent, and may have several themes."""

import csv
import io
import re
from importlib import import_module
from typing import Any

import pytest
from django.db import IntegrityError, transaction
from django.test import Client

from boucle.after.library import actions as library_actions
from boucle.after.library.articles import queries as articles_queries
from boucle.after.library.articles.forms import AuthorsField
from boucle.after.library.models import Article, Subject
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.after.library.articles_helpers import build_form_data, secret
from tests.factories import accounts, contributions, library, search
from tests.html_forms import submit
from tests.renamed_models import FormerApps

pytestmark = pytest.mark.django_db

AUTHORS = "Pré, Léa\nVan der Berg, Jan\nAtelier du Pré\n"
NAMES = [
    {"family": "Pré", "given": "Léa"},
    {"family": "Van der Berg", "given": "Jan"},
    {"literal": "Atelier du Pré"},
]


@scenes.scene
def place() -> Territory:
    return library.place()


@scenes.scene
def offered() -> None:
    """`eau-potable` is a child of `eau`."""
    contributions.theme()


def propose(place: Territory, status: int = 200, **changes: Any) -> str:
    answer = Client().post(f"/t/{place.slug}/library/propose/", build_form_data(**changes))
    assert answer.status_code == status
    return answer.content.decode().replace("\xa0", " ")


def publish(article: Article) -> str:
    article.contribution.refresh_from_db()
    by = rules.Principal(user=accounts.coordinator(article.contribution.territory))
    lifecycle_actions.publish(contribution=article.contribution, by=by)
    return f"/b/{article.contribution.reference}/"


def read(address: str) -> str:
    return Client().get(address).content.decode().replace("\xa0", " ")


def test_authors_appear_in_order_on_the_page_in_meta_tags_and_in_the_citation(place: Territory) -> None:
    propose(place, authors=AUTHORS)
    article = Article.objects.get()
    assert article.authors == NAMES
    page = read(publish(article))
    assert "Léa Pré, Jan Van der Berg, Atelier du Pré" in page
    assert re.findall(r'<meta name="citation_author" content="(.+?)">', page) == [
        "Pré, Léa",
        "Van der Berg, Jan",
        "Atelier du Pré",
    ]
    assert "PRÉ, Léa, VAN DER BERG, Jan et ATELIER DU PRÉ" in page


@pytest.mark.parametrize(
    ("authors", "expected"),
    [
        ("Pré, Léa\nlea@bron.example", "Seuls des noms se mettent ici"),
        ("\n".join(f"Atelier {number}" for number in range(21)), "au plus 20 auteurs"),
    ],
)
def test_an_invalid_author_list_shows_an_error_and_preserves_the_input(
    place: Territory, authors: str, expected: str
) -> None:
    page = propose(place, status=422, authors=authors)
    assert expected in page
    assert authors.splitlines()[-1] in page
    assert Article.objects.count() == 0


def test_an_article_is_found_under_each_of_its_themes_and_their_parents(place: Territory, offered: None) -> None:
    propose(place, theme="chaleur", themes=["eau-potable", "chaleur"])
    article = Article.objects.get()
    assert (article.contribution.theme_id is not None, article.themes) == (True, ["eau-potable"])
    page = read(publish(article))
    for slug in ("chaleur", "eau-potable"):
        assert f"?sujet={slug}" in page
    search.work()

    def is_listed(slug: str) -> bool:
        return "Une fontaine par quartier" in read(f"/t/{place.slug}/library/?sujet={slug}")

    assert [is_listed(slug) for slug in ("chaleur", "eau-potable", "eau")] == [True, True, True]
    library.article(territory=place, title="Sans rapport")
    search.work()
    assert "Sans rapport" not in read(f"/t/{place.slug}/library/?sujet=eau")


def list_theme_slugs(article: Article) -> list[str]:
    return sorted(article.subjects.values_list("theme__slug", flat=True))


def test_article_themes_follow_edits_and_ignore_unknown_slugs(place: Territory, offered: None) -> None:
    article = library.article(territory=place, theme="chaleur", themes=["eau", "eau-potable"])
    assert list_theme_slugs(article) == ["eau", "eau-potable"]
    library_actions.save_article_content(article.contribution, {"themes": ["eau-potable", "ailleurs"]})
    assert list_theme_slugs(article) == ["eau-potable"]
    library_actions.save_article_content(article.contribution, {"title": "Autre"})
    assert list_theme_slugs(article) == ["eau-potable"]
    library_actions.save_article_content(article.contribution, {"themes": []})
    assert list_theme_slugs(article) == []


def test_a_theme_is_looked_up_once_however_many_children_it_has(place: Territory, offered: None) -> None:
    article = library.article(territory=place, theme="chaleur", themes=["eau-potable"])
    matching = articles_queries.filter_by_subject(Contribution.objects.all(), "eau")
    assert list(matching) == [article.contribution]
    assert (str(matching.query).count("EXISTS"), str(matching.query).count("LIKE")) == (1, 0)


def test_an_article_cannot_have_the_same_theme_twice(place: Territory, offered: None) -> None:
    article = library.article(territory=place, themes=["eau"])
    with pytest.raises(IntegrityError), transaction.atomic():
        Subject.objects.create(sheet=article, theme=article.subjects.get().theme)


def test_the_migration_preserves_the_themes_of_existing_articles(place: Territory, offered: None) -> None:
    articles = [library.article(territory=place, themes=each) for each in (["eau", "chaleur"], [])]
    articles.append(library.article(territory=place))
    Article.objects.filter(pk=articles[2].pk).update(themes=["eau", "ailleurs", "eau"])
    Subject.objects.all().delete()
    import_module("boucle.after.library.migrations.0007_subjects_of_sheets").fill(FormerApps(), None)
    assert [list_theme_slugs(each) for each in articles] == [["chaleur", "eau"], [], ["eau"]]


def test_unavailable_themes_and_too_many_themes_are_rejected(place: Territory, offered: None) -> None:
    slugs = ["recharge", "telephones", "manger", "soins", "enfants", "fraicheur", "internet"]
    assert "au plus 6 autres thèmes" in propose(place, status=422, themes=slugs)
    propose(place, status=422, themes=["inconnu"])
    assert Article.objects.count() == 0


def test_a_correction_of_authors_and_themes_shows_what_changes(place: Territory, offered: None) -> None:
    key = secret(propose(place, authors="Pré, Léa", themes=["eau"]))
    article = Article.objects.get()
    address = publish(article)
    form = read(f"/sheet/{key}/revise/")
    assert ">\nPré, Léa</textarea>" in form
    assert re.search(r'name="themes" value="eau"[^>]* checked', form)
    typed = {"authors": AUTHORS, "themes": ["eau", "chaleur"], "note": "Nous étions trois."}
    assert submit(Client(), f"/sheet/{key}/revise/", **typed).status_code == 302
    publish(article)
    versions = read(f"{address}versions/")
    assert "Auteurs" in versions
    assert "Autres thèmes" in versions
    assert re.search(r"<ins>.*?Atelier.*?</ins>", versions, re.DOTALL)


def test_authors_and_themes_are_exported_as_columns(place: Territory, offered: None) -> None:
    article = library.article(territory=place, theme="chaleur", themes=["eau"], authors=NAMES)
    search.work()
    row = Client().get(f"/t/{place.slug}/library/?format=json").json()["items"][0]
    assert (row["themes"], row["authors"]) == (["chaleur", "eau"], ["Pré, Léa", "Van der Berg, Jan", "Atelier du Pré"])
    answer = Client().get(f"/t/{place.slug}/library/?format=csv")
    written = answer.getvalue().decode()
    line = next(csv.DictReader(io.StringIO(written)))
    assert (line["reference"], line["themes"], line["authors"]) == (
        article.contribution.reference,
        "chaleur|eau",
        "Pré, Léa|Van der Berg, Jan|Atelier du Pré",
    )


def test_a_pending_revision_with_authors_on_one_line_preserves_them(place: Territory) -> None:
    article = library.article(territory=place)
    library_actions.save_article_content(article.contribution, {"byline": "Léa Pré, Atelier du Pré"})
    assert Article.objects.get().authors == [{"literal": "Léa Pré"}, {"literal": "Atelier du Pré"}]


def test_the_api_accepts_authors_as_a_list() -> None:
    sent = ["Pré, Léa", {"literal": "Atelier du Pré"}, "Pré, Léa"]
    assert AuthorsField(required=False).clean(sent) == [NAMES[0], NAMES[2]]
