"""Reference import and export: broken entries are reported by row, the rest imported; French citations."""

from importlib import import_module

import pytest
from django.test import Client

from boucle.after.library.articles.forms import ArticleForm
from boucle.after.library.engine import bibtex, citations, formats, items
from boucle.after.library.models import Article
from boucle.after.library.references import actions as references_actions
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.after.library.references_helpers import BIBTEX
from tests.factories import accounts, library, search
from tests.renamed_models import FormerApps

RIS = """TY  - JOUR
TI  - La soif des villes
AU  - Grandpré, Octave
PY  - 2029
ER  -

TY  - BOOK
AU  - Sans titre
ER  -

XX  - rien
"""


def test_bibtex_parsing_returns_valid_entries_and_reports_the_rest() -> None:
    found = formats.FORMATS["bibtex"].parse(BIBTEX)
    assert [(each.line, each.item["title"]) for each in found.entries] == [
        (1, "La soif des Villes"),
        (5, "Une page"),
        (6, "Une autre, même clé"),
    ]
    assert [(each.line, each.why) for each in found.rejected] == [(3, "syntax"), (7, "title"), (8, "twice")]


def test_latex_and_braces_become_plain_text() -> None:
    article = formats.FORMATS["bibtex"].parse(BIBTEX).items[0]
    assert article == {
        "id": "soif",
        "type": "article-journal",
        "title": "La soif des Villes",
        "container-title": "Revue des eaux",
        "page": "11-18",
        "author": [{"family": "Grandpré", "given": "Octave"}, {"literal": "Ville de Bron"}],
        "issued": {"date-parts": [[2029, 5]]},
        "language": "fr",
    }


def test_ris_parsing_returns_valid_entries_and_reports_the_rest() -> None:
    found = formats.FORMATS["ris"].parse(RIS)
    assert [each.item["title"] for each in found.entries] == ["La soif des villes"]
    assert [each.why for each in found.rejected] == ["title", "syntax"]


def test_csl_parsing_returns_valid_entries_and_reports_the_rest() -> None:
    found = formats.FORMATS["csl"].parse('[{"title": "Une page", "type": "inconnu"}, 3, {}]')
    assert found.items == [{"id": "ref", "type": "document", "title": "Une page", "language": "fr"}]
    assert [each.why for each in found.rejected] == ["syntax", "title"]
    assert [each.why for each in formats.FORMATS["csl"].parse("[{").rejected] == ["syntax"]


@pytest.mark.parametrize("name", sorted(formats.FORMATS))
def test_each_exported_format_can_be_parsed_back(name: str) -> None:
    form = formats.FORMATS[name]
    given = formats.FORMATS["bibtex"].parse(BIBTEX).items
    again = form.parse(form.serialize(given))
    assert again.rejected == []
    assert [{**each, "id": ""} for each in again.items] == [{**each, "id": ""} for each in given]


def test_the_format_is_detected_from_the_first_characters() -> None:
    assert [formats.detect_format(each).name for each in (BIBTEX, RIS, '\ufeff [{"title": "x"}]')] == [
        "bibtex",
        "ris",
        "csl",
    ]


def test_a_text_without_any_reference_is_reported() -> None:
    _form, found = formats.parse_references("Bonjour à tous.")
    assert [(each.why, each.excerpt) for each in found.rejected] == [("empty", "Bonjour à tous.")]


@pytest.mark.parametrize(
    ("value", "parts"),
    [
        ("2020-05-12", [2020, 5, 12]),
        ("2025/03/04/09:12:45", [2025, 3, 4]),
        ("2020/05", [2020, 5]),
        ("2020-13", [2020]),
        ("mai 2020", [2020, 5]),
        ("s. d.", []),
    ],
)
def test_partial_dates_are_parsed(value: str, parts: list[int]) -> None:
    assert items.parse_date(value) == parts


def test_a_citation_follows_iso_690_in_french() -> None:
    article, page, other = citations.format_citations(formats.FORMATS["bibtex"].parse(BIBTEX).items)
    assert article.replace("\xa0", " ").replace("&nbsp;", " ") == (
        "GRANDPRÉ, Octave et VILLE DE BRON, 2029. La soif des Villes. <i>Revue des eaux</i>. mai 2029. pp. 11‑18."
    )
    assert page.endswith('<a href="https://page.example.org/a" rel="nofollow noopener">https://page.example.org/a</a>')
    assert other.startswith("LORIOT, Barnabé, [sans date]")


