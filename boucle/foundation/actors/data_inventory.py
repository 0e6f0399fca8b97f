"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.actions import retention
from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTIONS,
    build_author_role,
)
from boucle.foundation.personal_data.registry import (
    HOUR_SECONDS,
    Purge,
    Table,
    declare,
    declare_impersonal,
)

declare(
    CONTRIBUTIONS,
    Table("actors.Actor", text="knows seeks offers link", territory="contribution__territory"),
    Table("actors.Meeting", text="words", territory="asker__contribution__territory"),
    build_author_role("actor", _("Profile in the directory"), {"actors.Actor": "contribution__contacts"}),
    Purge("questions between actors", retention.expire_and_purge_requests, HOUR_SECONDS),
)
declare_impersonal("actors", Tie="secret_hash", Meeting="secret_hash")
