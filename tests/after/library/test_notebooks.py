"""Watch notebooks: compiled by coordinators, public to read, downloadable in full."""

import io
import re
import zipfile
from typing import Any

import pytest
from django.core.exceptions import PermissionDenied
from django.db import IntegrityError, transaction
from django.test import Client

from boucle.after.lessons.enums import Stage
from boucle.after.library.models import Article, Entry, Notebook
from boucle.after.library.notebooks import actions as notebooks_actions
from boucle.after.library.notebooks import queries as notebooks_queries
from boucle.after.library.publications import documents
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.situations.enums import Nature
from boucle.foundation.territories.models import Territory
from tests import scenes
from tests.after.library.articles_helpers import build_form_data
from tests.after.library.notebooks_helpers import login_client
from tests.factories import accounts, contributions, lessons, library

pytestmark = pytest.mark.django_db


@scenes.scene
def place() -> Territory:
    return library.place()


@scenes.scene
def coordinator(place: Territory) -> User:
    return accounts.coordinator(place)


def notebook(place: Territory, coordinator: User, *, is_open: bool = True) -> Notebook:
    made = notebooks_actions.create_notebook(
        territory=place, user=coordinator, title="L’eau", introduction="Ce qui se mesure."
    )
    return notebooks_actions.update_notebook(
        notebook=made, user=coordinator, title=made.title, introduction=made.introduction, is_open=is_open
    )


def filled(place: Territory, coordinator: User) -> Notebook:
    made = notebook(place, coordinator)
    first = library.article(territory=place, title="Mesurer", text="Un mètre ruban.")
    other = contributions.contribution(State.PUBLISHED, territory=place, title="La fontaine du Pré")
    for row, why in ((first.contribution, "Pour commencer."), (other, "")):
        notebooks_actions.add_entry(
            notebook=made, user=coordinator, reference=row.reference, chapter="Premier pas", why=why
        )
    return made


@scenes.scene
def made(place: Territory, coordinator: User) -> Notebook:
    return filled(place, coordinator)


def test_a_notebook_gathers_contributions_of_any_kind(place: Territory, coordinator: User, made: Notebook) -> None:
    page = Client().get(f"/notebooks/{made.slug}/").content.decode()
    for expected in ("Premier pas", "Mesurer", "Pour commencer.", "La fontaine du Pré"):
        assert expected in page
    assert [entry.contribution.kind for entry in made.entries.all()] == ["sheet", "initiative"]