def test_a_citation_has_english_terms_for_an_english_reader() -> None:
    article, page, other = citations.format_citations(formats.FORMATS["bibtex"].parse(BIBTEX).items, "en")
    assert "Octave and VILLE DE BRON" in article and "May 2029" in article
    assert "[online]" in page and "no date" in other


def test_a_citation_preserves_french_title_case_whatever_the_declared_language() -> None:
    english = {"id": "a", "type": "book", "title": "Tenir sans pompe", "language": "en"}
    assert "Tenir sans pompe" in citations.format_citations([english])[0]


def test_a_citation_escapes_user_markup() -> None:
    evil = {"id": "a", "type": "book", "title": "<script>alert(1)</script> <img src=x>"}
    assert "<script" not in citations.format_citations([evil])[0]
    assert "<img" not in citations.format_citations([evil])[0]


def test_coins_and_meta_tags_carry_what_reference_managers_read() -> None:
    article = formats.FORMATS["bibtex"].parse(BIBTEX).items[0]
    coins = citations.build_coins(article, "boucle")
    assert coins.startswith("ctx_ver=Z39.88-2004&rft_val_fmt=info%3Aofi%2Ffmt%3Akev%3Amtx%3Ajournal")
    assert "rft.atitle=La+soif+des+Villes" in coins
    assert citations.build_meta_tags(article)[:4] == [
        ("citation_title", "La soif des Villes"),
        ("citation_author", "Grandpré, Octave"),
        ("citation_author", "Ville de Bron"),
        ("citation_publication_date", "2029/05"),
    ]


# Pages


@scenes.scene
def place() -> Territory:
    return library.place()


def coordinator(place: Territory) -> Client:
    client = Client()
    client.force_login(accounts.coordinator(place))
    return client


def test_a_reference_file_is_imported_and_reported_row_by_row(place: Territory) -> None:
    page = coordinator(place).post(f"/t/{place.slug}/library/references/", {"text": BIBTEX}).content.decode()
    assert "3 références importées" in page
    assert "3 ont été écartées, chacune avec sa raison." in page
    assert "il manque une virgule, une accolade ou sa fin" in page
    assert list(Article.objects.order_by("pk").values_list("type", "link")) == [
        ("reference", ""),
        ("reference", "https://page.example.org/a"),
        ("reference", ""),
    ]
    assert set(Article.objects.values_list("licence", "contribution__licence")) == {("NOASSERTION", "NOASSERTION")}
    form = ArticleForm(initial={"licence": "NOASSERTION"}, territory=place)
    assert 'value="NOASSERTION" selected' in str(form["licence"]), "correcting a reference gives it no licence"


def test_reimporting_a_file_creates_no_duplicates(place: Territory) -> None:
    client = coordinator(place)
    client.post(f"/t/{place.slug}/library/references/", {"text": BIBTEX})
    page = client.post(f"/t/{place.slug}/library/references/", {"text": BIBTEX}).content.decode()
    assert "Déjà présentes" in page
    assert Article.objects.count() == 3


def test_private_notes_on_a_reference_are_not_published(place: Territory) -> None:
    """Both in a new import and, through the migration, in earlier ones."""
    text = "TY  - BOOK\nTI  - La soif\nN1  - zzsecret : son auteur se trompe\nER  -\n"
    coordinator(place).post(f"/t/{place.slug}/library/references/", {"text": text})
    article = Article.objects.select_related("contribution").get()
    answer = Client().get(f"/b/{article.contribution.reference}/cite/csl/")
    assert (answer.status_code, b"zzsecret" in answer.content) == (200, False)
    noted = {**article.item, "note": "zzsecret"}
    Article.objects.update(item=noted)
    article.contribution.revisions.update(content={"item": noted})
    import_module("boucle.after.library.migrations.0010_notes_of_references").take_out(FormerApps(), None)
    article.refresh_from_db()
    assert "note" not in article.item
    assert article.contribution.revisions.get().content == {"item": article.item}


def test_an_empty_form_shows_an_error(place: Territory) -> None:
    answer = coordinator(place).post(f"/t/{place.slug}/library/references/", {"text": " "})
    assert answer.status_code == 422
    assert "Choisissez un fichier, ou collez son texte." in answer.content.decode()


