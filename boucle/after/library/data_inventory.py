"""What this package stores about people, why and for how long."""

from django.utils.translation import gettext_lazy as _

from boucle.after.library.enquiries.actions import RETENTION
from boucle.after.library.reports import actions as reports_actions
from boucle.foundation.lifecycle.data_inventory import CONTRIBUTIONS
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import Activity, Purge, Table, declare, declare_impersonal

declare(
    CONTRIBUTIONS,
    Table("library.Article", text="authors speakers redo sources item pictures", territory="contribution__territory"),
    Table("library.Draft", text="title text found", territory="territory"),
    Table("library.Notebook", text="introduction", territory="territory"),
    Table("library.Entry", text="why", territory="notebook__territory"),
    Table("library.Picture", "image", "description", "contribution__territory"),
    Purge("library drafts", reports_actions.purge_drafts),
)
declare(
    Activity(
        name=_("Requests for an introduction"),
        purpose=_("Introduce a reader to the author of a lead or fieldwork"),
        people=_("Senders and recipients"),
        data=_("Name, email, message"),
        recipients=_("Coordinators, moderators and the author"),
        basis=Basis.CONSENT,
        retention=_("%(days)d days after the message"),
        periods={"days": RETENTION},
    ),
    Table("library.Enquiry", text="message", territory="article__contribution__territory"),
)
declare_impersonal(
    "library",
    Enquiry="language",
    Article="keywords themes link archived_link part topic",
    Picture="key",
    Check="address answer",
    Draft="key problem",
    Notebook="slug title",
    Entry="chapter ages",
)
