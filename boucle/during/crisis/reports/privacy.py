"""Decide which of a crisis room's texts may be copied to people outside it."""

import re
from collections.abc import Iterator

from django.db.models import Q

from boucle.during.cases.models import StatusUpdate
from boucle.during.cases.queries import match_listed, select_all
from boucle.during.crisis.enums import Channel, Direction
from boucle.during.crisis.models import Room, Stay
from boucle.during.crisis.reports.sections import CITATION
from boucle.during.crisis.shelters.queries import select_real_shelters
from boucle.during.crisis.signals.privacy import PUBLIC_ORIGINS
from boucle.during.mutual_aid.models import Callee, Need, RegisteredPerson
from boucle.foundation.core.person_names import build_name_key
from boucle.foundation.core.text import fold
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.queries import match_granting

RUN_LENGTH = 7  # in words; shorter phrases, such as "de la cellule de crise", recur by chance
MIN_TEXT_LENGTH = 4  # in words; a shorter text may be repeated by chance
IS_PUBLICATION = Q(channel=Channel.WEB) & ~Q(direction=Direction.IN)

Words = tuple[str, ...]


def find_listed_names(room: Room, text: str) -> list[str]:
    """Return the names in the text that appear in a register, or on the crisis's list of people."""
    territory = room.situation.territory
    registered = RegisteredPerson.objects.filter(match_granting([territory.pk], GroupAccess.NAMES, "territory"))
    stays = Stay.objects.filter(Q(shelter__room=room) | Q(shelter__in=select_real_shelters(territory)))
    names = [*registered.values_list("contact__name", flat=True), *stays.values_list("name", flat=True)]
    names += select_all(room.situation).filter(kind__in=("person", "household")).values_list("name", flat=True)
    keys = {build_name_key(name) for name in names if name}
    words = re.findall(r"\w+", text)
    lengths = sorted({len(key.split()) for key in keys})
    runs = (" ".join(words[start : start + length]) for length in lengths for start in range(len(words) - length + 1))
    # A one-word name, such as Petit, is often a common word too.
    return list(dict.fromkeys(run for run in runs if build_name_key(run) in keys and (" " in run or run[0].isupper())))


def list_copied_lines(room: Room, text: str) -> list[str]:
    """Return the lines of the text that cite the log or repeat one of the room's private texts."""
    lines = {line: _split(line) for line in text.splitlines() if line.strip()}
    written = {run for words in lines.values() for run in _iter_all_runs(words)}
    copied = {run for source in _iter_private_texts(room) for run in _iter_runs(_split(source)) if run in written}
    public = {_split(source) for source in _iter_public_texts(room)}
    copied -= {run for words in public for run in _iter_all_runs(words)}
    return [
        line
        for line, words in lines.items()
        if CITATION.search(line) or (words not in public and copied.intersection(_iter_all_runs(words)))
    ]


def _iter_private_texts(room: Room) -> Iterator[str]:
    yield from room.messages.exclude(origin__in=PUBLIC_ORIGINS).values_list("text", flat=True).iterator()
    yield from room.entries.exclude(IS_PUBLICATION).values_list("text", flat=True).iterator()
    for rows in (
        room.situation.tasks.values_list("title", "detail", "evidence", "reason"),
        room.signals.values_list("checks__note"),
        Need.objects.filter(contribution__situation=room.pk).values_list("contribution__text"),
        Callee.objects.filter(campaign__situation=room.pk).values_list("known", "heard"),
        Stay.objects.filter(shelter__room=room).values_list("needs"),
        StatusUpdate.objects.filter(match_listed(room.situation, "case__")).exclude(note="").values_list("note"),
    ):
        yield from (text for row in rows for text in row if text)


def _iter_public_texts(room: Room) -> Iterator[str]:
    """Yield the texts that are already public: the room's publications, and tasks copied from a published plan."""
    yield from room.entries.filter(IS_PUBLICATION).values_list("text", flat=True)
    measures = room.situation.tasks.filter(origin__state=State.PUBLISHED, origin__kind="section")
    yield from (f"{title} ({role})" for title, role in measures.values_list("title", "role"))


def _split(text: str) -> Words:
    return tuple(re.findall(r"\w+", fold(text)))


def _iter_runs(words: Words, length: int = RUN_LENGTH) -> Iterator[Words]:
    """Yield each run of `length` consecutive words, or the whole text if it is shorter."""
    if len(words) >= MIN_TEXT_LENGTH:
        yield from (words[start : start + length] for start in range(max(1, len(words) - length + 1)))


def _iter_all_runs(words: Words) -> Iterator[Words]:
    for length in range(MIN_TEXT_LENGTH, RUN_LENGTH + 1):
        yield from _iter_runs(words, length)
