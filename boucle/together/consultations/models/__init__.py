"""Consultation models. Nothing links a participant to a panellist unless the consultation is not anonymous."""

from boucle.together.consultations.models.coding import Code, Coding, Quote, Synthesis
from boucle.together.consultations.models.consent import Objection, Remark, Version
from boucle.together.consultations.models.consultation import Coder, Consultation, Group, Statement
from boucle.together.consultations.models.decision import Decision, Outcome
from boucle.together.consultations.models.draws import Draw
from boucle.together.consultations.models.group_names import GroupName
from boucle.together.consultations.models.ideas import Idea, ProjectUpdate
from boucle.together.consultations.models.panel import Attendance, Panellist, PanelPass, Turnout
from boucle.together.consultations.models.participants import (
    Answer,
    Ballot,
    Participant,
    ParticipantPass,
    ShownFeedback,
    Vote,
)
from boucle.together.consultations.models.rounds import Item, ItemImage, PaperImport, Round, RoundItem
from boucle.together.consultations.models.surveys import (
    Interview,
    InterviewAnswer,
    Passage,
    Survey,
    SurveyQuestion,
    SurveySite,
)

__all__ = [
    "Answer",
    "Attendance",
    "Ballot",
    "Code",
    "Coder",
    "Coding",
    "Consultation",
    "Decision",
    "Draw",
    "Group",
    "GroupName",
    "Idea",
    "Interview",
    "InterviewAnswer",
    "Item",
    "ItemImage",
    "Objection",
    "Outcome",
    "PanelPass",
    "Panellist",
    "PaperImport",
    "Participant",
    "ParticipantPass",
    "Passage",
    "ProjectUpdate",
    "Quote",
    "Remark",
    "Round",
    "RoundItem",
    "ShownFeedback",
    "Statement",
    "Survey",
    "SurveyQuestion",
    "SurveySite",
    "Synthesis",
    "Turnout",
    "Version",
    "Vote",
]