def test_only_coordinators_can_import_references(place: Territory) -> None:
    client = Client()
    client.force_login(accounts.user())
    assert client.get(f"/t/{place.slug}/library/references/").status_code == 403


def test_the_references_of_a_list_are_exported_in_each_format(place: Territory) -> None:
    user = accounts.coordinator(place)
    for entry in formats.FORMATS["bibtex"].parse(BIBTEX).entries:
        references_actions.import_reference(territory=place, user=user, item=entry.item)
    search.work()
    for name, sign in (("bibtex", "@article{"), ("ris", "TY  - JOUR"), ("csl", '"container-title"')):
        answer = Client().get(f"/t/{place.slug}/library/references/{name}/?type=reference")
        assert answer.status_code == 200
        assert sign in answer.content.decode()
    assert Client().get(f"/t/{place.slug}/library/references/marc/").status_code == 404


def test_a_session_is_cited_with_the_references_given_there(db: None) -> None:
    first = library.session().parts.order_by("position")[0]
    written = Client().get(f"/b/{first.contribution.reference}/cite/bibtex/").content.decode()
    assert written.count("@") == 3
    assert "La soif des villes" in written


def test_zotero_and_hal_bibliographies_are_fully_parsed() -> None:
    reading = formats.FORMATS["bibtex"].parse(
        r"""@article{morel:hal-09999901,
  TITLE = {{Tenir au chaud}},
  AUTHOR = {Morel, L{\'e}a and Vanderbeke, Ulysse and van der Linden, Ko{\"e}n},
  YEAR = {2019}, MONTH = Jul, KEYWORDS = {coupure ; chaleur},
}
@incollection{dartois_eau_2021,
	title = {L’eau sans courant}, abstract = {Ce que gardent les réservoirs.},
	author = {Dartois, Maëlle and {Service des travaux de Trooz} and others},
	urldate = {2024-07-03}, month = févr., year = {2021},
	file = {PDF:/home/x/a.pdf:application/pdf},
}
"""
    )
    hal, zotero = reading.items
    assert [items.format_names(hal), hal["issued"]["date-parts"], hal["keyword"]] == [
        ["Morel, Léa", "Vanderbeke, Ulysse", "van der Linden, Koën"], [[2019, 7]], "coupure, chaleur",
    ]  # fmt: skip
    assert (items.format_names(zotero), zotero["id"], zotero["abstract"]) == (
        ["Dartois, Maëlle", "Service des travaux de Trooz"],
        "dartois_eau_2021",
        "Ce que gardent les réservoirs.",
    )
    assert [zotero[name]["date-parts"] for name in ("issued", "accessed")] == [[[2021, 2]], [[2024, 7, 3]]]
    assert "/home/x" not in str(reading.items)


def test_a_reference_copied_from_a_page_keeps_its_fields() -> None:
    copied = "TY  – JOUR\nTI  – La soif des villes\nAU  – Grandpré, Octave\nER  –\n".replace(" ", "\u00a0")
    form, reading = formats.parse_references(copied)
    assert (form.name, [(each["title"], items.format_names(each)) for each in reading.items]) == (
        "ris", [("La soif des villes", ["Grandpré, Octave"])],
    )  # fmt: skip


@pytest.mark.parametrize(
    ("tags", "parts"),
    [
        ("DA  - 14 juillet 2021", [2021, 7, 14]),
        ("DA  - July 2021", [2021, 7]),
        ("DA  - 2021-07-14T09:30:00Z", [2021, 7, 14]),
        ("PY  - 2021\nY1  - 2021/07/14/", [2021, 7, 14]),
        ("PY  - 2021\nDA  - Jul", [2021]),
    ],
)
def test_the_fullest_date_is_kept(tags: str, parts: list[int]) -> None:
    [item] = formats.FORMATS["ris"].parse(f"TY  - JOUR\nTI  - Crue\n{tags}\nER  - \n").items
    assert item["issued"]["date-parts"] == [parts]


def test_unnamed_authors_survive_an_export() -> None:
    source = "@book{a, title={Crue}, year=2021, author={Exemple, Alice and Fictif, Bruno and others}}"
    [item] = bibtex.parse(source).items
    assert "{Bruno} and others" in bibtex.serialize([item])
    assert "Bruno et al." in citations.format_citations([item])[0]
