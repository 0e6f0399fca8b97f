"""Find the contributions related to a text, by looking up its most distinctive stems in the search index.

If the `boucle[embeddings]` extra is installed and `BOUCLE_EMBEDDINGS` names the folder of a model2vec model, the model
re-ranks the candidates by meaning. Nothing is downloaded and no text leaves the server.
"""

import importlib.util
import logging
import os
from collections import Counter
from collections.abc import Iterable, Mapping, Sequence
from functools import lru_cache
from pathlib import Path
from typing import Any, NamedTuple

import numpy as np
from django.conf import settings
from django.utils.translation import gettext as _

from boucle.commons.search import engine
from boucle.commons.search.enums import Sort
from boucle.commons.search.fulltext import matching, vocabulary
from boucle.commons.search.lists import projection
from boucle.commons.search.lists.conditions import fetch_rows
from boucle.commons.search.lists.filters import Filter
from boucle.commons.search.lists.projection import ListRow
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

MAX_KEY_STEMS = 12
MAX_TEXT_LENGTH = 20_000  # characters
MIN_SHARED_WEIGHT = 0.2  # a related text must share at least this much of the key stems' total weight
MIN_SHARED_WEIGHT_WITH_MODEL = 0.1  # lower, because the model re-ranks the candidates
DEFAULT_LIMIT = 5
CANDIDATES_PER_STEM, ENOUGH_CANDIDATES = 30, 45  # limits on the documents read, for speed
MODEL_FILES = ("model.safetensors", "tokenizer.json", "config.json")
MAX_ENCODED_LENGTH = 4000  # characters given to the model

logger = logging.getLogger("boucle.search")


class DocumentStems(NamedTuple):
    id: int
    title: str
    body: str


def list_related(
    text: str,
    territory: Territory,
    kind: str,
    *,
    exclude: int | None = None,
    situation: Situation | None = None,
    limit: int = DEFAULT_LIMIT,
) -> list[ListRow]:
    """Return the published contributions of one kind that are most similar to a text.

    `exclude` is the id of the text's own contribution. If an embedding model is installed, its ranking is fused with
    the ranking by stems.
    """
    groups, total_weight = _extract_key_stems(text, include_unique_stems=exclude is None)
    search_filter = Filter(territory, kind=kind, sort=Sort.RELEVANCE, situation=situation)
    ids = [id_ for id_ in _list_candidates(search_filter, groups) if id_ != exclude]
    documents = _load_documents(ids)
    if not has_model():
        return projection.get_projection(kind).rows(
            rank_documents(groups, MIN_SHARED_WEIGHT * total_weight, documents)[:limit]
        )
    wider = rank_documents(groups, MIN_SHARED_WEIGHT_WITH_MODEL * total_weight, documents)
    return projection.get_projection(kind).rows(engine.fuse_rankings(wider, rank_by_embedding(text, wider))[:limit])


def _list_candidates(search_filter: Filter, groups: Sequence[engine.StemGroup]) -> list[int]:
    candidates: dict[int, None] = {}
    for subset in [groups[:2], *([group] for group in groups)]:
        if subset and len(candidates) < ENOUGH_CANDIDATES:
            candidates |= dict.fromkeys(
                match.id for match in matching.list_newest_matches(search_filter, subset, CANDIDATES_PER_STEM)
            )
    return list(candidates)


def _load_documents(ids: Sequence[int]) -> list[DocumentStems]:
    placeholders = ",".join(["%s"] * len(ids))
    sql = f"SELECT contribution_id, title, body FROM search_document WHERE contribution_id IN ({placeholders})"
    return [DocumentStems(*row) for row in fetch_rows(sql, ids)] if ids else []


def rank_documents(
    groups: Sequence[engine.StemGroup], min_weight: float, documents: Iterable[DocumentStems]
) -> list[int]:
    """Return the ids of the documents that are similar enough to the query stems in `groups`, best first.

    Keep a document if the weights of the stems that it shares with the query add up to at least `min_weight`.
    """
    weights = {word.stem: word.weight for group in groups for word in group}
    similar = [
        document
        for document in documents
        if _weigh_shared_stems(weights, f"{document.title} {document.body}") >= min_weight
    ]
    scores = {document.id: engine.compute_bm25(groups, document.title, document.body, "") for document in similar}
    return sorted(scores, key=lambda id_: (-scores[id_], id_))


