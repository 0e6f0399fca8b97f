"""A cell that `recompute` or the dominoes cannot take as written is refused or reported, with its line."""

import io
import json

import pytest
from django.core.management import CommandError, call_command
from django.utils import translation

from boucle.before.dominos.files import parser
from tests.factories import dominos
from tests.foundation.files.workbooks import write_xlsx
from tests.together.consultations.recompute_delphi_helpers import USUAL

DELPHI, VOTES = "participant;round;item;value\n", "timestamp,comment-id,voter-id,vote\n"
BUDGET = (
    "META\nkey;value\nbudget;9000\n{}vote_type;approval\nrule;greedy\n"
    "PROJECTS\nproject_id;cost\nA;{}\nVOTES\nvoter_id;vote\n1;A"
)
NEEDS, CUTS = "Service;Fournisseur;Autonomie;k;Divers\n", "Horaire;Jour;Service;Début;Fin\n"


@pytest.mark.parametrize(
    ("subject", "content", "words"),
    [
        ("delphi", f"{DELPHI}a;1;x;3 ou 4", "“3 ou 4” is not a number"),
        ("delphi", f"{DELPHI}a;1;x;3\nMoyenne;1;x;3,5", "line 3, column “participant”: “Moyenne” sums up"),
        ("delphi", f"{DELPHI}Léa;1;x;3\nLEA;1;x;4", "“Léa” and “LEA” are counted separately"),
        ("delphi", "participant;round;item;value;Collège\na;1;x;3;Élus", "not imported: collège"),
        ("delphi", [["Tour 1"], [], DELPHI.strip().split(";"), ["a", 1, "x", 3], ["b", 1, "x", "oui ?"]], "line 5,"),
        ("opinions", f"{VOTES}1,1,1,1\n2,1,2,0,5", "line 3: 5 cells"),
        ("opinions", f"{VOTES}1,1,1,1\n2,1,Total,1", "“Total” sums up"),
        ("opinions", f"{VOTES.strip()},Remarque\n1,1,1,1,annulé", "not imported: remarque"),
        ("budget", BUDGET.format("", "8.000"), "“8.000” is read with decimals"),
        ("budget", BUDGET.format("", "8 000,50"), "“8 000,50” is not a valid number"),
        ("budget", BUDGET.format("", "80\nTotal;80"), "“Total” is counted as a project"),
        ("budget", BUDGET.format("budget;50\n", "80"), "“budget” appears twice"),
        ("matching", "id;Attente\nn1;2 semaines", "“2 semaines” is read as 14"),
        ("matching", "id;waited;Attente;Personnes\nn1;1;2;3", "ignored columns: Attente, Personnes"),
        ("matching", "id,lat,lon\nn1,45.7,4.8\nn2,45,7,4,8", "line 3: the cells do not fit"),
        ("matching", "id;trust\nn1;1\nn1;2", "“n1” is on several rows"),
        ("matching", "id;trust\nn1;-1", "“trust” is missing or is not a valid number"),
    ],
)
def test_recompute_reports_what_it_cannot_read(tmp_path, capsys, subject, content, words):
    path, rule, offers = tmp_path / "list", tmp_path / "rule.json", tmp_path / "offers.csv"
    path.write_bytes(content.encode() if isinstance(content, str) else write_xlsx({"Liste": content}))
    rule.write_text(json.dumps(USUAL))
    offers.write_text("id;Personnes\no1;2")
    arguments = {"delphi": ["--rule", rule], "matching": [offers]}.get(subject, [])
    try:
        with translation.override("en"):
            call_command("recompute", subject, path, *arguments)
        report = "".join(capsys.readouterr())
    except CommandError as error:
        report = str(error)
    assert words in report


def test_dominoes_report_what_they_cannot_read(db):
    inventory = dominos.inventory()
    for code in "abcdef":
        dominos.service(inventory, code)
    needs = f"Dépendances\n\n{NEEDS}a;f;1,5;;à revoir\nb;f;inconnu;;\nc;f;3 ou 4;;\n"
    needs += "d;f;2;2;\ne;f;oui ?;;\na;f;2;;\nTotal;;9;;"
    cuts = f"{CUTS}Test;18/11/2026;a;8.30;10h\nTest;idem;b;environ 8h;10h\nTest;;c;8h ou 9h;10h\nTest;;d;8h;?"
    parsed = parser.parse_files(inventory, None, io.BytesIO(needs.encode()), "liste", io.BytesIO(cuts.encode()))
    assert [(each.service, each.fields["likely"]) for each in parsed.needs] == [
        ("a", 90),
        ("b", 0),
        ("c", 180),
        ("d", 120),
    ]
    report = " ".join(f"{problem.line}: {problem}" for _file, problem in parsed.problems)
    expected = [
        "columns: Divers",
        "5: “inconnu”",
        "6: “3 ou 4”",
        "7: “2”",
        "8: “oui ?”",
        "9: This dependency",
        "Total 9",
    ]
    expected += ["2: “8.30” is read as 8:30", "3: “environ 8h”", "“8h ou 9h”", "5: The cut has no end"]
    assert [words for words in expected if words not in report] == []
