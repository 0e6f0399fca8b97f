"""Match the stored group names to the groups of the current opinion map."""

import dataclasses
from dataclasses import dataclass

from boucle.together.consultations.engine import group_matching
from boucle.together.consultations.models import Consultation, GroupName
from boucle.together.consultations.opinions.maps import OpinionMap


@dataclass(frozen=True)
class GroupNames:
    """The stored names by group index. `orphaned` lists the names that match no group of the current map."""

    by_group: dict[int, GroupName]
    orphaned: list[GroupName]


def match_group_names(consultation: Consultation, opinion_map: OpinionMap) -> GroupNames:
    group_names = list(consultation.group_names.all())
    matches = (
        group_matching.match_names([group_name.leans for group_name in group_names], list_profiles(opinion_map))
        if group_names
        else {}
    )
    by_group = {group: group_names[index] for group, index in matches.items()}
    return GroupNames(
        by_group, [group_name for index, group_name in enumerate(group_names) if index not in matches.values()]
    )


def list_profiles(opinion_map: OpinionMap) -> list[dict[str, float]]:
    return group_matching.compute_profiles(opinion_map.counts, opinion_map.statements)


def load_group_names(consultation: Consultation, opinion_map: OpinionMap) -> OpinionMap:
    """Return the map with its group names, which are not cached with it because they can change at any time."""
    return apply_group_names(opinion_map, match_group_names(consultation, opinion_map))


def apply_group_names(opinion_map: OpinionMap, names: GroupNames) -> OpinionMap:
    names_by_group = {
        group: group_matching.Name(group_name.name, group_name.sentence) for group, group_name in names.by_group.items()
    }
    return dataclasses.replace(opinion_map, names=names_by_group)
