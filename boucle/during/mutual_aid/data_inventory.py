"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.during.mutual_aid.calls import actions as calls_actions
from boucle.during.mutual_aid.enums import OPEN_STAGES, Sensitivity
from boucle.during.mutual_aid.interest import actions as interest_actions
from boucle.during.mutual_aid.matching.actions import erasure, periodic
from boucle.during.mutual_aid.models import Callee, Need
from boucle.during.mutual_aid.models.calls import REGISTER_RETENTION
from boucle.during.mutual_aid.queries.callees import OPEN_CALLEE, URGENT_CALLEE
from boucle.during.mutual_aid.queries.needs import UNRESOLVED_NEED
from boucle.during.mutual_aid.register import actions as register_actions
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTION_HOLDS,
    build_author_role,
)
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis, ImportedList
from boucle.foundation.personal_data.registry import (
    AWAITS_HELP,
    OWN_TERRITORY,
    Activity,
    Hold,
    Purge,
    Role,
    Table,
    declare,
    declare_impersonal,
)

MUTUAL_AID = Activity(
    name=_("Requests and offers of help"),
    purpose=_("Match people and follow each request"),
    people=_("Requesters, volunteers, neighbours, applicants"),
    data=_("Name, contact details, address, request, messages"),
    recipients=_("Staff who follow requests; the other person, once both agree"),
    basis=Basis.CONSENT,
    retention=_(
        "While the request is open, then %(closed)d days after the situation ends, or %(other)d days without one. "
        "Applicants: %(call)d days after the deadline. Hash of a suspended volunteer’s details: %(suspended)d days."
        " Nickname in a group: until you leave"
    ),
    periods={
        "closed": contact.RETENTION_AFTER_SITUATION,
        "other": contact.RETENTION_WITHOUT_SITUATION,
        "call": interest_actions.CONTACT_RETENTION,
        "suspended": periodic.SUSPENSION_RETENTION,
    },
    has_health_data=True,
    form="help",
)
REGISTER = Activity(
    name=_("Register of vulnerable people"),
    purpose=_("Call or visit them during a crisis"),
    people=_("Registered people and their relatives"),
    data=_("Name, address, phone, remarks, call notes"),
    recipients=_("Crisis staff and their teams; access is logged"),
    basis=Basis.PUBLIC_TASK,
    retention=_("%(entry)d days after the last confirmation. Calls: %(calls)d days after the campaign"),
    periods={"entry": REGISTER_RETENTION, "calls": register_actions.CALLS_RETENTION},
    has_health_data=True,
)

URGENT_NEEDS = Need.objects.filter(urgent_since__isnull=False, stage__in=OPEN_STAGES).values("pk")
CALM_NEEDS = Need.objects.filter(UNRESOLVED_NEED, urgent_since=None).values("pk")
AWAITED = Callee.objects.filter(OPEN_CALLEE)
ALARMING = AWAITED.filter(URGENT_CALLEE)
CALL_HOLDS = (
    Hold(lambda: Q(contact__in=ALARMING.values("contact"))),
    Hold(lambda: Q(contact__in=AWAITED.values("contact")), _("Welfare calls are under way")),
)


def _build_role(kind: str, label: object, model: str) -> Role:
    return build_author_role(
        kind,
        label,
        {
            model: "contribution__contacts",
            "exchange.Match": f"{kind}__contribution__contacts",
            "exchange.SmsReply": "sender",
            "exchange.Notification": "contact",
        },
        holds=[
            Hold(lambda: Q(contribution__in=URGENT_NEEDS)),
            Hold(
                lambda: Q(contribution__in=erasure.select_reportable_matches().values(kind)),
                _("Recent or reported match"),
            ),
        ],
        warning=Hold(lambda: Q(contribution__in=CALM_NEEDS), AWAITS_HELP),
        expired=lambda: Q(keep_until__lte=clock.today()),
        has_own_purge=True,
        situation="contribution__situation",
    )


CONTRIBUTION_HOLDS.append(Hold(lambda: Q(pk__in=URGENT_NEEDS)))
declare(
    MUTUAL_AID,
    Table(
        "exchange.Need",
        "sensitivities reviewed_sensitivities",
        "danger_text service outcome",
        "contribution__territory",
        codes={"sensitivities": Sensitivity},
    ),
    Table("exchange.Offer", "languages", "suspension_reason", "contribution__territory"),
    Table("exchange.Match", text="summary reason report_text", territory="need__contribution__territory"),
    Table("exchange.Notification", text="text", territory="need__contribution__territory"),
    Table("exchange.SmsReply", text="text", territory="need__contribution__territory"),
    Table("exchange.Note", text="text", territory="match__need__contribution__territory"),
    Table("exchange.CircleNote", text="text", territory="circle__territory"),
    Table("exchange.Application", text="organisation answers reason", territory="call__territory"),
    Table("exchange.Member", "nickname"),
    Table("exchange.SuspendedContact", "digest"),
    Role(
        "applicant",
        _("Application to a call for interest"),
        "exchange.Application",
        "call__territory",
        contact="contact",
        is_shared=True,
    ),
    Role(
        "neighbour",
        _("Member of a neighbours’ group"),
        "exchange.Member",
        "circle__territory",
        name="nickname",
        related={"exchange.CircleNote": "member"},
        erase=columns.delete,
    ),
    _build_role("offer", _("Offer of help"), "exchange.Offer"),
    _build_role("need", _("Request for help"), "exchange.Need"),
    Purge("words of requests", erasure.purge_words),
)
declare(
    REGISTER,
    Table("exchange.RegisteredPerson", "phones", text="remarks", territory="territory", holds=CALL_HOLDS),
    Table("exchange.RegisterPhoneKey", "key"),
    Table("exchange.Callee", "phones", text="known heard", territory="campaign__territory", holds=CALL_HOLDS),
    Table("exchange.CallAttempt", text="note", territory="callee__campaign__territory"),
    Table("exchange.Campaign", text="handed_to", territory="territory"),
    Role(
        "called",
        _("Welfare call"),
        "exchange.Callee",
        "campaign__territory",
        name="contact__name",
        phone="phones contact__phone",
        address="contact__street",
        related={"exchange.CallAttempt": "callee"},
        erase=columns.delete,
        holds=CALL_HOLDS,
    ),
    Role(
        "registered",
        REGISTER.name,
        "exchange.RegisteredPerson",
        "territory",
        contact="contact",
        phone="phones",
        holds=CALL_HOLDS,
        expired=lambda: Q(confirmed_on__lte=clock.today() - REGISTER_RETENTION),
        has_own_purge=True,
        situation=OWN_TERRITORY,
        imported_list=ImportedList.REGISTER,
    ),
    Purge("forgotten campaigns", calls_actions.end_forgotten_campaigns),
    Purge("register", register_actions.purge_register),
)
declare_impersonal(
    "exchange",
    Campaign="name script counts",
    Circle="name code",
    Member="secret_hash",
    InterestCall="title text criteria",
    Application="marks",
    HelpRules="phone",
    Notification="key",
)
