"""Evaluate search recall: the answers of a 2020 FAQ become fiches, and each question is sent to the list search and to
the similar-text search.

python -m benchmarks.recall [faq.jsonl]

Prints recall at 1, 5 and 10, for questions as written, without accents and with one typo.
"""

import json
import random
import sys
import unicodedata
from pathlib import Path
from typing import Any

from benchmarks import ground

FAQ = Path(__file__).parents[2] / "shared/data/textes-fr/faq-covid-2020.jsonl"
MIN_RECALL = 0.75  # at 5, as written


def main() -> None:
    lines = Path(sys.argv[1] if sys.argv[1:] else FAQ).read_text(encoding="utf-8").splitlines()
    pairs = [json.loads(line) for line in lines]
    ground.setup_database("recall")
    territory, ids = _seed_answers(pairs)
    variants = {"as written": str, "without accents": _strip_accents, "with one typo": _add_typo}
    for finder in (_search_list, _search_similar):
        print(finder.__doc__)
        for name, change in variants.items():
            ranks = [_find_rank(finder(territory, change(pair["question"])), ids[pair["id"]]) for pair in pairs]
            position = {n: sum(found is not None and found < n for found in ranks) / len(pairs) for n in (1, 5, 10)}
            print(
                f"{name:16} recall@1 {position[1]:.2f}  recall@5 {position[5]:.2f}"
                f"  recall@10 {position[10]:.2f}  of {len(pairs)}"
            )
            if name == "as written" and position[5] < MIN_RECALL:
                raise SystemExit(f"recall@5 is under {MIN_RECALL}")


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


def _find_rank(found: list[int], wanted: int) -> int | None:
    """Return the zero-based rank of the answer, or None if it is absent."""
    return found.index(wanted) if wanted in found else None


def _search_list(territory: Any, question: str) -> list[int]:
    """The first page of the list"""
    from boucle.commons.search.lists import pagination, parser

    asked, _ = parser.parse_filter({"q": question}, territory)
    return [row.id for row in pagination.get_page(asked).rows]


def _search_similar(territory: Any, question: str) -> list[int]:
    """What the question is close to"""
    from boucle.commons.search.fulltext import related

    return [row.id for row in related.list_related(question, territory, "initiative", limit=10)]


def _strip_accents(question: str) -> str:
    return "".join(
        character for character in unicodedata.normalize("NFD", question) if not unicodedata.combining(character)
    )


def _add_typo(question: str) -> str:
    """Transpose two adjacent letters in the longest word."""
    word = max(question.replace("’", " ").split(), key=len)
    position = random.Random(word).randrange(1, len(word) - 2)
    return question.replace(word, word[:position] + word[position + 1] + word[position] + word[position + 2 :], 1)


if __name__ == "__main__":
    main()
