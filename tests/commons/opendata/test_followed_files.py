"""A partner's file is followed by URL, and bulk creation stores what creating one by one does."""

from datetime import timedelta
from functools import partial

import pytest
from django.forms import model_to_dict

from boucle.commons.opendata import jobs
from boucle.commons.opendata.actions import fiches, follow, runs
from boucle.commons.opendata.models import ImportRun
from boucle.foundation.core import clock, http_client
from boucle.foundation.lifecycle import jobs as lifecycle_jobs
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution, Delivery
from tests.commons.opendata.import_helpers import read, run_import
from tests.factories import accounts, web
from tests.html_forms import submit

LIST = "Nom;Thème;Complet\nGymnase;logement;non\nFoyer;logement;non\n"


@pytest.fixture
def partner(bron, client, monkeypatch):
    with web.serve() as server:
        monkeypatch.setattr(http_client, "fetch", partial(http_client.fetch, allows=server.allows))
        server.pages["/abris.csv"] = web.Reply(LIST.encode(), headers={"ETag": '"1"'})
        client.force_login(accounts.coordinator(bron))
        url = client.post("/t/bron/import/", {"url": server.address("/abris.csv"), "kind": "initiative"}).url
        submit(client, url, hours=1, publishes="on", go=1)
        jobs.process_imports()
        yield server


def refresh(hours):
    with clock.freeze(clock.now() + timedelta(hours=hours)):
        follow.refresh_due_files()
        jobs.process_imports()
        while lifecycle_jobs.process_outbox():
            pass
    return dict(Contribution.objects.filter(state="published").values_list("title", "initiative__is_full"))


def test_changes_are_imported_and_a_vanished_row_is_flagged(partner, client):
    partner.pages["/abris.csv"] = web.Reply(status=304)
    assert refresh(0.5) == refresh(2) == {"Gymnase": False, "Foyer": False}
    assert [each.headers.get("if-none-match") for each in partner.asked] == [None, '"1"']
    partner.pages["/abris.csv"] = web.Reply("Nom;Thème;Complet\nGymnase;logement;oui\nÉcole;logement;non\n".encode())
    assert refresh(4) == {"Gymnase": True, "Foyer": False, "École": False}
    gone = Contribution.objects.get(title="Foyer")
    assert gone.reference in client.get("/t/bron/import/").text
    assert "n’y figure plus" in client.get(lifecycle_queries.build_detail_path(gone.kind, gone.reference)).text
    partner.pages["/abris.csv"] = web.Reply(LIST.encode())
    assert refresh(6)["Gymnase"] is False and gone.reference not in client.get("/t/bron/import/").text


@pytest.mark.parametrize(
    "reply", [web.Reply(status=502), web.Reply(b""), web.Reply(b"<html>Maintenance</html>"), web.Reply(b"a;b\n1;2\n")]
)
def test_a_failed_download_changes_nothing_and_is_shown(partner, client, reply):
    partner.pages["/abris.csv"] = reply
    assert refresh(2) == {"Gymnase": False, "Foyer": False}
    page = client.get("/t/bron/import/").text
    assert "tentative a échoué" in page and "Absentes du fichier" not in page


@pytest.mark.parametrize("publishes", [True, False])
def test_bulk_creation_stores_the_same_as_one_by_one(bron, monkeypatch, publishes):
    content = "Nom;Thème;Horaires;Contact;Lat;Lon\nSoupe;manger;lundi 9h-12h;Odile;45.73;4.91\n"
    user, stored, now = accounts.coordinator(bron), [], clock.now()
    for source in ("bulk", "single"):
        with clock.freeze(now):
            run_import(read(bron, content, user=user, choices=runs.ImportChoices(source=source, publishes=publishes)))
        monkeypatch.setattr(
            fiches.FicheWriter, "is_bulk", property(lambda _self: False, lambda *_: None), raising=False
        )
        fiche = Contribution.objects.get(source=source)
        assert lifecycle_queries.verify_history(fiche) is None
        stored.append(
            [
                model_to_dict(fiche, exclude=["id", "source", "reference", "secret_hash"]),
                list(fiche.revisions.values("number", "content", "role")),
                list(fiche.transitions.values("verb", "source", "target", "role", "actor")),
                list(Delivery.objects.filter(transition__contribution=fiche).values_list("job")),
                list(fiche.initiative.spans.values("opens", "closes")),
                list(fiche.contacts.values("name", "keep_until")),
            ]
        )
    assert stored[0] == stored[1]


def test_a_place_closes_fills_and_reopens_with_its_source_without_review(partner, client):
    def serve(status, theme="logement"):
        rows = f"Nom;Thème;Complet;Statut\nGymnase;{theme};;{status}\nFoyer;logement;;ouvert\n"
        partner.pages["/abris.csv"] = web.Reply(rows.encode())

    ImportRun.objects.update(publishes=False)
    fiche = Contribution.objects.get(title="Gymnase")
    path = lifecycle_queries.build_detail_path(fiche.kind, fiche.reference)
    serve("fermé")
    assert refresh(2) == {"Foyer": False}
    page = client.get(path).text
    assert "Fermé selon sa source" in page and "n’y figure plus" not in page
    assert "Gymnase" not in client.get("/t/bron/list/").text
    serve("complet", "manger")
    assert refresh(4) == {"Gymnase": True, "Foyer": False}
    fiche.refresh_from_db()
    assert (fiche.theme.slug, fiche.has_waiting_revision) == ("logement", True)
    for each in (path, "/t/bron/list/"):
        assert "Complet pour le moment" in client.get(each).text, each
