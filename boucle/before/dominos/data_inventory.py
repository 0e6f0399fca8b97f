"""What this package stores about people, why and for how long."""

from boucle.foundation.lifecycle.data_inventory import CONTRIBUTIONS
from boucle.foundation.personal_data.registry import Table, declare, declare_impersonal

declare(
    CONTRIBUTIONS,
    Table("dominos.Challenge", text="source answer", territory="contribution__territory"),
    Table("dominos.Provenance", text="source", territory="service__inventory__territory"),
)
declare_impersonal(
    "dominos",
    Inventory="slug name introduction",
    Service="code name network tranche by_rule",
    Dependency="group by_rule",
    Provenance="value",
    Challenge="former value",
    Schedule="slug name season",
    Cut="tranche",
    Computed="result",
    PowerCut="answers written",
    Measure="name delay",
)
