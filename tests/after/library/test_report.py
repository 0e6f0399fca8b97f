"""Parsing the report of a day of sessions: everything in it is accounted for."""

import re
from pathlib import Path

import pytest

from boucle.after.library.engine import links, report_parser, report_people
from boucle.foundation.core import text as core_text
from tests.factories.library import REPORT

SHARED = Path(__file__).parents[4] / "shared" / "seeds" / "001_5443ef7ba8d0d898.txt"
HAS_SHARED = SHARED.exists()


def get_parsed_text(found: report_parser.Report) -> str:
    """Return all the parsed text, normalised."""
    texts = [found.preface]
    for session in found.sessions:
        texts += [session.title, session.introduction]
        texts += [f"{each.name} {each.role}" for each in session.speakers]
        texts += [f"{piece.part} {piece.text}" for piece in session.pieces]
    return " ".join(core_text.tokenize(links.strip_links(" ".join(texts))))


def list_lost_lines(words: str, found: report_parser.Report) -> list[int]:
    """List the numbers of the lines missing from the parsed report."""
    parsed = get_parsed_text(found)
    lines = [(number, links.strip_links(line)) for number, line in enumerate(words.split("\n"), 1)]
    return [
        number
        for number, line in lines
        if core_text.tokenize(line) and " ".join(core_text.tokenize(line)) not in parsed
    ]


def placed_links(found: report_parser.Report) -> int:
    inside = [piece.text for session in found.sessions for piece in session.pieces]
    return sum(
        len(links.find_links(words)) for words in [found.preface, *(s.introduction for s in found.sessions), *inside]
    )


def test_the_sessions_of_a_report_have_their_title_and_their_day() -> None:
    found = report_parser.parse_report(REPORT)
    assert found.title == "Rencontres de l'eau"
    assert [(each.number, each.title, each.date) for each in found.sessions] == [
        (1, "Boire pendant une coupure", "2031-02-04"),
        (2, "Qui prévient qui", "2031-02-05"),
    ]


def test_the_speakers_of_a_session_have_their_role() -> None:
    first, second = report_parser.parse_report(REPORT).sessions
    assert [(each.name, each.role, each.agreed) for each in first.speakers] == [
        ("Zélie Tournebride", "fontainière, régie des eaux de Valbrune", False),
        ("Octave Grandpré", "sociologue", False),
    ]
    assert [each.name for each in second.speakers] == ["Barnabé Loriot"]


def test_the_pieces_of_a_session_are_grouped_by_sub_theme() -> None:
    first = report_parser.parse_report(REPORT).sessions[0]
    assert [(each.variety, each.part, each.title) for each in first.pieces] == [
        ("lead", "Garder de l'eau chez soi", "Six litres par personne suffisent pour deux jours."),
        ("lead", "Garder de l'eau chez soi", "Ce que Zélie Tournebride propose"),
        ("lead", "Compter ensemble", "Qui compte les bidons qui restent ?"),
        ("fieldwork", "", "Valbrune : une fontaine ouverte pendant trois jours"),
        ("reference", "", "La soif des villes"),
        ("reference", "", "Tenir sans pompe"),
    ]


def test_a_list_stays_with_the_sentence_that_introduces_it() -> None:
    announced = report_parser.parse_report(REPORT).sessions[0].pieces[1]
    assert announced.text == (
        "Ce que Zélie Tournebride propose :\n\n- une fontaine par quartier ;\n- une clé chez deux voisins."
    )


def test_a_reference_is_parsed_as_far_as_possible() -> None:
    article, book = report_parser.parse_report(REPORT).sessions[0].pieces[4:]
    assert article.item == {
        "id": "ref",
        "type": "article-journal",
        "title": "La soif des villes",
        "author": [{"literal": "Octave Grandpré"}],
        "container-title": "Revue des eaux",
        "page": "11-18",
        "issued": {"date-parts": [[2029]]},
        "URL": "https://revue.example.org/soif",
        "language": "fr",
    }
    assert (book.item["type"], book.item["title"], book.links) == (
        "book",
        "Tenir sans pompe",
        ["https://manuel.example.org/pompe.pdf"],
    )


