"""The fields of a project sheet, based on the SMARTIES criteria.

The acronym stands for specific, measurable, adapted, realistic, time-bound, individualised, equitable and
solidarity-based.
"""

from collections.abc import Mapping
from dataclasses import dataclass
from typing import Any

from django.utils.translation import gettext_lazy as _


@dataclass(frozen=True)
class ProjectField:
    name: str  # key in `Card.project`
    label: Any
    question: Any


PROJECT_FIELDS = (
    ProjectField("specific", _("Specific"), _("What exactly changes, and where?")),
    ProjectField("measurable", _("Measurable"), _("How will we know it is done?")),
    ProjectField("adapted", _("Adapted"), _("Why does it suit this place and these people?")),
    ProjectField("realistic", _("Realistic"), _("With what resources, and what is already there?")),
    ProjectField("timed", _("Time-bound"), _("What is the first step, and when?")),
    ProjectField("individual", _("Individualised"), _("Who needs it done in another way?")),
    ProjectField("equitable", _("Equitable"), _("Who could be forgotten, or pay more than others?")),
    ProjectField("solidary", _("Supportive"), _("Who helps whom?")),
)
MAX_FIELD_LENGTH = 4000


def list_lines(project: Mapping[str, str]) -> list[tuple[Any, str]]:
    """Return the label and text of each criterion that is filled in."""
    return [(line.label, project[line.name]) for line in PROJECT_FIELDS if project.get(line.name)]
