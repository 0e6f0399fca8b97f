"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import Activity, Purge, Role, Table, declare, declare_impersonal
from boucle.foundation.voice.actions import calls

CALLS = Activity(
    name=_("Automatic calls"),
    purpose=_("Alert residents and the crisis team by phone"),
    people=_("People who are called"),
    data=_("Phone number, text spoken, key pressed. Nothing is recorded"),
    recipients=_("Crisis staff and the telephone operator"),
    basis=Basis.PUBLIC_TASK,
    retention=_("%(calls)d days"),
    periods={"calls": calls.RETENTION},
)

declare(
    CALLS,
    Table("voice.Call", "number", "text"),
    Role("rung", _("Automatic call to this number"), "voice.Call", "territory", phone="number", erase=columns.delete),
    Purge("old automatic calls", calls.purge_calls),
)
declare_impersonal("voice", Call="dedupe language provider_id detail key")
