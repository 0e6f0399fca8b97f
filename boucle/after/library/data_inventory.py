"""What this package stores about people, why and for how long."""

from boucle.after.library.reports.actions import drafts
from boucle.foundation.lifecycle.data_inventory import CONTRIBUTIONS
from boucle.foundation.personal_data.registry import Purge, Table, declare, declare_impersonal

declare(
    CONTRIBUTIONS,
    Table("library.Article", text="authors speakers redo sources item pictures", territory="contribution__territory"),
    Table("library.Draft", text="title text found", territory="territory"),
    Table("library.Notebook", text="introduction", territory="territory"),
    Table("library.Entry", text="why", territory="notebook__territory"),
    Table("library.Picture", "image", "description", "contribution__territory"),
    Purge("library drafts", drafts.purge_drafts),
)
declare_impersonal(
    "library",
    Article="keywords themes link archived_link part",
    Picture="key",
    Check="address answer",
    Draft="key problem",
    Notebook="slug title",
    Entry="chapter ages",
)
