"""Convert imported cells into entry form data, with notes on how they were interpreted."""

import re
from collections import Counter
from collections.abc import Callable, Mapping, Sequence
from dataclasses import dataclass, field, replace
from functools import partial
from typing import Any

from django.utils.translation import gettext as _

from boucle.before.town.enums import Content, MeansType
from boucle.before.town.importing import engine, keywords
from boucle.before.town.records import on_call
from boucle.commons.imports.columns import COUNCILLOR_NAME, find_headers
from boucle.commons.opendata.engine import privacy
from boucle.commons.opendata.engine.cells import normalize_degrees, normalize_point
from boucle.foundation import files
from boucle.foundation.core import phones, text
from boucle.foundation.core.languages import site_gettext
from boucle.foundation.files import queries as files_queries
from boucle.foundation.files.cells import kinds, numbers, scalars, statuses, units
from boucle.foundation.files.cells.result import ParsedCell

SUMMED_FIELDS = frozenset({"quantity", "people", "seats", "beds"})
COUNT_FIELDS = SUMMED_FIELDS | {"rank"}
PHONE_FIELDS = frozenset({"public_phone", "contact_phone"})
ALWAYS_ON_CALL = re.compile(
    r"(astreinte )?((oui|x|yes|true|toujours|permanente|h24|24 ?h? ?(/|sur) ?(24|7)|7 ?j? ?(/|sur) ?7)( et |[ ,-]*))+"
)
AMOUNT_WITH_UNIT = re.compile(
    r"\d+[.,]\d+ ?[^\W\d_][\w³² .]{0,20}|\d[\d ]{0,8}(t|tonnes?|kg|km|ha|l|litres?|m[23²³]?|ml|m[èe]tres?|st[èe]res?)"
    r"|\d[\d ]{0,8}(palette|carton|lot|rouleau|caisse|bo[iî]te|pack|paquet|colis|big.?bag|bidon|f[uû]t|paire)[sx]?",
    re.IGNORECASE,
)
COUNT_UNITS = frozenset("u unite unites piece pieces pce pces pc pcs nb nombre ex".split())
NONE_LEFT = re.compile(r"(neant|aucune?|epuisee?s?|stock epuise|rupture( de stock)?|zero|rien|non|none)\.?")
WORKING_STATE = re.compile(r"(en )?(tres )?bon(ne)?( etat)?|ok|neu(f|ve)|reparee?|en service|operationnel(le)?")
AREA = re.compile(r"(?<![^\W\d])(m[2²]|ha\b)")
LIVESTOCK = re.compile(
    r"\d (poul\w+|volailles|canards|dindes|vaches|bovins|veaux|porcs|truies|ovins|brebis|moutons|chevres|chevaux"
    r"|animaux|betes|tetes)\b"
)
LODGINGS = re.compile(r"\d+ (emplacements|chambres|logements|appartements|mobil.?homes|classes)$")
COUNTED_PLACES = re.compile(r"(\d+(?: \d{3})*) ?(?:places? |pers\w*\.? )?(?:(assis)|couch|lit)[a-z]*")
GONE = re.compile(r"vendu|reforme|supprime|n.existe plus")
IMMEDIATE = re.compile(r"immediat(e|ement|ely)?|(tout )?de suite|sans delai")
SEVERAL_NAMES = re.compile(r"\w{2} \w+ *(\n|/|;|&| et | ou ) *\w+ \w{2}")
DURATION_UNITS = {"minutes": "min", "hours_without_power": "h"}
WRITTEN_UNIT = re.compile(r"\d ?[hjm:]", re.IGNORECASE)
SEPARATORS = {"on_call": "; ", "remark": "; ", "point": " ; ", "contact_phone": ", ", "public_phone": ", "}
AVAILABILITY_HEADERS = ("disponible", "dispo", "en service", "operationnel", "fonctionne", "utilisable", "actif")
REMARK_SEPARATOR, MAX_NAME_LENGTH = " · ", 160
TYPE_KEYWORDS: Mapping[str, Mapping[str, str]] = {Content.STAKES: keywords.STAKES, Content.MEANS: keywords.MEANS}


@dataclass
class ParsedRow:
    """Form data for one imported row. For a deputy, `deputy_of` is the job title or name of the person replaced."""

    data: dict[str, str]
    notes: list[str] = field(default_factory=list)
    has_inferred_type: bool = False  # True if one of the notes merely reports a guessed type
    is_guess: bool = False  # the row states no known type
    deputy_of: str = ""
    deputies: list[str] = field(default_factory=list)  # each deputy column's name and phone number, or ""
    remark: str = ""
    amount: str = ""  # a quantity with its unit, which is stored in the name
    condition: str | None = None  # stored in the name; "" if in working order, None if the row does not say
    closure: str = ""  # the row's words that say the site or resource is closed or unusable


