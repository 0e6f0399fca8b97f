"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.before.town import models
from boucle.before.town.exposure import actions as exposure_actions
from boucle.before.town.models import Holder, PersonPhoneKey
from boucle.foundation.core import phones
from boucle.foundation.lifecycle.actions import contact
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis, ImportedList
from boucle.foundation.personal_data.registry import Activity, Purge, Role, Rows, Table, declare, declare_impersonal

PLANS = Activity(
    name=_("Emergency plans"),
    purpose=_("Alert and reach those who have a role in a crisis"),
    people=_("Officials, field staff, volunteers, site managers"),
    data=_("Name, function, phone, email, availability"),
    recipients=_("Those who maintain or activate the plan"),
    basis=Basis.OBLIGATION,
    retention=_("Contact details: while the role is held, then %(other)d days. Texts: as long as the plan"),
    periods={"other": contact.RETENTION_WITHOUT_SITUATION},
)


def _delete_private_keys(entries: Rows) -> int:
    """Delete the search keys of the entries' private numbers. That of a service's number stays."""
    keys = PersonPhoneKey.objects.filter(person__in=entries).values_list("pk", "key", "person__public_phone")
    private = [pk for pk, key, public in keys if key not in phones.list_index_keys([public])]
    return columns.delete(PersonPhoneKey.objects.filter(pk__in=private))


def _build_role(model: str) -> Role:
    """The record stays, without its contact."""
    return Role(
        f"plan_{model.lower()}",
        _("Contact in a plan"),
        f"town.{model}",
        "town",
        contact="contact",
        erase=_delete_private_keys if model == "Person" else None,
        is_shared=True,
        imported_list=ImportedList.TOWN,
    )


declare(
    PLANS,
    Table("town.Stake", "address_parts", text="name address need", territory="town"),
    Table("town.Person", text="function organisation public_phone on_call", territory="town"),
    Table("town.Means", "address_parts", text="name holder place", territory="town"),
    Table("town.Refuge", "address_parts", text="name address access", territory="town"),
    Table("town.Reserve", text="name skills meeting_point", territory="town"),
    Table("town.PersonPhoneKey", "key"),
    *map(_build_role, ("Stake", "Means", "Refuge", "Reserve", "Person")),
    Role(
        "former_holder",
        _("Former contact in a plan"),
        "town.Holder",
        "town",
        ~Holder.IS_CURRENT,
        contact="contact",
        imported_list=ImportedList.TOWN,
    ),
    Purge("uploaded map files", exposure_actions.purge_files),
    Purge("phone keys of plans", lambda: _delete_private_keys(models.Role.objects.filter(contact=None))),
)
declare_impersonal(
    "town",
    Disaster="label",
    Finding="dataset key source reference facts geometry answered",
    HazardZone="name geometry source",
    Risk="source code label consequence instructions thresholds",
    Sector="name stretches assembly_point route transport",
    Stake="source",
    Person="source",
    Means="source",
    Refuge="source",
    Reserve="source",
)
