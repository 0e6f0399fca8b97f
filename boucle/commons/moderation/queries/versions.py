"""Published versions of a contribution and the diffs between them."""

from collections.abc import Sequence
from dataclasses import dataclass
from datetime import datetime, timedelta
from typing import Any

from boucle.commons.moderation.queries import changes
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import State, Verb
from boucle.foundation.lifecycle.models import Contribution, Transition

REVISION_VERBS = {Verb.PROPOSE, Verb.REVISE}
RECENT_CHANGE_PERIOD = timedelta(days=60)  # readers may not have seen the change yet


@dataclass(frozen=True)
class Version:
    number: int
    kind: str  # of its contribution
    content: dict[str, Any]
    at: datetime
    why: str  # the author's note on the revision

    @property
    def is_recent(self) -> bool:
        return clock.now() - self.at < RECENT_CHANGE_PERIOD


@dataclass(frozen=True)
class VersionDiff:
    before: Version
    after: Version
    fields: Sequence[changes.FieldDiff]

    @property
    def changed(self) -> list[changes.FieldDiff]:
        return [field for field in self.fields if field.pieces]


def list_published_versions(contribution: Contribution) -> list[Version]:
    """Return published versions, newest first, in two queries. Pending and rejected revisions are excluded."""
    transitions = Transition.objects.filter(contribution=contribution.pk).order_by("number")
    contents = dict(contribution.revisions.values_list("number", "content"))
    revision_number = 0
    why = ""
    found = list[Version]()
    for transition in transitions:
        if transition.verb in REVISION_VERBS:
            revision_number = revision_number + 1
            why = transition.note
        elif transition.verb == Verb.PUBLISH and transition.target == State.PUBLISHED and revision_number in contents:
            found.append(Version(revision_number, contribution.kind, contents[revision_number], transition.at, why))
    return found[::-1]


def diff_chosen_versions(versions: Sequence[Version], before: str, after: str) -> VersionDiff | None:
    """Compare the versions numbered `before` and `after`, or else the two latest. Return None without two versions."""
    numbers = {str(version.number): version for version in versions}
    if before in numbers and after in numbers and before != after:
        return diff_versions(numbers[before], numbers[after])
    return diff_versions(versions[1], versions[0]) if len(versions) > 1 else None


def diff_versions(before: Version, after: Version) -> VersionDiff:
    return VersionDiff(before, after, changes.diff_contents(after.kind, before.content, after.content))