def test_an_entry_that_is_no_longer_public_disappears_from_the_notebook(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    row = made.entries.all()[0].contribution
    lifecycle_actions.archive(contribution=row, by=rules.Principal(user=coordinator), reason="outdated")
    assert "Pour commencer." not in Client().get(f"/notebooks/{made.slug}/").content.decode()


def test_editors_see_what_is_outdated(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator)
    article = library.article(territory=place, title="Remplir les citernes")
    notebooks_actions.add_entry(notebook=made, user=coordinator, reference=article.contribution.reference)
    editor = Client()
    editor.force_login(coordinator)
    assert "Périmé" not in editor.get(f"/notebooks/{made.slug}/edit/").content.decode()
    lifecycle_actions.archive(
        contribution=article.contribution, by=rules.Principal(user=coordinator), reason=Reason.OUTDATED
    )
    page = editor.get(f"/notebooks/{made.slug}/edit/").content.decode()
    assert page.index("Périmé") < page.index("Remplir les citernes")


def test_a_draft_notebook_is_visible_to_its_editors_only(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator, is_open=False)
    assert Client().get(f"/notebooks/{made.slug}/").status_code == 404
    client = Client()
    client.force_login(coordinator)
    assert client.get(f"/notebooks/{made.slug}/").status_code == 200


def test_nobody_else_writes_a_notebook(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator)
    stranger = accounts.user()
    with pytest.raises(PermissionDenied):
        notebooks_actions.create_notebook(territory=place, user=stranger, title="Autre")
    client = Client()
    client.force_login(stranger)
    assert client.get(f"/notebooks/{made.slug}/edit/").status_code == 403
    assert client.post(f"/notebooks/{made.slug}/add/", {"reference": "X"}).status_code == 403
    assert client.post(f"/notebooks/{made.slug}/add/", {"reference": ""}).status_code == 403


def test_a_reference_to_nothing_public_is_rejected_with_a_message(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator)
    waiting = library.article(State.PROPOSED, territory=place)
    client = Client()
    client.force_login(coordinator)
    for reference in ("NULLE", waiting.contribution.reference):
        answer = client.post(f"/notebooks/{made.slug}/add/", {"reference": reference})
        assert answer.status_code == 422
        assert "Aucune fiche publique" in answer.content.decode()
    assert made.entries.count() == 0


def test_exercise_data_cannot_be_added_to_a_notebook(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator)
    exercise = contributions.situation(place, nature=Nature.EXERCISE)
    row = contributions.contribution(State.PUBLISHED, territory=place, situation=exercise)
    with pytest.raises(NotAllowedError):
        notebooks_actions.add_entry(notebook=made, user=coordinator, reference=row.reference)


def test_entries_are_reordered_and_removed_on_the_page(place: Territory, coordinator: User, made: Notebook) -> None:
    first, second = made.entries.all()
    client = Client()
    client.force_login(coordinator)
    assert client.post(f"/notebooks/{made.slug}/entries/{second.pk}/", {"up": "1"}).status_code == 302
    assert list(made.entries.values_list("pk", flat=True)) == [second.pk, first.pk]
    assert client.post(f"/notebooks/{made.slug}/entries/{first.pk}/", {"remove": "1"}).status_code == 302
    assert list(made.entries.values_list("pk", flat=True)) == [second.pk]


def test_a_notebook_is_created_and_edited_through_its_pages(place: Territory, coordinator: User) -> None:
    client = Client()
    client.force_login(coordinator)
    assert client.post(f"/t/{place.slug}/library/notebooks/new/", {"title": ""}).status_code == 422
    answer = client.post(f"/t/{place.slug}/library/notebooks/new/", {"title": "Les portes"})
    assert answer.status_code == 302
    sent = {"title": "Les portes", "introduction": "Frapper.", "is_open": "on"}
    assert client.post(answer["Location"], sent).status_code == 302
    assert "Les portes" in Client().get(f"/t/{place.slug}/library/notebooks/").content.decode()
    assert "Cahiers de veille" in Client().get(f"/t/{place.slug}/library/").content.decode()


@pytest.mark.parametrize("name", ["html", "pdf", "docx", "odt", "epub"])
def test_a_notebook_is_downloaded_in_full(place: Territory, coordinator: User, made: Notebook, name: str) -> None:
    answer = Client().get(f"/notebooks/{made.slug}/document/{name}/")
    assert answer.status_code == 200
    if name == "epub":
        book = zipfile.ZipFile(io.BytesIO(answer.content))
        expected = "".join(book.read(each).decode() for each in book.namelist() if each.endswith("html"))
        assert "Un mètre ruban." in expected
        assert book.read("mimetype") == b"application/epub+zip"
    assert Client().get(f"/notebooks/{made.slug}/document/rtf/").status_code == 404


def test_a_lesson_is_exported_with_its_decision_diff_and_evidence(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    section = lessons.changed_section(place, coordinator)
    row = lessons.lesson(Stage.VERIFIED, place, section=section, user=coordinator)
    notebooks_actions.add_entry(
        notebook=made, user=coordinator, reference=row.contribution.reference, chapter="", why=""
    )
    booklet = notebooks_queries.build_notebook_booklet(made)
    expected = documents.render_html(booklet).decode()
    for words in ("Collège communal", "Le groupe est déjà à nous.", "trois heures.</s>", "Poser la prise"):
        assert words in expected, words
    assert row.checks.get().evidence in expected
    for name in ("pdf", "docx", "odt", "epub"):
        assert documents.build_document_response(booklet, name, "notebook").content


def test_a_notebook_with_several_licences_shows_each_below_its_text(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    one = notebooks_queries.build_notebook_booklet(made)
    assert one.licence == "Licence Ouverte 2.0" and "Licence" not in one.chapters[1].text
    reference = library.article(territory=place, title="La soif des villes", variety="reference", licence="NOASSERTION")
    notebooks_actions.add_entry(
        notebook=made, user=coordinator, reference=reference.contribution.reference, chapter="", why=""
    )
    several = notebooks_queries.build_notebook_booklet(made)
    expected = "".join(each.text for each in several.chapters)
    assert several.licence == "Chaque texte a sa licence, écrite dessous"
    assert expected.count("Licence Ouverte 2") == 2 and expected.count("Licence non précisée") == 1


def test_two_notebooks_with_the_same_title_have_different_urls(place: Territory, coordinator: User) -> None:
    assert notebook(place, coordinator).slug != notebook(place, coordinator).slug


def test_entries_are_unique_and_a_notebook_requires_a_title(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    fields: dict[str, Any] = {"notebook": made, "contribution": made.entries.all()[0].contribution, "position": 9}
    with pytest.raises(IntegrityError), transaction.atomic():
        Entry.objects.create(**fields)
    with pytest.raises(IntegrityError), transaction.atomic():
        Notebook.objects.filter(pk=made.pk).update(title="")


def test_a_notebook_takes_as_many_queries_for_ten_entries_as_for_two(
    place: Territory, coordinator: User, django_assert_max_num_queries: Any, made: Notebook
) -> None:
    for _time in range(8):
        row = library.article(territory=place).contribution
        notebooks_actions.add_entry(notebook=made, user=coordinator, reference=row.reference)
    with django_assert_max_num_queries(12):
        Client().get(f"/notebooks/{made.slug}/")


# Reader proposals


def proposed(made: Notebook, **changes: Any) -> Article:
    answer = Client().post(f"/notebooks/{made.slug}/propose/", build_form_data(**changes))
    assert answer.status_code == 200
    return Article.objects.get(contribution__title="Une fontaine par quartier")


def test_a_reader_proposes_an_article_and_the_editors_add_it_to_the_notebook(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    assert f'href="/notebooks/{made.slug}/propose/"' in Client().get(f"/notebooks/{made.slug}/").content.decode()
    article = proposed(made)
    client, address = login_client(coordinator), f"/notebooks/{made.slug}/edit/"
    assert "1 fiche proposée par un lecteur" in client.get(f"/notebooks/{made.slug}/").content.decode()
    assert "Un référent la lit d’abord." in client.get(address).content.decode()
    lifecycle_actions.publish(contribution=article.contribution, by=rules.Principal(user=coordinator))
    assert "Une fontaine par quartier" not in Client().get(f"/notebooks/{made.slug}/").content.decode()
    assert f"/add/?reference={article.contribution.reference}" in client.get(address).content.decode()
    sent = {"reference": article.contribution.reference, "chapter": "Voisins", "why": "Écrite pour nous."}
    assert client.post(f"/notebooks/{made.slug}/add/", sent).status_code == 302
    page = Client().get(f"/notebooks/{made.slug}/").content.decode()
    for expected in ("Voisins", "Une fontaine par quartier", "Écrite pour nous."):
        assert expected in page
    assert "Propositions des lecteurs" not in client.get(address).content.decode()


def test_editors_see_one_page_of_proposals_public_first_and_the_remaining_count(
    place: Territory, coordinator: User, monkeypatch: pytest.MonkeyPatch, django_assert_max_num_queries: Any
) -> None:
    monkeypatch.setattr(notebooks_queries, "MAX_SUGGESTIONS", 2)
    made = filled(place, coordinator)
    for title, state in (("Une", State.PROPOSED), ("Deux", State.PROPOSED), ("Trois", State.PUBLISHED)):
        row = library.article(state, territory=place, title=title).contribution
        notebooks_actions.suggest_entry(notebook=made, contribution=row)
    client = login_client(coordinator)
    page = client.get(f"/notebooks/{made.slug}/edit/").content.decode()
    assert re.findall(r">(Une|Deux|Trois)</a>", page) == ["Trois", "Une"]
    assert "1 autre attend derrière" in page
    with django_assert_max_num_queries(14):
        assert "3 fiches proposées par des lecteurs" in client.get(f"/notebooks/{made.slug}/").content.decode()


def test_what_is_left_out_of_a_notebook_stays_in_the_library(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    article = proposed(made)
    entry = made.entries.get(is_kept=False)
    assert (
        login_client(coordinator).post(f"/notebooks/{made.slug}/entries/{entry.pk}/", {"remove": "1"}).status_code
        == 302
    )
    assert (made.entries.count(), Article.objects.filter(pk=article.pk).exists()) == (2, True)


def test_a_draft_notebook_accepts_no_proposals(place: Territory, coordinator: User) -> None:
    made = notebook(place, coordinator, is_open=False)
    assert Client().get(f"/notebooks/{made.slug}/propose/").status_code == 404


def test_an_invalid_form_preserves_the_input_and_the_notebook(
    place: Territory, coordinator: User, made: Notebook
) -> None:
    answer = Client().post(f"/notebooks/{made.slug}/propose/", build_form_data(consent=""))
    assert answer.status_code == 422
    page = answer.content.decode()
    assert 'value="Une fontaine par quartier"' in page
    assert made.title in page


def test_a_notebook_counts_only_its_public_entries(place: Territory, coordinator: User, made: Notebook) -> None:
    proposed(made)
    assert [each.size for each in notebooks_queries.list_notebooks(place, is_editor=False)] == [2]


# Print


def test_a_printed_notebook_includes_each_article_in_full_with_its_own_footnotes(
    place: Territory, coordinator: User
) -> None:
    made = notebook(place, coordinator)
    for number in (1, 2):
        row = library.article(
            territory=place,
            title=f"Fiche {number}",
            text=f"Un texte[^1].\n\n[^1]: Note {number}.",
            redo=f"Refaire {number}.",
            sources=f"Source {number}.",
            authors=[{"family": "Pré", "given": f"Léa {number}"}],
        ).contribution
        notebooks_actions.add_entry(notebook=made, user=coordinator, reference=row.reference)
    page = Client().get(f"/notebooks/{made.slug}/document/html/").content.decode()
    for number in (1, 2):
        for expected in (f"Note {number}.", f"Refaire {number}.", f"Source {number}.", f"Léa {number} Pré"):
            assert page.count(expected) == 1


def test_a_session_in_a_notebook_includes_all_its_parts(place: Territory, coordinator: User) -> None:
    first = library.session(territory=place).parts.order_by("position")[0]
    made = notebook(place, coordinator)
    notebooks_actions.add_entry(notebook=made, user=coordinator, reference=first.contribution.reference)
    page = Client().get(f"/notebooks/{made.slug}/document/html/").content.decode().replace("\xa0", " ")
    for expected in ("Qui compte les bidons qui restent ?", "La soif des villes", "Zélie Tournebride"):
        assert expected in page


def test_an_ebook_starts_with_its_title_page(place: Territory, coordinator: User, made: Notebook) -> None:
    book = zipfile.ZipFile(io.BytesIO(Client().get(f"/notebooks/{made.slug}/document/epub/").content))
    first = book.read("EPUB/title.xhtml").decode()
    assert "<h1>L’eau</h1>" in first
    assert f"/notebooks/{made.slug}/" in first
