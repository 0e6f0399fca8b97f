"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.accounts.data_inventory import FACILITATORS
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.data_inventory import (
    build_contact_role,
)
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis, ImportedList
from boucle.foundation.personal_data.registry import (
    HOUR_SECONDS,
    Activity,
    Purge,
    Role,
    Table,
    declare,
    declare_impersonal,
)
from boucle.together.consultations.draw import actions as draw_actions
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.surveys import actions as surveys_actions

PARTICIPATION = Activity(
    name=_("Consultations and workshops"),
    purpose=_("Invite participants and tell them the outcome"),
    people=_("Participants, and people drawn by lot"),
    data=_("Name or nickname, email, address, contributions, photos"),
    recipients=_("Facilitators. Ballots are not linked to names"),
    basis=Basis.CONSENT,
    retention=_(
        "Contact details: %(closed)d days after the situation ends, or %(other)d days without one. Nicknames: "
        "%(other)d days. Names in a draw: %(draw)d days. Contributions are archived"
    ),
    periods={
        "closed": contact.RETENTION_AFTER_SITUATION,
        "other": contact.RETENTION_WITHOUT_SITUATION,
        "draw": draw_actions.NAMES_RETENTION,
    },
)
INTERVIEWS = Activity(
    name=_("Field surveys"),
    purpose=_("Compare what people report at several sites"),
    people=_("People interviewed"),
    data=_("Name, occupation, interview notes, consent"),
    recipients=_("Coordinators; everybody for counts and anonymous quotes"),
    basis=Basis.CONSENT,
    retention=_("Names and notes: %(days)d days after they are entered"),
    periods={"days": surveys_actions.RETENTION},
)
TERRITORY = "consultation__contribution__territory"

FACILITATORS.append(Q(pk__in=Consultation.objects.filter(closed_at=None).values("facilitator")))
declare(
    PARTICIPATION,
    Table("consultations.Consultation", text="method_notes", territory="contribution__territory"),
    Table("consultations.Item", text="text detail", territory=TERRITORY),
    Table("consultations.Idea", text="assessment", territory=TERRITORY),
    Table("consultations.ProjectUpdate", text="text", territory=f"project__{TERRITORY}"),
    Table("consultations.Synthesis", text="text", territory=TERRITORY),
    Table("consultations.Version", text="text note", territory=TERRITORY),
    Table("consultations.Remark", text="text answer", territory=TERRITORY),
    Table("consultations.Objection", text="reason amendment resolution", territory=TERRITORY),
    Table("consultations.Decision", text="text", territory=TERRITORY),
    Table("consultations.Quote", text="text", territory="item__consultation__contribution__territory"),
    Table("consultations.ShownFeedback", text="feedback", territory="item__consultation__contribution__territory"),
    Table("consultations.Coding", text="passages", territory="code__consultation__contribution__territory"),
    # Ballots are secret and sealed by their receipts, so they are neither searched nor altered.
    Table("consultations.Answer", "value reason"),
    Table("consultations.Draw", "pool found", "people", TERRITORY),
    build_contact_role(
        "panellist", _("Invitation to a consultation"), Q(purpose=Purpose.PANEL), imported_list=ImportedList.PANEL
    ),
    Purge("names of draws", draw_actions.purge_drawn_names, HOUR_SECONDS),
)
declare(
    INTERVIEWS,
    Table("consultations.Survey", text="title purpose synthesis", territory="territory"),
    Table("consultations.Interview", "name role consent_proof"),
    Table("consultations.InterviewAnswer", text="text", territory="question__survey__territory"),
    Table("consultations.Passage", text="code text quote", territory="answer__question__survey__territory"),
    Role(
        "interviewee",
        _("Person interviewed"),
        "consultations.Interview",
        "site__survey__territory",
        ~Q(name=""),
        name="name",
        related={"consultations.InterviewAnswer": "interview", "consultations.Passage": "answer__interview"},
        erase=columns.delete,
    ),
    Purge("interview notes", surveys_actions.purge_notes),
)
declare_impersonal(
    "consultations",
    SurveySite="text",
    SurveyQuestion="text",
    Consultation="rule rule_hash",
    Group="name",
    Round="introduction",
    Item="settings verdict",
    ItemImage="content",
    PaperImport="digest name ballot_numbers participant_ids",
    Participant="code_hash",
    ParticipantPass="code_hash",
    Ballot="salt receipt",
    Code="label definition facet",
    Outcome="reason",
    Draw="digest pool_print quotas_print categories quotas refusal",
    GroupName="name sentence leans",
    Panellist="code_hash",
    PanelPass="code_hash",
)
