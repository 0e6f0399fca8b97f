"""Group short texts by theme, and name each theme with one or two words from its texts.

A theme gathers the texts that contain the most frequent keyword, or the keyword most often found beside it. The next
theme is taken from the remaining texts, and so on. If sentence embeddings are given, leftover texts then join the theme
that is closest in meaning.
"""

import re
from collections import Counter
from collections.abc import Sequence

import numpy as np

from boucle.together.workshops.engine import similarity

MIN_KEYWORD_LENGTH = 3
MAX_KEYWORD_SHARE = 0.5  # a word on most cards is the subject of the whole board
SMALL_BOARD = 6  # a keyword that appears on at most this many cards is never too common
MIN_COSINE = 0.35  # between centred sentence vectors
# Words that frame a question or a proposal without saying what it is about.
FRAME_WORDS = (
    "comment pourquoi quel quelle quels quelles quand faire fait faut être étant avoir peut peuvent pouvons doit mettre"
    " rendre donner permettre prendre passer aller plus moins mieux bien bon bonne autre autres même aussi sans entre"
    " auprès avant après chaque place projet etc fois très trop cela afin ainsi alors déjà encore comme how why what"
    " which when who the and for with can could should make not our are that this from more without have does"
)


def find_themes(
    texts: Sequence[str], stems: similarity.Stemmer, vectors: np.ndarray | None = None
) -> list[similarity.TextGroup]:
    """Return disjoint themes of at least two texts, the largest first."""
    ignored = set(stems(FRAME_WORDS))
    words = [_list_keywords(text, stems, ignored) for text in texts]
    groups = _group_by_keyword([{stem for stem, _word in pairs} for pairs in words])
    if vectors is not None and len(texts) > 2:
        groups = _extend_by_meaning(groups, vectors)
    themes = [
        similarity.TextGroup(
            tuple(sorted(group)), _name_theme([words[index] for index in group], [texts[index] for index in group])
        )
        for group in groups
    ]
    return sorted(themes, key=lambda theme: -len(theme.indexes))


def _list_keywords(text: str, stems: similarity.Stemmer, ignored: set[str]) -> list[tuple[str, str]]:
    words = [word for word in re.findall(r"[^\W\d_]+", text.lower()) if len(word) >= MIN_KEYWORD_LENGTH]
    return [(stem, word) for word in words for stem in stems(word) if stem not in ignored]


def _group_by_keyword(keywords: list[set[str]]) -> list[list[int]]:
    frequency = Counter(stem for stems in keywords for stem in stems)
    limit = max(SMALL_BOARD, MAX_KEYWORD_SHARE * len(keywords))
    remaining = {index: {stem for stem in stems if frequency[stem] <= limit} for index, stems in enumerate(keywords)}
    groups: list[list[int]] = []
    while counts := Counter(stem for stems in remaining.values() for stem in sorted(stems)):
        keyword, count = counts.most_common(1)[0]
        if count < 2:
            break
        together = Counter(
            stem for stems in remaining.values() if keyword in stems for stem in sorted(stems - {keyword})
        )
        companions = [stem for stem, shared in together.most_common() if shared >= max(2, counts[stem] / 2)]
        groups.append([index for index, stems in remaining.items() if stems & {keyword, *companions[:1]}])
        remaining = {index: stems for index, stems in remaining.items() if index not in groups[-1]}
    return groups


def _extend_by_meaning(groups: list[list[int]], vectors: np.ndarray) -> list[list[int]]:
    centred = vectors - vectors.mean(axis=0)
    unit = centred / np.maximum(np.linalg.norm(centred, axis=1, keepdims=True), 1e-12)
    cosines = unit @ unit.T
    extended = [list(group) for group in groups]
    remaining = []
    for index in sorted(set(range(len(vectors))).difference(*groups)):
        scores = [float(cosines[index, group].mean()) for group in groups]
        if scores and max(scores) >= MIN_COSINE:
            extended[scores.index(max(scores))].append(index)
        else:
            remaining.append(index)
    if len(remaining) < 2:
        return extended
    labels = similarity.assign_clusters(cosines[np.ix_(remaining, remaining)], MIN_COSINE).tolist()
    clusters = [[index for index, label in zip(remaining, labels, strict=True) if label == one] for one in set(labels)]
    return extended + [cluster for cluster in clusters if len(cluster) > 1]


def _name_theme(words: list[list[tuple[str, str]]], texts: list[str]) -> str:
    """Return the two commonest keywords, as a phrase if they appear side by side in the texts."""
    counts = Counter(stem for pairs in words for stem in dict(pairs)).most_common(2)
    top = [stem for stem, count in counts if count == counts[0][1] or count > 1]
    forms = [Counter(word for pairs in words for found, word in pairs if found == stem) for stem in top]
    if len(forms) == 2:
        first, second = ("|".join(form) for form in forms)
        link = r"(?:[ -]| \w{1,3}[ ’'])"
        phrase = re.search(
            rf"\b(?:(?:{first}){link}(?:{second})|(?:{second}){link}(?:{first}))\b", "\n".join(texts).lower()
        )
        if phrase:
            return phrase[0].capitalize()
    return ", ".join(form.most_common(1)[0][0] for form in forms).capitalize()
