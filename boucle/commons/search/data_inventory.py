"""What this package stores about people, why and for how long."""

from boucle.commons.search.counts import actions as counts_actions
from boucle.commons.search.indexing.actions import update
from boucle.foundation.lifecycle.data_inventory import CONTRIBUTIONS
from boucle.foundation.messages.data_inventory import EMAILS
from boucle.foundation.personal_data.data_inventory import OPERATION
from boucle.foundation.personal_data.registry import HOUR_SECONDS, Purge, Table, declare, declare_impersonal

declare(
    CONTRIBUTIONS,
    Table("search.Document", "title body names"),
    Table("search.Term", "word"),
    Table("search.Neighbour", "key word"),
    Purge("unused search terms", update.purge_unused_terms, HOUR_SECONDS),
)
declare(EMAILS, Table("search.Alert", "words"), Table("search.AlertKey", "stem"))
declare(OPERATION, Table("search.Searcher", "words person"), Purge("searches in vain", counts_actions.purge_searchers))
declare_impersonal("search", Document="shelf", EmptySearch="words", Alert="kind phase")
