"""The dataset of consultation results. Each row is one table cell from the report of a closed consultation.

The cells come from the public reports, which already leave out groups that are too small to stay anonymous.
"""

from collections import Counter
from collections.abc import Iterator
from uuid import uuid5

from django.db.models import Max, Min, QuerySet
from django.utils.translation import gettext_lazy as _

from boucle.commons.opendata.datasets import engine, shared
from boucle.commons.opendata.datasets.engine import Dataset, Field, Row, Selection, Summary
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.enums import State
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import cache_by_revision
from boucle.together.consultations.enums import Stage
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.results import builders, report

FIELDS = (
    shared.ID,
    Field("consultation", _("reference of the consultation")),
    Field("title", _("title of the consultation")),
    Field("method", _("delphi, opinions, budget, vote or consent")),
    Field("closed_at", _("closing time, UTC"), "datetime"),
    Field("section", _("question or part of the report")),
    Field("item", _("line of that part’s table, such as an answer or a project; empty for the part’s text")),
    Field("measure", _("column of that table, such as a number of votes; empty for the part’s text")),
    Field("value", _("figure or text, as the report shows it")),
    Field("url", _("URL of the report, which links to the raw data")),
)
Cell = tuple[str, str, str, str]  # section, item, measure, value


def _select_closed(territory: Territory) -> QuerySet[Consultation]:
    public = shared.select_public("consultation", territory).filter(state__in=(State.PUBLISHED, State.ARCHIVED))
    return Consultation.objects.filter(contribution__in=public, stage__in=(Stage.CLOSED, Stage.DECIDED))


def iter_rows(territory: Territory, selection: Selection) -> Iterator[Row]:
    closed = _select_closed(territory).select_related("contribution").order_by("pk")
    return engine.filter_rows((row for each in closed for row in _list_rows(territory, each)), selection)


def _list_rows(territory: Territory, consultation: Consultation) -> Iterator[Row]:
    public = consultation.contribution
    try:
        cells = _list_cells(territory, consultation)
    except report.NotReadyError:
        cells = (("", "", "", str(_("The results are being computed."))),)
    seen: Counter[tuple[str, ...]] = Counter()
    for number, cell in enumerate(cells):
        seen[cell[:3]] += 1
        values = {
            "id": str(uuid5(public.uid, "\n".join([*cell[:3], str(seen[cell[:3]])]))),
            "consultation": public.reference,
            "title": public.title,
            "method": consultation.method,
            "closed_at": consultation.closed_at,
            **dict(zip(("section", "item", "measure", "value"), cell, strict=True)),
            "url": shared.build_url("consultations:report", public.reference),
        }
        yield Row((consultation.pk, number), values)


@cache_by_revision
def _list_cells(territory: Territory, consultation: Consultation) -> tuple[Cell, ...]:
    """Return the cells of the consultation's report, in the site's default language.

    The visitor's language is ignored because row ids are derived from the headings, and must not change.
    """
    cells: list[Cell] = []
    with site_language():
        for section in builders.build_method_report(consultation).sections:
            title = str(section.title)
            if section.paragraphs and not section.files:
                cells.append((title, "", "", "\n".join(map(str, section.paragraphs))))
            for (_head, item), *others in section.table.labelled_rows if section.table else ():
                cells += [(title, str(item), str(measure), str(value)) for measure, value in others]
    return tuple(cells)


def summarize(territory: Territory) -> Summary:
    dates = _select_closed(territory).aggregate(
        first=Min("opened_at"), closed=Max("closed_at"), edited=Max("contribution__transitions__at")
    )
    changed_at = max(filter(None, (dates["closed"], dates["edited"])), default=None)
    return Summary(None if changed_at else 0, dates["first"], changed_at)


DATASET = Dataset(
    "results",
    _("Consultation results"),
    _(
        "The results of closed consultations as their public reports show them, one figure per row. Groups that "
        "are too small to stay anonymous are left out."
    ),
    _("citizen participation, consultation, vote, results"),
    "consultations:list",
    FIELDS,
    iter_rows,
    summarize,
)
