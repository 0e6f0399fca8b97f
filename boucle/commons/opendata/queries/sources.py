"""Choose the source name of an import, which is stored on each fiche (listing) that the import creates.

A row can only update a fiche that has the same source name. A new version of a file must therefore get the earlier
source name, even if the file was renamed.
"""

from collections import defaultdict
from collections.abc import Collection
from itertools import count

from rapidfuzz import fuzz

from boucle.commons.opendata.engine.drafts import Draft
from boucle.commons.opendata.models import ImportRun
from boucle.foundation.core import text
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.engine import names

SAMPLE_ROWS = 500  # rows compared to recognise a list
MAX_EARLIER_RUNS = 50
MIN_DESCRIPTION_WORDS = 5
# The file counts as the same list if this many rows, and this share of its rows, have a known title and commune.
MIN_NAMESAKES, NAMESAKE_SHARE = 3, 0.7
MIN_ADDRESS_SIMILARITY = 85


def guess_source(run: ImportRun, name: str, drafts: Collection[Draft]) -> str:
    """Return the source name under which an earlier version of this file was imported.

    If there is none, return `name`, with a suffix such as “(2)” if another source already has that name.
    """
    if earlier := _find_earlier_source(run, name, [draft for draft in drafts if not draft.source]):
        return earlier
    used = Contribution.objects.exclude(source="")
    candidates = (f"{name[:190]} ({number})" if number > 1 else name for number in count(1))
    return next(each for each in candidates if not used.filter(source=each).exists())


def _find_earlier_source(run: ImportRun, name: str, drafts: Collection[Draft]) -> str:
    """Return the earlier source that shares the most rows with the file, or "".

    The shared rows must make up at least half of the file or half of the source.
    """
    runs = ImportRun.objects.filter(territory=run.territory, kind=run.kind).exclude(pk=run.pk).order_by("-pk")
    sources = {name, *runs.values_list("source", flat=True)[:MAX_EARLIER_RUNS]}
    fiches = Contribution.objects.filter(source__in=sources, origin=Origin.IMPORT).exclude(source="")
    fiches = fiches.filter(territories_queries.match_within([run.territory_id], "territory"))
    by_title: dict[str, list[Draft]] = defaultdict(list)
    for draft in drafts:
        by_title[draft.data["title"]].append(draft)
    shared: dict[str, set[str]] = defaultdict(set)
    namesakes: dict[str, set[str]] = defaultdict(set)
    columns = ("source", "title", "territory__name", "address", "text")
    for source, title, *details in fiches.filter(title__in=by_title).values_list(*columns)[: 20 * SAMPLE_ROWS]:
        shared[source] |= {draft.key for draft in by_title[title] if _may_be_same(draft, *details)}
        namesakes[source] |= {draft.key for draft in by_title[title] if _is_in_commune(draft, details[0])}
    for source, keys in namesakes.items():  # match by title and commune alone, in case every address was corrected
        if len(keys) >= max(MIN_NAMESAKES, NAMESAKE_SHARE * len(drafts)):
            shared[source] |= keys
    by_key = {draft.key: draft for draft in drafts if draft.has_identifier}
    keyed = fiches.filter(source_key__in=by_key).exclude(source_key="")
    for source, key, address, description in keyed.values_list("source", "source_key", "address", "text"):
        data = by_key[key].data
        if by_key[key].has_stable_identifier or (description, address) == (data["text"], data.get("address", "")):
            shared[source] |= {key} if source == name else set()  # its title was corrected
    for source in sorted(shared, key=lambda each: (-len(shared[each]), each != name)):
        size = fiches.filter(source=source)[:SAMPLE_ROWS].count()
        if shared[source] and 2 * len(shared[source]) >= min(len(drafts), size):
            return source
    return ""


def _may_be_same(draft: Draft, commune: str, address: str, description: str) -> bool:
    """Return whether a row may describe an existing fiche with the same title. The other arguments are the fiche's.

    The commune must match. If the fiche has an address, either the address or the description must match too.
    """
    # A short or generated description, such as “Eau potable”, fits many places.
    is_specific = len(description.split()) >= MIN_DESCRIPTION_WORDS and "text_made" not in draft.fixes
    is_same_text = is_specific and description == draft.data["text"]
    own_address = text.fold(draft.data.get("address", ""))
    is_same_address = own_address in text.fold(address) or (
        fuzz.ratio(own_address, text.fold(address)) >= MIN_ADDRESS_SIMILARITY
    )
    return _is_in_commune(draft, commune) and (is_same_address or not address or is_same_text)


def _is_in_commune(draft: Draft, commune: str) -> bool:
    return (
        not draft.commune
        or draft.commune.isdecimal()
        or set(names.fold(commune).split()) <= set(names.fold(draft.commune).split())
    )