def test_no_line_of_a_report_is_lost() -> None:
    contents = [number for number, line in enumerate(REPORT.split("\n"), 1) if "....." in line]
    announced = [number for number, line in enumerate(REPORT.split("\n"), 1) if line in DAYS]
    headings = [number for number, line in enumerate(REPORT.split("\n"), 1) if line.isupper() or line == SPEAKERS]
    found = report_parser.parse_report(REPORT)
    titles = [session.line for session in found.sessions]
    assert set(list_lost_lines(REPORT, found)) <= {*contents, *announced, *headings, *titles}


DAYS = ("4 février 2031", "5 Février 2031")
SPEAKERS = "Intervenant.e.s :"


def test_every_link_of_a_report_is_in_one_of_its_pieces() -> None:
    found = report_parser.parse_report(REPORT)
    assert (found.link_count, placed_links(found)) == (5, 5)


def test_a_link_without_a_scheme_gets_one_and_is_reported() -> None:
    found = report_parser.parse_report(REPORT)
    fieldwork = found.sessions[0].pieces[3]
    assert fieldwork.links == ["https://www.valbrune.example.fr/fontaine"]
    assert [(each.code, each.words) for each in found.warnings if each.code == "scheme"] == [
        ("scheme", "https://www.valbrune.example.fr/fontaine")
    ]


def test_email_addresses_in_the_preface_are_reported() -> None:
    assert [each.code for each in report_parser.parse_report(REPORT).warnings if each.code == "mail"] == ["mail"]


def test_a_session_without_a_date_is_parsed_and_reported() -> None:
    undated = re.sub(r"(?im)^\d février 2031$|^CONNECTEUR.*$", "", REPORT)
    found = report_parser.parse_report(undated)
    assert [session.date for session in found.sessions] == ["", ""]
    assert [each.words for each in found.warnings if each.code == "date"] == [
        "Session 1 : Boire pendant une coupure",
        "Session 2 : Qui prévient qui",
    ]


def test_a_duplicated_session_is_merged_without_loss() -> None:
    again = "SESSION 1 – Boire pendant une coupure\n\nPISTES\n\n→ Qui compte les bidons qui restent ?\n\n→ Un ajout.\n"
    found = report_parser.parse_report(f"{REPORT}\n{again}")
    first, second = found.sessions
    assert [each.words for each in found.warnings if each.code == "twice"] == ["Session 1 : Boire pendant une coupure"]
    assert [piece.text for piece in first.pieces if piece.variety == "lead"][-1] == "Un ajout."
    assert len([piece for piece in first.pieces if piece.variety == "lead"]) == 4
    assert second.title == "Qui prévient qui"


def test_two_sessions_of_one_number_on_two_days_are_two() -> None:
    found = report_parser.parse_report(REPORT.replace("SESSION 2 –", "SESSION 1 –"))
    assert [each.title for each in found.sessions] == ["Boire pendant une coupure", "Qui prévient qui"]


def test_a_text_without_any_session_is_reported() -> None:
    found = report_parser.parse_report("Bonjour,\n\nvoici le compte rendu.")
    assert (found.sessions, [each.code for each in found.warnings]) == ([], ["empty"])
    assert found.preface == "Bonjour,\n\nvoici le compte rendu."


def test_an_empty_text_is_an_empty_report() -> None:
    assert report_parser.parse_report("").sessions == []


def test_names_are_masked_whole_and_longest_first() -> None:
    words = "Zélie Tournebride et Zélie ; la Zéliette non."
    assert report_people.mask_names(words, ["Zélie", "Zélie Tournebride"], "X") == "X et X ; la Zéliette non."


@pytest.fixture
def real() -> str:
    """The real report of seven sessions or, if absent, an invented one of the same length."""
    if HAS_SHARED:
        return SHARED.read_text(encoding="utf-8")
    sessions = REPORT.partition("SESSION 1")[2]
    return REPORT + "".join(f"\nSESSION {n} – Thème {n}{sessions.partition(chr(10))[2]}" for n in range(3, 40))


def headings(words: str) -> list[str]:
    return re.findall(r"(?m)^SESSION \d+ – (.+)$", words)


def speaker_lines(words: str) -> int:
    parts = re.findall(r"(?ms)^Intervenant\.e\.s :$(.*?)^PISTES", words)
    return sum(len(re.findall(r"(?m)^- ", part)) for part in parts)


