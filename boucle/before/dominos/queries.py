"""Serialise, parse and format a service's or dependency's "figures": numbers such as people served or backup hours."""

from collections.abc import Collection, Iterable
from dataclasses import dataclass
from datetime import date

from django.utils.translation import gettext as _

from boucle.before.dominos import wording
from boucle.before.dominos.enums import Confidence
from boucle.before.dominos.models import Dependency, Provenance, Service
from boucle.before.dominos.models.provenance import DEPENDENCY_FIGURES, SERVICE_FIGURES, Figure
from boucle.foundation.core import formatting


@dataclass(frozen=True)
class FigureSource:
    """The source of a service's or dependency's values. `figures` names the fields covered; None means all."""

    source: str
    confidence: str = Confidence.DECLARED
    dated_on: date | None = None
    figures: Collection[str] | None = None


@dataclass(frozen=True)
class SourcedFigure:
    figure: Figure
    label: str
    words: str
    source: Provenance | None


def serialize_figures(row: Service | Dependency) -> dict[str, str]:
    """Return the numeric values of a service or dependency as strings, in the format of `Provenance.value`."""
    if isinstance(row, Service):
        return {Figure.PEOPLE: str(row.people), Figure.RESTART: str(row.restart)}
    return {
        Figure.AUTONOMY: f"{row.low}/{row.likely}/{row.high}",
        Figure.FAILURE: f"{row.failure:g}",
        Figure.REFILL: str(row.refill),
    }


def format_figure(figure: str, value: str) -> str:
    if not value:
        return _("not that")
    if figure == Figure.PEOPLE:
        return formatting.format_people_count(int(value))
    if figure == Figure.FAILURE:
        return formatting.format_percentage(float(value))
    if figure == Figure.AUTONOMY:
        low, likely, high = (int(part) for part in value.split("/"))
        return wording.format_autonomy(low, likely, high)
    if figure == Figure.REFILL and not int(value):
        return _("without delay")
    return formatting.format_duration(int(value))


def list_figures(row: Service | Dependency, sources: Iterable[Provenance]) -> list[SourcedFigure]:
    last: dict[str, Provenance] = {}
    for provenance in sources:
        if provenance.figure not in last or provenance.pk > last[provenance.figure].pk:
            last[provenance.figure] = provenance
    values = serialize_figures(row)
    names = SERVICE_FIGURES if isinstance(row, Service) else DEPENDENCY_FIGURES
    words = {name: format_figure(name, values[name]) for name in names}
    if isinstance(row, Service) and row.is_size_unknown:
        words[Figure.PEOPLE] = row.people_label
    return [SourcedFigure(name, str(name.label), words[name], last.get(name)) for name in names]


def parse_figure(figure: str, value: str) -> dict[str, int | float]:
    if figure == Figure.AUTONOMY:
        low, likely, high = (int(part) for part in value.split("/"))
        return {"low": low, "likely": likely, "high": high}
    return {figure: float(value) if figure == Figure.FAILURE else int(value)}
