"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import erasure
from boucle.after.recovery.enums import Need
from boucle.after.recovery.queries import files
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

VICTIMS = Activity(
    name=_("Follow-up of victims"),
    purpose=_("Rehouse and support stricken households, and have the disaster recognised"),
    people=_("Stricken households"),
    data=_("Name, address, phone, email, damage, photos, insurer, needs, lodging"),
    recipients=_("The commune’s staff, whose access is logged; the authorities to which it applies for aid"),
    basis=Basis.PUBLIC_TASK,
    retention=_("%(closed)d days after the file is closed"),
    periods={"closed": rules.RETENTION},
    has_health_data=True,
    form="victims",
)
COMMUNE = "recovery__territory"
FREE_TEXT = "description lodging_place next_step"

declare(
    VICTIMS,
    Table("recovery.File", f"insurer needs undo {FREE_TEXT}", FREE_TEXT, COMMUNE, codes={"needs": Need}),
    Table("recovery.Note", "text", "text", f"file__{COMMUNE}"),
    Table("recovery.Photo", "name content"),
    Table("recovery.Recovery", text="help_desk", territory="territory"),
    Table("recovery.Cost", text="title supplier", territory=COMMUNE),
    Table("recovery.Receipt", "name content"),
    Role(
        "victim",
        _("Victim’s file"),
        "recovery.File",
        COMMUNE,
        contact="contact",
        name="case__name case__merged_into__name",
        phone="case__phones case__merged_into__phones",
        address="case__address",
        related={"recovery.Note": "file", "recovery.Photo": "file"},
        erase=erasure.empty_files,
        warning=Hold(lambda: files.NEEDS_A_HOME & files.NEEDS_LODGING, AWAITS_HELP),
        expired=erasure.match_expired,
    ),
    Purge("surveyed doors", erasure.purge_visits),
)
declare_impersonal(
    "recovery",
    File="language link_key",
    Recognition="prevention reference",
    Correction="code source",
    Photo="type",
    Receipt="type",
)
