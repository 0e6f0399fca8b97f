"""Read GASPAR, the French register of risks and of orders that recognise a natural disaster."""

from collections.abc import Iterable, Iterator
from datetime import date

from boucle.before.town.importing import risk_import
from boucle.before.town.models import Disaster
from boucle.foundation.core.columns import fit
from boucle.foundation.files.cells import dates
from boucle.foundation.territories.models import KnownRisk
from boucle.site.setup.datasets.readers.communes import Communes
from boucle.site.setup.datasets.readers.rows import Row, UnexpectedDataError, get_text, iter_checked, repair_accents

# The API's names, then those of the national file, which have changed over the years.
COMMUNE, RISK_CODE, RISK_LABEL = (
    tuple(risk_import.GASPAR_HEADERS[name].split("|")) for name in ("commune", "code", "label")
)
DISASTER = ("libelle risque jo", "lib risque jo")
START = ("date debut evt", "date debut", "dat deb")
END = ("date fin evt", "date fin", "dat fin")
PUBLICATION = ("date publication jo", "dat pub jo")


def iter_risks(rows: Iterable[Row], communes: Communes) -> Iterator[KnownRisk]:
    for row in iter_checked(rows, COMMUNE, (*RISK_CODE, "risques detail")):
        commune = communes.find_by_code(get_text(row, *COMMUNE))
        for code, label in _list_risks(row) if commune else ():
            label, hazard = risk_import.resolve_risk_code(code, label)
            if hazard:
                yield KnownRisk(
                    territory=commune,
                    code=fit(KnownRisk, "code", code),
                    label=fit(KnownRisk, "label", label),
                    hazard=hazard,
                )


def _list_risks(row: Row) -> list[tuple[str, str]]:
    """The API gives a row for each commune, and the file one for each risk."""
    if "risques detail" in row:
        return [(str(each["num_risque"]), each["libelle_risque_long"]) for each in row["risques detail"]]
    return [(get_text(row, *RISK_CODE).split(".")[0], get_text(row, *RISK_LABEL))]


def iter_disasters(rows: Iterable[Row], communes: Communes) -> Iterator[Disaster]:
    for row in iter_checked(rows, COMMUNE, DISASTER, START):
        if (commune := communes.find_by_code(get_text(row, *COMMUNE))) is None:
            continue
        started_on = _parse_day(get_text(row, *START))
        label = get_text(row, *DISASTER)
        if started_on is None or not label:
            raise UnexpectedDataError
        yield Disaster(
            town=commune,
            label=fit(Disaster, "label", repair_accents(label).capitalize()),
            started_on=started_on,
            ended_on=_parse_day(get_text(row, *END)) or started_on,
            published_on=_parse_day(get_text(row, *PUBLICATION)),
        )


def _parse_day(value: str) -> date | None:
    return dates.parse_date(value.partition(" ")[0] if ":" in value else value).value
