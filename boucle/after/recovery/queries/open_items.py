"""The open items of recoveries in which somebody must be rehoused, or a file checked."""

from datetime import datetime, time
from typing import Any

from django.db.models import Exists, OuterRef, Q, Subquery
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.after.recovery.models import Recovery, VictimFile
from boucle.after.recovery.queries import files, recoveries
from boucle.foundation.core.open_items import Words
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns


def list_kinds() -> list[ItemKind]:
    opened = VictimFile.objects.filter(files.IS_OPEN, recovery=OuterRef("pk"), merged_into=None)
    waiting = opened.filter(files.NEEDS_LODGING | files.IS_TO_CHECK)
    lodged = opened.filter(lodging_until__isnull=False).order_by("lodging_until")
    kind = ItemKind(
        name="recovery",
        label=gettext_lazy("Follow-up of victims"),
        records=recoveries.select_recoveries(),
        is_open=Q(Exists(waiting)) | Q(Exists(lodged)),
        columns=name_columns(
            "territory ends_at", is_waiting=Exists(waiting), first_end=Subquery(lodged.values("lodging_until")[:1])
        ),
        build=_build,
        describe=lambda recovery: Words(
            title=str(recovery),
            status=_("%(rehouse)d to rehouse, %(check)d to check") % files.count_files(recovery),
            url=reverse("recovery:files", args=[recovery.pk]),
            is_assignable=False,
        ),
        watches=[Watch(Recovery), Watch(VictimFile, field="recovery")],
        is_routine=True,
    )
    return [kind]


def _build(recovery: Any) -> Facts:
    opens_at = None
    if not recovery.is_waiting:
        opens_at = datetime.combine(recovery.first_end - files.LODGING_NOTICE, time(), timezone.get_default_timezone())
    return Facts(territory_id=recovery.territory, since=recovery.ends_at, opens_at=opens_at)
