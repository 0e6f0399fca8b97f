"""The open items of conflicts between the site and the standby laptop."""

from django.db.models import Q
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns
from boucle.foundation.tasks.models import Task
from boucle.standby.journals import changes, comparison
from boucle.standby.models import Conflict


def list_kinds() -> list[ItemKind]:
    kind = ItemKind(
        name="standby_conflict",
        label=gettext_lazy("Conflicts with the standby laptop"),
        records=Conflict.objects.all(),
        is_open=Q(settled_at=None, territory__isnull=False),
        columns=name_columns("territory situation", since="receipt__received_at"),
        build=lambda row: Facts(territory_id=row.territory, situation_id=row.situation, since=row.since),
        describe=_describe,
        watches=[Watch(Conflict)],
    )
    return [kind]


def _describe(conflict: Conflict) -> Words:
    change = changes.parse_change(conflict.changes[0])
    return Words(
        title=comparison.describe_row(change, with_name=change.model is Task),
        status=_("changed on both the site and the standby laptop"),
        url=f"{reverse('standby:overview')}#conflict-{conflict.pk}",
    )