@pytest.mark.shared
def test_every_session_speaker_and_link_of_a_long_report_is_accounted_for(real: str) -> None:
    found = report_parser.parse_report(real)
    assert [each.title for each in found.sessions] == [each.strip() for each in headings(real)]
    assert sum(len(each.speakers) for each in found.sessions) == speaker_lines(real)
    assert all(each.name and each.role for session in found.sessions for each in session.speakers)
    assert found.link_count >= len(re.findall(r"https?://", real))
    assert placed_links(found) == found.link_count


@pytest.mark.shared
def test_no_line_of_a_long_report_is_lost(real: str) -> None:
    found = report_parser.parse_report(real)
    named = {each.line for each in found.sessions}
    lines = real.split("\n")
    gone = [number for number in list_lost_lines(real, found) if number not in named]
    structure = re.compile(
        r"(?i)^(sommaire|intervenant\.e\.s :|pistes de réflexion|terrains|ressources)$|\.{5}\s*\d+$|20\d\d$"
    )
    assert [number for number in gone if not structure.search(lines[number - 1].strip())] == []


@pytest.mark.parametrize(
    ("line", "named"),
    [
        ("Intervenante : Solène Brixhe, infirmière à Trooz", [("Solène Brixhe", "infirmière à Trooz")]),
        ("**Intervenant·e·s :** Awa Diallo (infirmière), Paul ROUX et Léa",
         [("Awa Diallo", "infirmière"), ("Paul ROUX", "Intervenant·e·s"), ("Léa", "Intervenant·e·s")]),
        ("Animée par : Marie-Anne de la Tour", [("Marie-Anne de la Tour", "Animée par")]),
        ("Participants : les habitants du quartier", []),
        ("Animation : Fresque du Climat", []),
    ],
)  # fmt: skip
def test_speakers_listed_on_one_line_need_consent_like_the_others(line: str, named: list[tuple[str, str]]) -> None:
    """At the start of the session, or in the middle of its fieldwork."""
    for text in (f"SESSION 1 : L'eau\n{line}\n", f"SESSION 1 : L'eau\nTERRAINS\n- Une fontaine\n{line}\n"):
        [session] = report_parser.parse_report(text).sessions
        assert [(each.name, each.role, each.agreed) for each in session.speakers] == [(*each, False) for each in named]
        rest = " ".join([session.introduction, *(piece.text for piece in session.pieces)])
        assert (line in rest) is not bool(named)


def test_a_surname_alone_names_somebody_too() -> None:
    words = "Mme Brixhe, puis S. Brixhe et SOLÈNE BRIXHE ; Brixhe conclut. Un petit pas, dit M. Petit."
    assert (
        report_people.mask_names(words, ["Solène Brixhe", "Jean Petit"], "X")
        == "X, puis X et X ; X conclut. Un petit pas, dit X."
    )


def test_a_day_right_below_the_heading_of_a_session_is_its_own() -> None:
    found = report_parser.parse_report(
        "Deux jours\n\nSESSION 1 – Prévenir\n\n12 novembre 2026\n\nIntervenants :\n\n- Léa Morel (pompière)\n\n"
        "SESSION 2 – Tenir au chaud\n\n13 novembre 2026\n\nIntervenants :\n\n- Zoé Petit (assistante sociale)\n"
    )
    assert [(each.date, len(each.speakers)) for each in found.sessions] == [
        ("2026-11-12", 1),
        ("2026-11-13", 1),
    ]
    assert found.warnings == []


def test_english_headings_open_the_same_parts() -> None:
    lines = ["CONTENTS", "22/11/2026", "Session 1 – Water.....2", "SESSION 1 – Water", "Speakers:", "- Ann Lee (nurse)"]
    lines += ["LEADS", "→ Store water.", "FIELDWORK", "- A standpipe.", "RESOURCES", "- *Drinking*, 2024."]
    [session] = report_parser.parse_report("\n\n".join(lines)).sessions
    assert (session.date, [each.name for each in session.speakers]) == ("2026-11-22", ["Ann Lee"])
    assert [each.text for each in session.pieces] == ["Store water.", "A standpipe.", "*Drinking*, 2024."]
