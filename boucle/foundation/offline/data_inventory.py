"""What this package stores about people, why and for how long."""

from boucle.foundation.offline import actions
from boucle.foundation.personal_data.data_inventory import OPERATION
from boucle.foundation.personal_data.registry import Purge, Table, declare, declare_impersonal

declare(OPERATION, Table("offline.Receipt", "answer"), Purge("outbox receipts", actions.purge_receipts))
declare_impersonal("offline", Receipt="key_hash")
