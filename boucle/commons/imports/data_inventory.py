"""What this package stores about people, why and for how long."""

from boucle.commons.imports import actions
from boucle.foundation.personal_data.data_inventory import OPERATION
from boucle.foundation.personal_data.registry import Purge, Table, declare, declare_impersonal

declare(OPERATION, Table("imports.Addition", "digest"), Purge("additions of imports", actions.purge_additions))
declare_impersonal("imports", Addition="model")
