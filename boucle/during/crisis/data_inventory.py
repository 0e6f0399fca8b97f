"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.town.data_inventory import PLANS
from boucle.during.cases.data_inventory import PEOPLE
from boucle.during.cases.retention import UNRESOLVED_RETENTION
from boucle.during.crisis.alerts.subscribers.actions import instruct, subscriptions
from boucle.during.crisis.shelters.queries import HAS_UNMET_NEEDS
from boucle.during.crisis.signals.reporting import actions as reporting_actions
from boucle.during.crisis.workspace.actions import erasure
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTION_HOLDS,
    build_author_role,
)
from boucle.foundation.personal_data.actions import suppression
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    AWAITS_HELP,
    Activity,
    Hold,
    Purge,
    Role,
    Table,
    declare,
    declare_impersonal,
)
from boucle.foundation.tasks.data_inventory import ARCHIVES

STILL_OPEN = _(
    "A signal from this person has not been dealt with yet. It will stay open, without their words or address: "
    "deal with it first."
)
MESSAGES = Activity(
    name=_("Calls and reports"),
    purpose=_("Check each report, send help and call back"),
    people=_("Callers, authors of reports and public posts, the people they name"),
    data=_("Name, contact details, place, words, photo"),
    recipients=_("Crisis staff"),
    basis=Basis.PUBLIC_TASK,
    retention=_(
        "%(closed)d days after the situation ends; %(open)d days if never dealt with. An open emergency is kept"
    ),
    periods={"closed": contact.RETENTION_AFTER_SITUATION, "open": UNRESOLVED_RETENTION},
    has_health_data=True,
    form="reports",
)
ALERTS = Activity(
    name=_("Alerts to residents"),
    purpose=_("Send you the alerts for your area"),
    people=_("Alert subscribers"),
    data=_("Phone, email or device; name, address and remarks if given"),
    recipients=_("Crisis staff, and the provider that carries the message"),
    basis=Basis.CONSENT,
    retention=_("Until you unsubscribe. A hash then stops an import from adding you again, for %(hash)d days"),
    periods={"hash": suppression.RETENTION},
    form="alerts",
)

ROOM = "room__situation__territory"
URGENT = Hold(lambda: erasure.match_emergency("signal"))


def _build_archive(model: str, text: str, room: str = "room", *holds: Hold, personal: str = "") -> Table:
    return Table(f"watch.{model}", personal, text, f"{room}__situation__territory", f"{room}__situation", holds=holds)


CONTRIBUTION_HOLDS.append(Hold(lambda: erasure.match_emergency("messages__signal")))
declare(
    ARCHIVES,
    _build_archive("LogEntry", "text reason rests_on sender recipient", "room", URGENT),
    _build_archive("Strike", "reason", "entry__room"),
    _build_archive("LogFile", "name", "entry__room", personal="content"),
    _build_archive("Check", "note", "signal__room"),
    _build_archive("Signal", "title place outcome", "room", Hold(lambda: erasure.match_emergency("pk"))),
    _build_archive("SituationReport", "sentences figures override_reason"),
    Table("watch.RequestStep", "", "note", "request__territory", "request__room__situation"),
    _build_archive("Commitment", "place"),
    _build_archive("Resource", "name"),
    Table("watch.Shelter", text="phone access", territory=ROOM),
    Table("watch.Notice", text="said seen", territory="contribution__territory"),
    Table("watch.Decree", "subject title text signatory"),  # a legal act, which is never altered
)
declare(
    PLANS,
    Role("field", _("Member of a field team"), "watch.TeamMember", "team__situation__territory", contact="contact"),
    Role("reader", _("Recipient of situation reports"), "watch.Reader", "territory", contact="contact"),
)
declare(
    PEOPLE,
    Table(
        "watch.Household",
        "name name_key phone address address_parts lat lon needs pets",
        "needs pets",
        f"shelter__{ROOM}",
    ),
    Table("watch.Team", text="name", territory="situation__territory"),
    Role(
        "sheltered",
        _("Stay in a shelter"),
        "watch.Household",
        f"shelter__{ROOM}",
        name="name",
        phone="phone case__phones case__merged_into__phones",
        address="address",
        erase=erasure.erase_households,
        holds=[Hold(lambda: Q(left_at=None) & ~erasure.match_expired_households(), _("Still in the shelter"))],
        warning=Hold(lambda: HAS_UNMET_NEEDS, AWAITS_HELP),
        expired=erasure.match_expired_households,
        situation="shelter__room__situation",
    ),
    Purge("access logs of crises", erasure.purge_access_logs),
)
declare(
    MESSAGES,
    Table("watch.Message", "author address place address_parts photo lat lon name", "text place", ROOM, holds=[URGENT]),
    Table("watch.Reply", text="text", territory=f"message__{ROOM}"),
    Table("watch.Observation", "photo"),
    build_author_role(
        "observation",
        _("Report from a resident"),
        {"watch.Observation": "contribution__contacts", "watch.Message": "contribution__contacts"},
        holds=[Hold(lambda: erasure.match_emergency("contribution__messages__signal"))],
        warning=Hold(lambda: erasure.match_open_signal("contribution__messages__signal"), STILL_OPEN),
        erase=erasure.erase_reports,
        expired=lambda: Q(keep_until__lte=clock.today()),
        has_own_purge=True,
        situation="contribution__situation",
    ),
    Role(
        "caller",
        _("Call or message to the crisis room"),
        "watch.Message",
        ROOM,
        contact="contact",
        related={"watch.Reply": "message"},
        erase=erasure.erase_messages,
        holds=[URGENT],
        warning=Hold(lambda: erasure.match_open_signal("signal"), STILL_OPEN),
        expired=erasure.match_expired_messages,
        situation="room__situation",
    ),
    Purge("photos of reports", reporting_actions.purge_photos),
    Purge("words of withdrawn reports", erasure.purge_withdrawn_reports),
)
declare(
    ALERTS,
    Table(
        "watch.AlertSubscriber",
        "destination push_keys name other_numbers address address_parts lat lon",
        "remarks",
        "territory",
    ),
    Role(
        "subscriber",
        _("Subscription to alerts"),
        "watch.AlertSubscriber",
        "territory",
        name="name",
        phone="destination other_numbers",
        email="destination",
        address="address",
        erase=subscriptions.unsubscribe,
    ),
    Purge("last instructions", instruct.purge),
    Purge("unconfirmed subscribers", subscriptions.purge_unconfirmed),
)
declare_impersonal(
    "watch",
    Escalation="key",
    Room="roles join_key field_phone",
    Seat="role",
    Source="name address query api_key etag modified cursor error_type rivers footprint_digest",
    ExternalAlert="identifier sender status type texts area shape address codes phenomena periods version subject",
    Proposal="cause reason decline_reason",
    Worsening="cause reason",
    Message="external_id",
    Check="messages role",
    LogEntry="asked_roles role",
    Tick="role",
    LogFile="type",
    NeighbourSite="name url phone key datasets error",
    ResourceRequest="name",
    RequestStep="error",
    Decree="reference commune",
    Shelter="name address address_parts link_key",
    Reader="function",
    PublicAlert="category event responses texts circle centre polygon streets stretches exclusions"
    " override_reason proposal",
    AlertSubscriber="language",
    LastInstruction="digest answer",
    Zone="title streets stretches geometry hazard",
    Team="streets link_key",
    CaseAccess="team case_ids",
)