class RowParser:
    """Convert imported rows into form data.

    `choices` gives the accepted labels of each value of each field.
    """

    def __init__(
        self,
        content: str,
        columns: Mapping[str, str],
        rows: Sequence[files.Row],
        choices: Mapping[str, Mapping[str, Sequence[str]]],
        default_type: str,
        territory_name: str = "",
    ) -> None:
        self.territory_words = " ".join(text.tokenize(territory_name))
        self.columns = columns
        self.choices = choices
        self.type_keywords = TYPE_KEYWORDS.get(content, {})
        self.decimal_separators = {
            column: numbers.detect_decimal_separator({row.cells.get(column, "") for row in rows})
            for column, name in columns.items()
            if name in COUNT_FIELDS
        }
        self.columns_with_units = {
            column
            for column, name in columns.items()
            if name in DURATION_UNITS and not units.find_unit(column, is_duration=True)
            if any(WRITTEN_UNIT.search(row.cells.get(column, "")) for row in rows)
        }
        self.columns_by_field: dict[str, list[str]] = {}
        for column in sorted(filter(columns.get, columns), key=engine.is_longitude):
            self.columns_by_field.setdefault(columns[column], []).append(column)
        self.is_directory = content == Content.DIRECTORY
        self.is_council = self.is_directory and bool(find_headers(COUNCILLOR_NAME, columns))
        is_mayor = engine.is_list_of_mayors(columns)
        self.elected_function = site_gettext("Mayor") if is_mayor else site_gettext("Council member")
        self.has_mixed_phones = self.is_directory and any(
            columns[each] == "contact_phone" for each in find_headers(engine.PHONE_HEADERS, columns)
        )
        self.default_type = default_type or (
            MeansType.OTHER.value if content == Content.MEANS else self.guess_default_type(rows)
        )

    def guess_default_type(self, rows: Sequence[files.Row]) -> str:
        column = next((column for column, name in self.columns.items() if name == "name"), "")
        guessed = Counter(kinds.guess_kind(row.cells.get(column, ""), self.type_keywords) for row in rows)
        del guessed[""]
        return guessed.most_common(1)[0][0] if guessed else ""

    def parse(self, row: files.Row) -> ParsedRow:
        parsed = ParsedRow({})
        row = self.drop_merged_counts(row, parsed.notes)
        for name, columns in self.columns_by_field.items():
            cells = [row.cells[column] for column in columns if column in row.cells]
            cells = [line for cell in cells for line in cell.splitlines()] if name == "on_call" else cells
            cells = [normalize_degrees(normalize_point(cell)) for cell in cells] if name == "point" else cells
            if name == "people" and len(cells) > 1:  # day and night counts: keep the larger
                counts = [self.parse_cell(each, name, row.cells.get(each, ""), parsed.notes) for each in columns]
                parsed.data[name] = max(counts, key=lambda count: int(count or -1))
            elif name in ("seats", "beds") and (capacity := _split_capacity(" ".join(cells))):
                parsed.data = capacity | parsed.data
            elif name == "quantity" and _has_own_unit(cells):
                parsed.data[name] = text.clean_line(" ".join(cells))
            elif cell := text.clean_line(SEPARATORS.get(name, " ").join(cells)):
                parsed.data[name] = self.parse_cell(columns[0], name, cell, parsed.notes)
        parsed.closure = next(filter(None, (statuses.find_closure(cell) for cell in self.list_remarks(row))), "")
        parsed.closure = parsed.closure or self.find_departure(row)
        for column, cell in row.cells.items():
            if files.normalize_header(column) in AVAILABILITY_HEADERS and scalars.parse_boolean(cell) is False:
                parsed.closure = f"{column} : {cell}"[:80]
        parsed.closure = parsed.closure or (_("hidden or struck through") if row.is_withdrawn else "")
        if any(map(statuses.mentions_death, row.cells.values())):
            parsed.notes.append(_("The row mentions a death: check it."))
        if any(SEVERAL_NAMES.search(row.cells.get(each, "")) for each in self.columns_by_field.get("contact_name", ())):
            parsed.notes.append(_("The row seems to name several people, who are saved as one. Give each a row."))
        parsed.deputy_of = parsed.data.pop("stands_in_for", "")
        parsed.deputies = [_pop_deputy(parsed, *names) for names in engine.DEPUTY_FIELDS.items()]
        _normalize_contact(parsed.data)
        if self.is_council and parsed.data.get("contact_name"):  # the register gives most councillors no function
            parsed.data.setdefault("function", self.elected_function)
        if self.has_mixed_phones:
            _move_service_phone(parsed.data)
        _normalize_on_call(parsed)
        if self.type_keywords:
            self.fill_type(parsed)
        if "ownership" in self.choices:
            self.fill_ownership(parsed)
        _append_to_name(parsed)
        return parsed

    def drop_merged_counts(self, row: files.Row, notes: list[str]) -> files.Row:
        """Return the row without any quantity cell that is merged with the row above, so that totals count it once."""
        fields = {self.columns.get(each) for each in row.merged if row.cells.get(each, "")[:1].isdigit()}
        shared = [each for each in row.cells if self.columns.get(each) in fields & SUMMED_FIELDS]
        note = _("“%(cell)s” is merged with the row above, and is counted only there.")
        notes += [note % {"cell": text.truncate(row.cells[each])} for each in shared if each in row.merged]
        return replace(row, cells={column: cell for column, cell in row.cells.items() if column not in shared})

    def list_remarks(self, row: files.Row) -> list[str]:
        """Return the cells to search for words such as “closed”: all except quantities and on-call periods."""
        return [
            cell for column, cell in row.cells.items() if self.columns.get(column) not in (*COUNT_FIELDS, "on_call")
        ]

    def find_departure(self, row: files.Row) -> str:
        """Return the remark that says that a directory's person has left their post, or ""."""
        remarks = (cell for column, cell in row.cells.items() if self.is_directory and not self.columns.get(column))
        return next(filter(statuses.mentions_departure, remarks), "")[:80]

    def parse_cell(self, column: str, name: str, cell: str, notes: list[str]) -> str:
        if name in DURATION_UNITS:
            if column in self.columns_with_units and numbers.NUMBER.fullmatch(cell):
                note = _("“%(cell)s” has no unit, unlike other rows: it is read as %(cell)s %(unit)s.")
                notes.append(note % {"cell": text.truncate(cell), "unit": DURATION_UNITS[name]})
            return _parse_duration(column, name, cell, notes)
        if name == "contact_email" and (first := scalars.find_first_email(cell)):
            notes.append(_("Only the first email address is kept."))
            return first
        if name in COUNT_FIELDS:
            cell = "0" if name != "rank" and NONE_LEFT.fullmatch(text.fold(cell)) else units.add_unit(cell, column)
        if name == "quantity" and AMOUNT_WITH_UNIT.fullmatch(cell):
            return cell
        if name in COUNT_FIELDS:
            parse = numbers.parse_quantity if name == "quantity" else partial(numbers.parse_number, is_whole=True)
            if AREA.search(f"{cell} {column}"):
                notes.append(_("“%(cell)s” is an area, not a count: it is left out.") % {"cell": text.truncate(cell)})
                return ""
            if name == "people" and (note := _find_not_people_note(cell)):
                notes.append(note % {"cell": text.truncate(cell)})
                return ""
            parsed = parse(cell, self.decimal_separators[column])
            if name == "quantity" and parsed.value == 0:  # a stored quantity is at least 1, so this goes in the name
                return _("0 in stock")
            return _format_parsed_number(cell, parsed, notes, lambda value: f"{value:.0f}")
        if name == "is_offered" and scalars.parse_boolean(cell) is None:
            notes.append(_("“%(cell)s” is neither yes nor no: it is left out.") % {"cell": text.truncate(cell)})
            return ""
        if name == "access":
            return _format_access(column, cell)
        if name in engine.DEPUTY_FIELDS.values():
            return _parse_deputy_phone(cell, notes)
        if name in PHONE_FIELDS:
            return scalars.format_phones(cell, max_length=30 if name == "public_phone" else 100)
        if name in self.choices and name not in ("variety", "ownership"):
            return engine.find_choice(cell, self.choices[name]) or cell
        return cell

    def fill_ownership(self, parsed: ParsedRow) -> None:
        """Set the row's `ownership` from its ownership or holder cell.

        If the cell is neither a known choice nor the plan's commune, guess a value other than "own" and add a note.
        """
        stated = parsed.data.get("ownership", "")
        owner = stated or parsed.data.get("holder", "")
        words = f" {' '.join(text.tokenize(owner))} ".replace(f" {self.territory_words} ", " ").split()
        found = engine.find_choice(stated, self.choices["ownership"]) if stated else ""
        if not found and keywords.OWN_WORDS.issuperset(words):
            found = "own"
        if not found:
            others = {kind: names for kind, names in keywords.OWNERSHIP.items() if kind != "own"}
            is_public = kinds.guess_kind(owner, keywords.OWNERSHIP) == "own"
            found = kinds.guess_kind(owner, others) or ("pooled" if is_public else "private")
            label = self.choices["ownership"][found][0]
            parsed.notes.append(_("Owner: “%(owner)s” is a guess, to be checked.") % {"owner": label})
        parsed.data["ownership"] = found

    def fill_type(self, parsed: ParsedRow) -> None:
        """Set the row's `variety`. Add a note if it had to be guessed or defaulted."""
        cell = parsed.data.get("variety", "")
        name = parsed.data.get("name", "")
        found = engine.find_choice(cell, self.choices["variety"]) or kinds.find_kind(cell, self.type_keywords)
        if not found:
            parsed.is_guess = True
            guessed = kinds.guess_kind(cell, self.type_keywords) or kinds.guess_kind(name, self.type_keywords)
            guessed = guessed or (
                "vulnerable" if "vulnerable" in self.type_keywords and privacy.is_person_name(name) else ""
            )
            if found := guessed or self.default_type:
                note = (
                    _("Kind: “%(kind)s” is a guess from the row’s words, to be checked.")
                    if guessed
                    else _("Kind: not recognised. “%(kind)s” is only the default for this list, to be checked.")
                )
                parsed.notes.append(note % {"kind": self.choices["variety"][found][0]})
                parsed.has_inferred_type = not cell
        parsed.data["variety"] = found or cell


