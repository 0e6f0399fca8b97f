"""Imported entries are private unless they are ticked in the preview."""

from django.core.files.uploadedfile import SimpleUploadedFile
from django.urls import reverse

from boucle.before.town.enums import Content
from boucle.before.town.models import Equipment, Refuge, Site
from tests.before.plans.entries_import_helpers import outcomes, run_import
from tests.factories import plan_entries, plans
from tests.foundation.files.workbooks import mark_xlsx, write_xlsx


def import_ticking_all(section, text):
    offers = run_import(section, text, is_dry_run=True).offers
    return run_import(section, text, public={offer.token for offer in offers})


def list_public(model):
    return list(model.objects.filter(is_open=True).values_list("name", flat=True))


def test_refusals_homes_and_unread_words_cannot_be_ticked(db):
    section = plan_entries.section(Content.REFUGES)
    header = "Nom;Accès;Diffusion;Observations\n"
    rows = (
        "Gymnase;;oui;\nGîte A;;non;\nGîte B;;;\nGîte C;;oui;à garder pour nous\nGîte D;confidentiel;oui;\n"
        "Chez les Bousquet;;oui;\nFoyer;clé sous le pot;oui;\nSalle;;oui;fermée pour travaux\n"
    )
    report = import_ticking_all(section, header + rows)
    assert list_public(Refuge) == ["Gymnase"] and "à garder pour nous" in report.rows[3].sentence
    assert outcomes(run_import(section, f"{header}Gymnase;;non;")) == ["updated"] and not list_public(Refuge)


def test_an_import_never_publishes_a_need(db):
    section = plan_entries.section(Content.STAKES)
    text = "Établissement;Type;Besoins\nFerme Gasc;Élevage;épouse dialysée\nStation;priority;\nÉcole du Thier;École;"
    import_ticking_all(section, text)
    assert list_public(Site) == ["École du Thier"]
    import_ticking_all(section, f"{text}un élève sous oxygène")
    assert not list_public(Site)


def test_the_preview_publishes_only_the_ticked_values(client, db):
    section = plan_entries.section(Content.REFUGES)
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    lines = [["Quoi", "Adresse", "Lits"], *([name, "rue A", 4] for name in ("Dojo", "Stade", "Halle", "Préau"))]
    file = SimpleUploadedFile("a.xlsx", mark_xlsx(write_xlsx({"A": lines}), hidden=[], struck=5, commented=2))
    page = client.post(address, {"file": file})
    assert "Indiquez la colonne" in page.text and 'name="column_0"' in page.text
    sent = {**page.context["carried"], "column_0": "name", "column_1": "address"}
    without_beds = client.post(address, sent).context["report"].offers
    page = client.post(address, sent | {"column_2": "beds"})
    dojo, _stade, _halle = page.context["report"].offers
    assert f'value="{dojo.token}">' in page.text
    client.post(address, sent | {"column_2": "beds", "go": "1", "public": [dojo.token, without_beds[1].token]})
    assert (list_public(Refuge), Refuge.objects.count()) == (["Dojo"], 4)


def test_an_unclear_count_is_quoted_and_an_unknown_holder_is_private(db):
    text = "Matériel;Quantité;Détenteur\nBarnum;2 dont 1 HS;Comité des fêtes\n"
    assert "2 dont 1 HS" in run_import(plan_entries.section(Content.MEANS), text).rows[0].sentence
    assert list(Equipment.objects.values_list("quantity", "ownership")) == [(None, "private")]
