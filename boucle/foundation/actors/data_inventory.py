"""What this package stores about people, why and for how long."""

from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.actions import retention
from boucle.foundation.lifecycle.data_inventory import (
    CONTRIBUTIONS,
    build_author_role,
)
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.personal_data.enums import Basis
from boucle.foundation.personal_data.registry import (
    HOUR_SECONDS,
    Activity,
    Purge,
    Role,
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
declare(
    Activity(
        name=_("Map of actors"),
        purpose=_("Know who does what before, during and after a crisis"),
        people=_("People listed by a coordinator"),
        data=_("Name, phone, roles, links, record of consent"),
        recipients=_("Coordinators of the territory"),
        basis=Basis.PUBLIC_TASK,
        retention=_("%(days)d days after the last update"),
        periods={"days": retention.MAPPED_PERSON_RETENTION},
    ),
    Table("actors.Stakeholder", text="name phone before during after consent_note", territory="territory"),
    Role(
        "stakeholder",
        _("Map of actors"),
        "actors.Stakeholder",
        "territory",
        Q(is_person=True),
        name="name",
        phone="phone",
        erase=columns.delete,
    ),
    Purge("mapped people", retention.purge_mapped_people),
)
declare_impersonal("actors", Tie="secret_hash", Meeting="secret_hash")