def _split_capacity(cell: str) -> dict[str, str]:
    """Read a cell that holds both counts and no other figure, as “200 assises / 60 couchées”."""
    found = COUNTED_PLACES.findall(folded := text.fold(text.clean_line(cell[:200])))
    counts = {"seats" if is_seated else "beds": count.replace(" ", "") for count, is_seated in found}
    return counts if len(counts) == len(found) == 2 and not re.search(r"\d", COUNTED_PLACES.sub("", folded)) else {}


def _find_not_people_note(cell: str) -> str:
    if LIVESTOCK.search(text.fold(cell)):
        return _("“%(cell)s” counts animals, not people: it is left out.")
    return _("“%(cell)s” is not a number of people: it is left out.") if LODGINGS.match(text.fold(cell)) else ""


def _format_access(column: str, cell: str) -> str:
    """Prefix a yes or a no with its column's header, as in “Accès PMR : oui”. Return other cells unchanged."""
    if (answer := scalars.parse_boolean(cell)) is not None and not scalars.has_remark(cell):
        return f"{column} : {_('yes') if answer else _('no')}"
    return (
        f"{column} : {cell}"
        if re.match(r"(oui|non|yes|no|pas|en cours|en partie|partiel\w*|prévu)\b", cell, re.IGNORECASE)
        else cell
    )


