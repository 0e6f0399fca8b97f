"""What this package stores about people, why and for how long."""

from boucle.foundation.live import actions
from boucle.foundation.personal_data.data_inventory import OPERATION
from boucle.foundation.personal_data.registry import HOUR_SECONDS, Purge, Table, declare, declare_impersonal

declare(OPERATION, Table("live.Event", "text"), Purge("live events", actions.purge_events, HOUR_SECONDS))
declare_impersonal("live", Channel="name")
