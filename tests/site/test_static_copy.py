"""`boucle export site`: the public pages as plain files."""

import json
from pathlib import Path
from urllib.parse import unquote, urlsplit

import pytest
from django.core.management import CommandError, call_command
from lxml import html

from boucle.commons.moderation.actions import close
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import jobs, rules
from boucle.foundation.territories import actions as territories_actions
from boucle.site.static_copy import engine, exports, folder
from boucle.site.static_copy.crawler import ExportError
from tests import scenes
from tests.factories import accounts, contributions, initiatives, situations


@scenes.scene
def fiche():
    contributions.theme("recharge")
    place = territories_actions.open_territory(territory=contributions.commune())
    made = initiatives.published(place, title="Soupe épicée")
    while jobs.process_outbox():
        pass
    return made


def read_all(root: Path) -> dict[str, str]:
    return {str(file.relative_to(root)): file.read_text(errors="replace") for file in root.rglob("*") if file.is_file()}


def test_every_page_is_dated_sends_nothing_and_links_to_files_that_exist(fiche, tmp_path):
    exports.export_site(fiche.territory, tmp_path)
    pages = {name: html.fromstring(text) for name, text in read_all(tmp_path).items() if "index" in name}
    assert {"index.html", f"f/{fiche.reference}/index.html", "saved-search/index.html"} <= pages.keys()
    for name, page in pages.items():
        assert "Version enregistrée" in page.body[0].text_content(), name
        assert page.get_element_by_id("saved-at").text, name
        assert {form.get("role") for form in page.forms} <= {"search"}, name
        for link in map(urlsplit, engine.list_links(page)):
            assert link.scheme or not link.path or ((tmp_path / name).parent / unquote(link.path)).is_file(), name
    assert "../../saved-call/index.html" in engine.list_links(pages[f"f/{fiche.reference}/index.html"].find(".//main"))
    assert "tel:112" in engine.list_links(pages["saved-call/index.html"])


def test_a_rebuild_removes_what_was_withdrawn_and_leaves_the_rest(fiche, tmp_path):
    exports.export_site(fiche.territory, tmp_path)
    (tmp_path / "notes.txt").write_text("mine")
    written_at = (tmp_path / "about/index.html").stat().st_mtime_ns
    lifecycle_actions.withdraw(contribution=fiche, by=rules.Principal(author_of=fiche.uid))
    while jobs.process_outbox():
        pass
    assert exports.export_site(fiche.territory, tmp_path).removed
    assert [name for name, text in read_all(tmp_path).items() if "Soupe" in text or fiche.reference in text] == []
    assert (tmp_path / "notes.txt").read_text() == "mine"
    assert (tmp_path / "about/index.html").stat().st_mtime_ns == written_at


def test_a_failing_site_leaves_the_copy_alone(fiche, tmp_path, settings):
    (tmp_path / "maintenance").touch()
    settings.BOUCLE = {**settings.BOUCLE, "MAINTENANCE": tmp_path / "maintenance"}
    with pytest.raises(ExportError, match="503"):
        exports.export_site(fiche.territory, tmp_path / "copy")
    assert not (tmp_path / "copy").exists()


@pytest.mark.parametrize("manifest", ["{}", "[1", json.dumps({"index.html": "", "../other": ""})])
def test_files_that_the_export_did_not_write_are_never_touched(tmp_path, manifest):
    root = tmp_path / "copy"
    root.mkdir()
    for file, text in ((root / "index.html", "mine"), (tmp_path / "other", "mine"), (root / folder.MANIFEST, manifest)):
        file.write_text(text)
    before = read_all(tmp_path)
    with pytest.raises(ExportError):
        folder.update(root, ["index.html"], [("index.html", b"new")], bytes)
    assert read_all(tmp_path) == before


def test_the_archive_of_a_closed_situation_holds_only_its_own_fiches(fiche, tmp_path):
    place, mayor = fiche.territory, accounts.coordinator(fiche.territory)
    crisis = situations.situation(place, by=mayor)
    own = initiatives.published(place, title="Bougies", situation=crisis)
    with pytest.raises(CommandError, match="close"):
        call_command("export", "site", place.slug, tmp_path, situation=crisis.slug)
    crisis = close.close_situation(situation=crisis, by=mayor)
    close.close_fiche(crisis, own.pk, is_handed_over=False)
    exports.export_site(place, tmp_path, crisis)
    files = read_all(tmp_path)
    assert "Situation archivée" in files["index.html"]
    assert "Bougies" in files[f"f/{own.reference}/index.html"]
    assert "Bougies" in files[f"t/{place.slug}/s/{crisis.slug}/archive.csv"]
    assert f"f/{fiche.reference}/index.html" not in files