def _has_own_unit(cells: Sequence[str]) -> bool:
    """Return whether the cells are a number and a unit of measure, rather than a count of items."""
    return len(cells) == 2 and cells[0].isdigit() and not COUNT_UNITS.issuperset(text.tokenize(cells[1]))


def _parse_duration(column: str, name: str, cell: str, notes: list[str]) -> str:
    """Convert a duration to minutes for the `minutes` field, and to hours for any other field.

    A bare number is read in the unit of its header, as in “Délai (heures)”, or else in the field's unit.
    """
    if name == "minutes" and IMMEDIATE.fullmatch(text.fold(cell)):
        return "0"
    unit = units.find_unit(column, is_duration=True) or DURATION_UNITS[name]
    parsed = numbers.parse_hours(f"{cell} {unit}")
    parsed = numbers.parse_hours(cell) if parsed.is_unclear else parsed
    return _format_parsed_number(
        cell, parsed, notes, lambda hours: f"{hours * 60:.0f}" if name == "minutes" else f"{hours:g}"
    )


def _format_parsed_number(
    cell: str, parsed: ParsedCell[float], notes: list[str], formatter: Callable[[float], str]
) -> str:
    if parsed.note:
        notes.append(files_queries.format_cell_note(parsed))
    if parsed.is_unclear:
        notes.append(
            _("“%(cell)s” is not one number, and is left out: enter it by hand.") % {"cell": text.truncate(cell)}
        )
    return "" if parsed.value is None else formatter(parsed.value)


