"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.accounts.data_inventory import FACILITATORS
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.personal_data.engine import MASK
from boucle.foundation.personal_data.enums import Basis, ImportedList
from boucle.foundation.personal_data.registry import (
    Activity,
    Role,
    Table,
    declare,
    declare_impersonal,
)
from boucle.together.consultations.data_inventory import PARTICIPATION
from boucle.together.workshops.lab import actions as lab_actions
from boucle.together.workshops.models import Workshop
from boucle.together.workshops.people import actions as people_actions

FACILITATORS.append(Q(pk__in=Workshop.objects.filter(ended_at=None).values("facilitator")))
declare(
    PARTICIPATION,
    Table("workshops.Participant", "nickname role"),
    Table(
        "workshops.Card",
        text="text role sheet reason project delphi",
        territory="step__workshop__contribution__territory",
    ),
    Table("workshops.Wording", text="text project", territory="card__step__workshop__contribution__territory"),
    Table("workshops.Mark", text="reason", territory="step__workshop__contribution__territory"),
    Table("workshops.LateObjection", text="reason", territory="step__workshop__contribution__territory"),
    Table("workshops.Table", text="host summary", territory="breakout__workshop__contribution__territory"),
    Table("workshops.Photo", "image", "description", "step__workshop__contribution__territory"),
    Role(
        "participant",
        _("Participant in a workshop"),
        "workshops.Participant",
        "workshop__contribution__territory",
        ~Q(nickname__startswith=MASK),
        contact="contact",
        name="nickname",
        erase=people_actions.anonymize_participants,
        expired=lambda: Q(joined_at__lt=clock.now() - contact.RETENTION_WITHOUT_SITUATION),
    ),
)
declare(
    Activity(
        name=_("Standing panel"),
        purpose=_("Invite participants and tell them the outcome"),
        people=_("Residents and professionals who agreed to join"),
        data=_("Name, email, phone, neighbourhood or occupation, profile, subjects raised"),
        recipients=_("Coordinators and facilitators"),
        basis=Basis.CONSENT,
        retention=_("Until you leave, or %(days)d days after the last invitation; %(unconfirmed)d days if unconfirmed"),
        periods={"days": contact.RETENTION_WITHOUT_SITUATION, "unconfirmed": lab_actions.UNCONFIRMED_RETENTION},
    ),
    Table("workshops.Lab", text="purpose", territory="territory"),
    Table("workshops.LabActivity", text="outcome", territory="lab__territory"),
    Table("workshops.LabMember", "role profile"),
    Table("workshops.LabSubject", text="text answer public_title", territory="member__lab__territory"),
    Role(
        "lab member",
        _("Standing panel"),
        "workshops.LabMember",
        "lab__territory",
        contact="contact",
        related={"workshops.LabSubject": "member"},
        imported_list=ImportedList.PANEL,
    ),
)
declare_impersonal(
    "workshops",
    Workshop="code where wanted",
    Step="title instruction help lanes settings progress other_sources",
    Participant="secret_hash scenario_role",
    Table="name",
    Photo="key",
    Lab="wanted",
)