def _weigh_shared_stems(weights: Mapping[str, int], stems: str) -> int:
    """Sum the weights of the stems that occur in `stems`. Each counts once, so that long texts have no advantage."""
    return sum(weights[stem] for stem in weights.keys() & set(stems.split()))


def _extract_key_stems(text: str, *, include_unique_stems: bool = True) -> tuple[tuple[engine.StemGroup, ...], int]:
    """Return a text's most distinctive indexed stems by TF-IDF, rarest first, and a total weight.

    The total also includes the distinctive stems that are not in the index. If the text is itself indexed, pass
    `include_unique_stems=False` to ignore the stems that no other document has.
    """
    frequencies = Counter(engine.stem_text(text[:MAX_TEXT_LENGTH]).split())
    return select_key_stems(
        frequencies, vocabulary.estimate_document_count(), include_unique_stems=include_unique_stems
    )


def select_key_stems(
    frequencies: Mapping[str, int], total_documents: int, *, include_unique_stems: bool
) -> tuple[tuple[engine.StemGroup, ...], int]:
    documents = vocabulary.get_document_frequencies(frequencies)
    weights = {stem: 1000 * engine.compute_idf(documents.get(stem, 1), total_documents) for stem in frequencies}
    ranked = sorted(frequencies, key=lambda stem: (-weights[stem] * _weigh_repetition(frequencies[stem]), stem))
    min_documents = 1 if include_unique_stems else 2
    chosen = [stem for stem in ranked if documents.get(stem, 0) >= min_documents][:MAX_KEY_STEMS]
    groups = (
        (engine.WeightedStem(stem, weights[stem]),) for stem in sorted(chosen, key=lambda stem: (documents[stem], stem))
    )
    return tuple(groups), sum(weights[stem] for stem in ranked[:MAX_KEY_STEMS])


def _weigh_repetition(times: int) -> float:
    return 1 + 0.5 * min(times - 1, 3)


def has_model() -> bool:
    return get_model() is not None


def rank_by_embedding(text: str, ids: Sequence[int]) -> list[int]:
    model = get_model()
    assert model is not None, "asked where a model is ready"
    contributions = Contribution.objects.filter(pk__in=ids).order_by().values_list("pk", "title", "text")
    texts = {pk: f"{title} {body}"[:MAX_ENCODED_LENGTH] for pk, title, body in contributions}
    known = [id_ for id_ in ids if id_ in texts]
    vectors = np.asarray(model.encode([text[:MAX_ENCODED_LENGTH], *(texts[id_] for id_ in known)]), dtype=np.float64)
    lengths = np.linalg.norm(vectors, axis=1)
    cosines = vectors[1:] @ vectors[0] / np.maximum(lengths[1:] * lengths[0], 1e-12)
    return [known[index] for index in np.argsort(-cosines, kind="stable")]


def get_model_folder() -> str:
    return str(settings.BOUCLE["EMBEDDINGS"])


def get_model() -> Any | None:
    folder = get_model_folder()
    return load_model(folder) if folder and not _explain_missing_model(folder) else None


@lru_cache(maxsize=1)
def load_model(folder: str) -> Any | None:
    os.environ["HF_HUB_OFFLINE"] = "1"  # read at import time; the library must never contact its hub
    try:
        from model2vec import StaticModel

        return StaticModel.from_pretrained(folder)
    except Exception:  # a third-party model can fail in any way; search then uses stems only
        logger.warning("model unreadable", exc_info=True)
        return None


def _explain_missing_model(folder: str) -> str:
    if importlib.util.find_spec("model2vec") is None:
        return _("the extra is not installed (pip install boucle[embeddings])")
    absent = [name for name in MODEL_FILES if not (Path(folder) / name).is_file()]
    return _("%(folder)s has no %(files)s") % {"folder": folder, "files": ", ".join(absent)} if absent else ""


def describe_similarity_backend() -> str:
    folder = get_model_folder()
    if not folder:
        return _("Similarity is calculated by stemming. No model is configured: set its folder in BOUCLE_EMBEDDINGS.")
    if get_model() is not None:
        return _("Similarity is calculated by stemming and with the model in %(folder)s.") % {"folder": folder}
    why = _explain_missing_model(folder) or _("the model of %(folder)s cannot be read") % {"folder": folder}
    return _("Similarity is calculated by stemming: %(why)s.") % {"why": why}
