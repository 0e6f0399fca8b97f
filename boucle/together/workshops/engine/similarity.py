"""Cluster similar short texts, and name each cluster with words from its texts.

Similarity is the mean of two TF-IDF cosines. One compares stems, to match inflections. The other compares character
trigrams, to tolerate typos. Average linkage keeps A and C apart when each only resembles B.
"""

from collections.abc import Callable, Sequence
from dataclasses import dataclass

import numpy as np
import scipy

MIN_SIMILARITY = 0.32
MAX_GROUP_SIZE = 12
MAX_NAME_WORDS = 8

Stemmer = Callable[[str], list[str]]


@dataclass(frozen=True)
class TextGroup:
    indexes: tuple[int, ...]
    name: str


def compute_similarity(texts: Sequence[str], stems: Stemmer) -> np.ndarray:
    from sklearn.feature_extraction.text import TfidfVectorizer  # it would add a second to every start

    trigrams = TfidfVectorizer(analyzer="char_wb", ngram_range=(3, 3), sublinear_tf=True).fit_transform(texts)
    similarity = (trigrams @ trigrams.T).toarray()
    if any(stems(text) for text in texts):
        words = TfidfVectorizer(analyzer=stems, sublinear_tf=True).fit_transform(texts)
        similarity = (similarity + (words @ words.T).toarray()) / 2
    return np.asarray(similarity)


def cluster_texts(texts: Sequence[str], stems: Stemmer) -> list[TextGroup]:
    if len(texts) < 2:
        return []
    similarity = compute_similarity(texts, stems)
    labels = assign_clusters(similarity, MIN_SIMILARITY)
    scored: list[tuple[float, TextGroup]] = []
    for label in set(labels.tolist()):
        indexes = np.flatnonzero(labels == label)
        if 2 <= len(indexes) <= MAX_GROUP_SIZE:
            inside = similarity[np.ix_(indexes, indexes)]
            cohesion = float((inside.sum() - len(indexes)) / (len(indexes) * (len(indexes) - 1)))
            scored.append(
                (
                    cohesion,
                    TextGroup(tuple(indexes.tolist()), _name_group([texts[int(index)] for index in indexes], inside)),
                )
            )
    return [group for _, group in sorted(scored, key=lambda pair: (-pair[0], pair[1].indexes))]


def assign_clusters(similarity: np.ndarray, threshold: float) -> np.ndarray:
    """Return each text's cluster number, by average-linkage hierarchical clustering cut at `threshold`."""
    distance = np.clip(1 - similarity, 0, 1)
    np.fill_diagonal(distance, 0)
    linkage = scipy.cluster.hierarchy.linkage(scipy.spatial.distance.squareform(distance, checks=False), "average")
    return np.asarray(scipy.cluster.hierarchy.fcluster(linkage, 1 - threshold, "distance"))


def _name_group(texts: Sequence[str], similarity: np.ndarray) -> str:
    words = texts[int(similarity.sum(axis=1).argmax())].split()
    return " ".join(words[:MAX_NAME_WORDS]) + ("…" if len(words) > MAX_NAME_WORDS else "")
