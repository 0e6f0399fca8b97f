"""Take back what a message or a request said of a case: its alarm, whom it named, or the whole of it."""

from collections.abc import Iterable

from django.db import transaction
from django.db.models import Q, QuerySet

from boucle.during.cases import engine, events, queries
from boucle.during.cases.actions import erasure, links, status
from boucle.during.cases.engine.statuses import RESETS
from boucle.during.cases.enums import MENTIONS, StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.foundation.core.languages import site_gettext

SOURCES = (StatusSource.SIGNAL, StatusSource.SMS, StatusSource.REQUEST)
IS_MENTION = Q(origin__in=MENTIONS)


@transaction.atomic
def lift_alarm(*, rows: QuerySet[Case]) -> None:
    """A member found that nobody is in danger. The earlier status applies again, and an unnamed person is unlisted."""
    found = list(rows)
    alarms = StatusUpdate.objects.filter(case__in=found, source__in=SOURCES, status__in=engine.EMERGENCIES)
    alarms.update(status="", note=site_gettext("False alarm."))
    status.refresh(row.pk for row in found)
    unnamed = Case.objects.filter(IS_MENTION, pk__in=[row.pk for row in found], name="", phones="")
    for row in unnamed.filter(~queries.match_followed(), status_at=None).order_by("-pk"):
        if not _has_other_news(row) and not row.merged.exists():
            _delete(row)


@transaction.atomic
def disown(*, row: Case) -> None:
    """Undo a wrong link or a wrong name. The row then stands for an unidentified person, with its own news."""
    detach(row=row)
    Case.objects.filter(pk=row.pk).update(name="", name_key="", phones="", similar_to=None)
    status.announce(row.situation_id)


@transaction.atomic
def detach(*, row: Case) -> None:
    """Take a row out of its case. The other rows stay together, even if this one stood for them."""
    events.list_changing.send(Case, situation=row.situation)
    if row.merged_into is not None:
        links.separate(case=row.merged_into, other=row)
    others = list(row.merged.all())
    for other in others:
        links.separate(case=row, other=other)
    for other in others[1:]:
        links.link(case=others[0], other=other)


@transaction.atomic
def forget(*, rows: Iterable[Case]) -> None:
    """Blank the rows of erased messages or requests. What they said of a status stays."""
    for pk in [row.pk for row in rows]:
        row = Case.objects.get(pk=pk)
        if _is_empty(row):
            _delete(row)
            continue
        erasure.erase_cases(Case.objects.filter(pk=pk))
        _pass_name_on(row)
        status.announce(row.situation_id)


def _is_empty(row: Case) -> bool:
    """Only its author's withdrawn request listed it: without its words, staff would look for nobody in particular."""
    has_news = row.updates.exclude(status="").exclude(source__in=RESETS).exists()
    return not (has_news or row.situation.is_closed or row.merged_into_id or row.merged.exists())


def _pass_name_on(row: Case) -> None:
    """Let another of its rows stand for a case, so that staff still know who it is."""
    heir = min(row.merged.filter(is_erased=False), key=links.rank_as_root, default=None)
    if heir is None:
        return
    links.copy_order(row, heir)
    heir.merged_into_id = None
    heir.lent = ""
    heir.is_fragile |= row.is_fragile
    heir.save(update_fields=["merged_into", "lent", "is_fragile", *links.ORDER_FIELDS])
    Case.objects.filter(queries.match_group(row)).update(merged_into=heir, lent="")
    Case.objects.filter(similar_to=row).exclude(pk=heir.pk).update(similar_to=heir)
    status.refresh([heir.pk])


def _has_other_news(row: Case) -> bool:
    return row.updates.exclude(source__in=(*SOURCES, *RESETS)).exists()


def _delete(row: Case) -> None:
    Case.objects.filter(pk=row.pk).delete()
    status.announce(row.situation_id)
