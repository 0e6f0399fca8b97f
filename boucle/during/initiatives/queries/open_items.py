"""List the unhandled reports about listings: at once if somebody may be in danger, otherwise once they are late."""

from dataclasses import replace
from datetime import timedelta

from django.db.models import Q
from django.urls import reverse
from django.utils.text import Truncator
from django.utils.translation import gettext, gettext_lazy, pgettext

from boucle.during.initiatives.models import Report
from boucle.foundation.core.open_items import Words
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.open_items.enums import Rank
from boucle.foundation.open_items.registry import Facts, ItemKind, Watch, name_columns

REFERENTS_DELAY = timedelta(hours=48)


def list_kinds() -> list[ItemKind]:
    kind = ItemKind(
        name="fiche_report",
        label=gettext_lazy("Urgent messages about a listing"),
        records=Report.objects.select_related("contribution"),
        is_open=Q(is_urgent=True, handled_at=None),
        columns=name_columns("at", territory="contribution__territory", situation="contribution__situation"),
        build=lambda report: Facts(
            territory_id=report.territory,
            situation_id=report.situation,
            since=report.at,
            attend_at=[report.at],
            is_urgent=True,
            urgent_rank=Rank.POSSIBLE_DANGER,
        ),
        describe=lambda report: Words(
            title=Truncator(report.text).chars(120),
            status=pgettext("fiche", "possible danger"),
            url=reverse("initiatives:requests", args=[report.contribution.reference]),
        ),
        watches=[Watch(Report), Watch(Contribution, "contribution", changing="territory situation")],
    )
    return [kind, _build_late_kind(kind)]


def _build_late_kind(kind: ItemKind) -> ItemKind:
    return replace(
        kind,
        name="fiche_problem",
        label=gettext_lazy("Reported problems"),
        is_open=Q(is_urgent=False, handled_at=None),
        build=lambda report: Facts(
            territory_id=report.territory,
            since=report.at,
            opens_at=report.at + REFERENTS_DELAY,
            attend_at=[report.at + REFERENTS_DELAY],
        ),
        describe=lambda report: Words(
            title=report.contribution.title,
            status=gettext("Reported problem"),
            url=reverse("initiatives:requests", args=[report.contribution.reference]),
        ),
        is_routine=True,
    )
