"""Evaluate search: texts become fiches, and each query should find its own among the first five results.

python -m benchmarks.recall [faq.jsonl]

By default there are two sets: the questions of a 2020 FAQ, and readers' summaries of contributions to a consultation.
Tune nothing on the second.
"""

import csv
import json
import random
import sys
import unicodedata
from pathlib import Path
from typing import Any

from benchmarks import figures, ground

MIN_PERCENT = 75  # for queries as written


def main() -> None:
    ground.setup_database("recall", fresh=True)
    path = Path(sys.argv[1]) if sys.argv[1:] else ground.find_input("textes-fr/faq-covid-2020.jsonl")
    _measure("questions", [json.loads(line) for line in path.read_text(encoding="utf-8").splitlines()])
    if not sys.argv[1:]:
        _measure("summaries", load_summaries())


def load_summaries() -> list[dict[str, str]]:
    folder = ground.find_input("idees-a-regrouper")
    with (folder / "cartes-triees-en-colonnes.csv").open(encoding="utf-8", newline="") as file:
        texts = {row["contribution"]: row["carte"] for row in csv.DictReader(file)}
    with (folder / "partage-responsabilites-parentales.csv").open(encoding="utf-8", newline="") as file:
        rows = [(row["contribution"], row["idee"]) for row in csv.DictReader(file)]
    return [{"id": key, "source": key, "question": idea, "reponse": texts[key]} for key, idea in rows if key in texts]


def _measure(name: str, pairs: list[dict[str, str]]) -> None:
    territory, ids = _seed_answers(list({pair["id"]: pair for pair in pairs}.values()))
    for label, find, change, target in (
        (f"recall at 5, {len(pairs)} {name}", _search_list, str, MIN_PERCENT),
        ("without accents", _search_list, _strip_accents, None),
        ("with a typo", _search_list, _add_typo, None),
        ("through related items", _search_similar, str, MIN_PERCENT),
    ):
        found = sum(ids[pair["id"]] in find(territory, change(pair["question"]))[:5] for pair in pairs)
        figures.report(label, 100 * found / len(pairs), "%", at_least=target)


def _seed_answers(pairs: list[dict[str, str]]) -> tuple[object, dict[str, int]]:
    """Create one fiche per answer, with its source as title; return the territory and the fiche ids."""
    from datetime import timedelta

    from boucle.commons.search.indexing.actions import rebuild
    from boucle.during.initiatives.models import Initiative
    from boucle.foundation.core import clock
    from boucle.foundation.lifecycle.enums import State
    from boucle.foundation.lifecycle.models import Contribution
    from boucle.foundation.territories import actions as territories_actions
    from boucle.foundation.territories.engine.places import Place
    from boucle.foundation.territories.models import Territory

    territories_actions.load_territories(places=[Place("FR", "France", "country")])
    territory = Territory.objects.get(code="FR")
    Contribution.objects.all().delete()
    now = clock.now()
    ids = {}
    for pair in pairs:
        row = Contribution.objects.create(
            kind="initiative",
            territory=territory,
            state=State.PUBLISHED,
            title=pair["source"][:120],
            text=pair["reponse"][:8000],
            created_at=now,
            published_at=now,
            verified_at=now,
            review_on=(now + timedelta(days=90)).date(),
        )
        Initiative.objects.create(contribution=row)
        ids[pair["id"]] = row.pk
    rebuild.rebuild_index()
    return territory, ids


def _search_list(territory: Any, question: str) -> list[int]:
    from boucle.commons.search.lists import pagination, parser

    asked, _ = parser.parse_filter({"q": question}, territory)
    return [row.id for row in pagination.get_page(asked).rows]


def _search_similar(territory: Any, question: str) -> list[int]:
    from boucle.commons.search.fulltext import related

    return [row.id for row in related.list_related(question, territory, "initiative", limit=10)]


def _strip_accents(question: str) -> str:
    return "".join(
        character for character in unicodedata.normalize("NFD", question) if not unicodedata.combining(character)
    )


def _add_typo(question: str) -> str:
    """Transpose two adjacent letters in the longest word."""
    word = max(question.replace("’", " ").split(), key=len)
    if len(word) < 4:
        return question
    position = random.Random(word).randrange(1, len(word) - 2)
    return question.replace(word, word[:position] + word[position + 1] + word[position] + word[position + 2 :], 1)


if __name__ == "__main__":
    figures.run(main)