def _append_to_name(parsed: ParsedRow) -> None:
    """Append a measured amount (“2,5 t”) or a condition (“en panne”) to a resource's name.

    The rest of the remark appears only in the import report, because the name may become public.
    """
    amount = parsed.data.pop("quantity") if any(map(str.isalpha, parsed.data.get("quantity", ""))) else ""
    remark = parsed.data.pop("remark", "")
    name = parsed.data.get("name", "")
    state = statuses.find_condition(remark)
    parsed.amount = amount
    parsed.condition = state or ("" if WORKING_STATE.fullmatch(text.fold(remark)) else None)
    if name and (added := ", ".join(filter(None, [amount, state]))):
        parsed.data["name"] = f"{name}{REMARK_SEPARATOR}{added}"[:MAX_NAME_LENGTH]
        parsed.notes.append(_("“%(words)s” is added to the name.") % {"words": added})
    if remark != state:
        parsed.notes.append(_("Remark not imported: “%(remark)s”.") % {"remark": remark[:300]})
    if parsed.closure and (not state or GONE.match(text.fold(state))):
        parsed.notes.append(
            _("The row says “%(words)s”: check that it belongs in the plan.") % {"words": parsed.closure}
        )
    parsed.remark = ", ".join(filter(None, [amount, remark]))


def revise_name(stored: str, parsed: ParsedRow) -> str:
    """Update the amount (“2,5 t”) and condition (“en panne”) that end a resource's stored name.

    Each is replaced only if the imported row states it.
    """
    name, _separator, suffix = stored.partition(REMARK_SEPARATOR)
    parts = list(filter(None, suffix.split(", ")))
    conditions = [part for part in parts if statuses.find_condition(part)]
    amounts = [part for part in parts if part[0].isdigit() and part not in conditions]
    others = [part for part in parts if part not in (*conditions, *amounts)]
    amounts = [parsed.amount] if parsed.amount or parsed.data.get("quantity") else amounts
    conditions = conditions if parsed.condition is None else [parsed.condition]
    revised = list(filter(None, [*amounts, *conditions, *others]))
    if set(revised) == set(parts):
        return stored
    return REMARK_SEPARATOR.join(filter(None, [name, ", ".join(revised)]))[:MAX_NAME_LENGTH]


def _parse_deputy_phone(cell: str, notes: list[str]) -> str:
    """The cell is joined to the deputy's name, so a comment would become part of that name."""
    found = scalars.drop_phone_comments(scalars.format_phones(cell, max_length=100))
    if not found:
        notes.append(_("Check the deputy’s phone number “%(number)s”.") % {"number": text.truncate(cell)})
    return found


def _pop_deputy(parsed: ParsedRow, name_field: str, phone_field: str) -> str:
    name = parsed.data.pop(name_field, "")
    phone = parsed.data.pop(phone_field, "")
    answer = None if scalars.has_remark(name) else scalars.parse_boolean(name)
    if answer:
        parsed.notes.append(_("Remark not imported: “%(remark)s”.") % {"remark": name})
    cell = f"{name if answer is None else ''} {phone}".strip()
    return cell if text.tokenize(cell) else ""


def _normalize_contact(data: dict[str, Any]) -> None:
    first = data.pop("contact_first_name", "")
    name = " ".join(part for part in (first, data.get("contact_name", "")) if part)
    if name and not data.get("contact_phone") and scalars.PHONE_NUMBER.fullmatch(name):
        name, data["contact_phone"] = "", scalars.format_phones(name)
    if name or "contact_name" in data:
        data["contact_name"] = name


def _move_service_phone(data: dict[str, str]) -> None:
    """Move a landline or short number from `contact_phone` to `public_phone` if the row has no contact name."""
    phone = data.get("contact_phone", "")
    is_single = len(phones.split(phone)) == 1
    if is_single and not (data.get("contact_name") or data.get("public_phone") or phones.is_mobile(phone)):
        data["public_phone"] = data.pop("contact_phone")


def _normalize_on_call(parsed: ParsedRow) -> None:
    """Replace an on-call cell that is not a period, so that the row is not rejected.

    A tick such as “oui” becomes “every day”. A phone number is moved to `contact_phone`. Other text is dropped with a
    note.
    """
    cell = parsed.data.get("on_call", "")
    try:
        on_call.parse_periods(cell)
    except ValueError:
        parsed.data["on_call"] = _("every day") if ALWAYS_ON_CALL.fullmatch(text.fold(cell[:60])) else ""
        if phones.is_acceptable(cell):
            parsed.data["contact_phone"] = ", ".join(filter(None, [parsed.data.get("contact_phone"), cell]))
        elif not parsed.data["on_call"]:
            note = _("“%(value)s” is not an on-call period: this person may be called at any time.")
            parsed.notes.append(note % {"value": text.truncate(cell)})
