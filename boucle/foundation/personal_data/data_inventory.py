"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.foundation.personal_data.actions import erasure, suppression
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import Activity, Purge, Table, declare, declare_impersonal

OPERATION = Activity(
    name=_("Backups and technical data"),
    purpose=_("Run and restore the site, and answer requests about personal data"),
    people=_("Everybody on file"),
    data=_("Copies of the database, form receipts, hashes of searches, log of requests"),
    recipients=_("The site’s administrators and host"),
    basis=Basis.PUBLIC_TASK,
    retention=_(
        "Erased data stays in nightly backups for 12 months, and in the last three made for an upgrade or a "
        "restore. Log of requests: %(log)d days. Hashes that keep erased people out of imports: %(hash)d days"
    ),
    periods={"log": erasure.LOG_RETENTION, "hash": suppression.RETENTION},
)

declare(
    OPERATION,
    Table("personal_data.PendingErasure", "terms"),
    Table("personal_data.Suppression", "digest"),
    Purge("suppressions", suppression.purge),
    # Before the purge of contacts, because it reads their names.
    Purge("expired records", erasure.purge_expired),
    Purge("log of data requests", erasure.purge_log),
)
declare_impersonal("personal_data", PendingErasure="keys watched", Ending="kind content")
declare_impersonal(
    "territories",
    Territory="code slug name country language logo tools",
    Logo="image",
    Profile="official_name former_names publisher contact officer sms_sender email_name reply_to",
    Departure="address phone website",
    PostalName="postal_code folded",
    Outline="geometry",
    Street="postal_code locality names words numbers",
    StreetWord="word backwards",
    DatasetLoad="upload message",
    KnownRisk="code label hazard",
)
declare_impersonal(
    "situations",
    Theme="slug name_fr name_en icon inclusion",
    Template="slug name_fr name_en content",
    Situation="slug name common_searches asked_fields",
)
