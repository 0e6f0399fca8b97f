"""What this package stores about people, why and for how long."""

from boucle.commons.opendata.actions import runs
from boucle.foundation.lifecycle.data_inventory import CONTRIBUTIONS
from boucle.foundation.personal_data.registry import Purge, Table, declare, declare_impersonal

declare(
    CONTRIBUTIONS,
    Table("opendata.ImportRow", text="cells sentence title", territory="run__territory"),
    Table("opendata.ImportRun", text="notes", territory="territory"),
    Purge("forgotten imports", runs.purge_stale_runs),
)
declare_impersonal(
    "opendata",
    FollowedFile="url sheet etag last_modified digest error",
    ImportRun="kind file_name encoding delimiter columns mapping rivals themes places namesakes default_theme source"
    " licence",
    ImportRow="problem key digest doubt",
    ApiKey="name secret_hash",
)
