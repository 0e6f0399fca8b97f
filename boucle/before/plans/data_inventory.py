"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.before.plans.attachments.actions import purge_unconfirmed_uploads
from boucle.before.plans.interview import actions as interview_actions
from boucle.before.plans.models import Person, PersonPhoneKey
from boucle.foundation.core import phones
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    HOUR_SECONDS,
    Activity,
    Purge,
    Role,
    Rows,
    Table,
    declare,
    declare_impersonal,
)

PLANS = Activity(
    name=_("Emergency plans"),
    purpose=_("Alert and reach those who have a role in a crisis"),
    people=_("Officials, field staff, volunteers, site managers"),
    data=_("Name, function, phone, email, availability"),
    recipients=_("Those who maintain or activate the plan"),
    basis=Basis.OBLIGATION,
    retention=_("Contact details: %(other)d days after the last check. Texts: as long as the plan"),
    periods={"other": contact.RETENTION_WITHOUT_SITUATION},
)
SECTION = "section__plan__territory"


def _delete_private_keys(entries: Rows) -> int:
    """Delete the search keys of the entries' private numbers. That of a service's number stays."""
    keys = PersonPhoneKey.objects.filter(person__in=entries).values_list("pk", "key", "person__public_phone")
    private = [pk for pk, key, public in keys if key not in phones.list_index_keys([public])]
    return columns.delete(PersonPhoneKey.objects.filter(pk__in=private))


def _build_role(model: str, territory: str = SECTION) -> Role:
    """The entry stays in the plan, without its contact."""
    return Role(
        f"plan_{model.lower()}",
        _("Contact in a plan"),
        f"plans.{model}",
        territory,
        contact="contact",
        erase=_delete_private_keys if model == "Person" else None,
        is_shared=True,
    )


declare(
    PLANS,
    Table("plans.StaffText", text="text", territory=SECTION),
    Table("plans.Measure", text="title detail role", territory=SECTION),
    Table("plans.EntryChange", text="name changed", territory=SECTION),
    Table("plans.Stake", text="name address need", territory=SECTION),
    Table("plans.Person", text="function organisation public_phone on_call", territory=SECTION),
    Table("plans.Means", text="name holder place", territory=SECTION),
    Table("plans.Refuge", text="name address access", territory=SECTION),
    Table("plans.Card", text="title role trigger steps", territory=SECTION),
    Table("plans.Message", text="title text", territory=SECTION),
    Table("plans.Reserve", text="name skills meeting_point", territory=SECTION),
    Table("plans.Return", text="title service detail", territory=SECTION),
    Table("plans.Note", text="passage proposed answer", territory=SECTION),
    Table("plans.Section", text="holder evidence", territory="plan__territory"),
    Table("plans.Milestone", text="note", territory="plan__territory"),
    Table("plans.Plan", text="introduction", territory="territory"),
    Table("plans.Interview", text="answers", territory="territory"),
    Table("plans.Played", text="seen", territory="activation__situation__territory"),
    Table("plans.Debrief", text="expected happened why next", territory="activation__situation__territory"),
    Table("plans.Recipient", text="function service_phone reply", territory="activation__situation__territory"),
    Table("plans.AdoptedCopy", text="content"),
    Table("plans.Attachment", "name content"),
    Table("plans.PersonPhoneKey", "key"),
    _build_role("Recipient", "activation__situation__territory"),
    *map(_build_role, ("Stake", "Means", "Refuge", "Reserve", "Person")),
    Purge("unconfirmed plan imports", purge_unconfirmed_uploads, HOUR_SECONDS),
    Purge("plan interviews", interview_actions.purge_abandoned),
    Purge("phone keys of plans", lambda: _delete_private_keys(Person.objects.filter(contact=None))),
)
declare_impersonal(
    "plans",
    Plan="slug name model",
    Regime="code",
    Reminder="regime clock",
    Point="regime code",
    Measure="moment",
    Risk="source code label consequence",
    Stake="source",
    Person="source",
    Means="source",
    Refuge="source",
    Card="source",
    Message="source language",
    Reserve="source",
    Return="source delay",
    Scenario="name introduction",
    Inject="title text role expected",
    Activation="revisions",
    Exercise="title",
    HazardZone="name geometry",
    Placement="model participant_hash",
    Recipient="roles",
    Trigger="station station_name",
)
