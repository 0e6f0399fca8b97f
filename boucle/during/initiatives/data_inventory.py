"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.during.initiatives.actions import proposals
from boucle.during.initiatives.models import Report
from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTIONS,
)
from boucle.foundation.messages.data_inventory import SENDER_HOLDS
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.registry import (
    HOUR_SECONDS,
    Hold,
    Purge,
    Role,
    Table,
    declare,
    declare_impersonal,
)

IS_EMERGENCY = Q(is_urgent=True, handled_at=None)

SENDER_HOLDS.append(Hold(lambda: Q(pk__in=Report.objects.filter(IS_EMERGENCY).exclude(sender=None).values("sender"))))
declare(
    CONTRIBUTIONS,
    Table(
        "initiatives.Initiative",
        text="access organisation public_phone public_email",
        territory="contribution__territory",
    ),
    Table("initiatives.Report", text="text", territory="contribution__territory", holds=[Hold(lambda: IS_EMERGENCY)]),
    Table("initiatives.Claim", text="organisation reason", territory="contribution__territory"),
    Table("initiatives.Photo", "image", "description", "initiative__contribution__territory"),
    Table("initiatives.PendingProposal", "content photo"),
    Role(
        "proposer",
        _("Unconfirmed proposal"),
        "initiatives.PendingProposal",
        "territory",
        contact="contact",
        erase=columns.delete,
    ),
    Purge("initiatives purge", proposals.purge_expired, HOUR_SECONDS),
)
declare_impersonal("initiatives", Initiative="hours public_url photo_key", Photo="key", PendingProposal="secret_hash")
