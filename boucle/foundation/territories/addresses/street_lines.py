"""Read the streets of an order or of an alert, each with an optional side and range of numbers."""

import re
from collections.abc import Iterable, Sequence
from dataclasses import replace
from typing import NamedTuple

from boucle.foundation.core import text
from boucle.foundation.territories.addresses import communes, coverage, geocoder, house_numbers, parts, reader, tokens
from boucle.foundation.territories.addresses.values import MAX_NUMBER, Side, Stretch
from boucle.foundation.territories.models import Territory

Line = str | Stretch  # as it was typed, or already read
# Where a street's name may end. Any other word is taken as part of the name, so that it is not dropped unseen.
QUALIFIER = re.compile(
    r" ?[,(:]| [-–] | (?=(?:(?:du )?c[oô]t[eé]s?|(?:im)?paire?s?|num[eé]ros?|n[°º]?o?s?|entre|jusqu\w?|depuis"
    r"|sauf|partie|en (?:totalit[eé]|entier|partie)|[aà] (?:hauteur|partir)|au niveau|between|from|even|odd)\b|n[°º]"
    r"|(?:d[ue] )?(?:n[°º] ?)?\d+ ?(?:-|à|au?|to) ?(?:n[°º] ?)?\d)",
    re.IGNORECASE,
)
LEADING_RANGE = re.compile(r"(?:du )?\d+ ?(?:-|à|au?) ?\d+,? ", re.IGNORECASE)
JOINT = re.compile(r"(, ?| [-–/+&] | et (?:la |le |l['’])?)(?![^(]*\))", re.IGNORECASE)
OPEN_INTERVAL = re.compile(r"\bentre\b(?!.* et )", re.IGNORECASE)
BRACKETS = re.compile(r" ?\(([^()]*)\)")
# After one of these, a street only says where another ends.
LIMIT_WORDS = frozenset("entre jusqu depuis a au sauf hors angle cote between from to except".split())
SIDES = dict.fromkeys("pair pairs paire paires even".split(), Side.EVEN)
SIDES |= dict.fromkeys("impair impairs impaire impaires odd".split(), Side.ODD)
FILLERS = frozenset(
    "cote cotes du de des le les n no nos numero numeros seulement uniquement side numbers only bis ter".split()
)
CLOSED_RANGE = re.compile(r"(?:from )?(\d{1,5}) (?:a|au|to|jusqu au) (\d{1,5})|entre (\d{1,5}) et (\d{1,5})")
OPEN_RANGE = re.compile(r"(?:a partir|from) (?P<first>\d{1,5})|jusqu au (?P<last>\d{1,5})")


class Reading(NamedTuple):
    stretch: Stretch  # what the line covers if its author keeps it
    is_doubtful: bool = False
    candidates: Sequence[Stretch] = ()


def read_stretches(lines: Iterable[Line], territory: Territory, limits: Sequence[Territory] = ()) -> list[Stretch]:
    """Read lines whose author cannot be asked."""
    lines_reader = LineReader(territory, limits)
    return [each if isinstance(each, Stretch) else lines_reader.read(each).stretch for each in lines]


def cut_qualifiers(line: str) -> str:
    """Return the street's name in a line of which nothing was stored, such as a notice's."""
    return line[: min(_list_name_ends(line), default=len(line))]


class LineReader:
    """`limits` are the communes that the author chose in a group."""

    def __init__(self, territory: Territory, limits: Sequence[Territory] = ()) -> None:
        self.territory = limits[0] if len(limits) == 1 else territory
        self.codes = tuple(sorted(each.code for each in limits))
        self.reader = reader.Reader(self.territory)

    def split(self, line: str) -> list[str]:
        """Cut a line that names several streets. A commune or a hamlet that heads it follows each of them."""
        heading, _colon, streets = (each.strip() for each in line.partition(":"))
        if tokens.names_street(streets) and communes.get_directory(self.territory).is_place(heading):
            return [f"{each} ({heading})" for each in self.split(streets)]
        added = filter(None, map(_find_added_street, BRACKETS.findall(line)))
        rest = BRACKETS.sub(lambda found: "" if _find_added_street(found[1]) else found[0], line)
        return [each for part in (rest, *added) for each in self._split_at_joints(part)]

    def _split_at_joints(self, line: str) -> list[str]:
        first, *rest = JOINT.split(line)
        lines = [first]
        for joint, piece in zip(rest[::2], rest[1::2], strict=True):
            if self._starts_a_street(lines[-1], joint, piece):
                lines.append(piece)
            else:
                lines[-1] += joint + piece
        return [each.strip(" ,") for each in lines if any(map(str.isalpha, each))]

    def read(self, line: str) -> Reading:
        line = line[: parts.MAX_LENGTH]
        name, qualifiers = self._cut_name(line)
        written = self._split_name(name, qualifiers)
        street = self.reader.find_street(written)
        code = communes.get_code(street.place)
        typed = name if written.number and not written.is_number_first else street.name  # `RN 7` is not `RN 86`
        stretch = Stretch(line, typed, tokens.build_street_key(typed), (code,) if code else self.codes)
        stretch = _narrow(stretch, self._drop_places(qualifiers, street))
        if not geocoder.has_addresses(street.place):
            return Reading(stretch)
        matches = self._keep_in_limits(street.meaning.streets, street)
        if not (matches and street.meaning.is_sure) or self._hides_a_street(name, matches[0]):
            resembling = self._keep_in_limits(self.reader.list_resembling(written), street)
            return Reading(stretch, is_doubtful=True, candidates=self._list_choices(stretch, resembling, qualifiers))
        found = _choose(stretch, matches)
        if not street.meaning.is_exact:
            found = replace(found, label=line.replace(street.name, found.street))
        if street.has_locality:
            found = replace(found, locality=matches[0].locality)
        choices = self._list_choices(stretch, matches, qualifiers)
        if len(choices) > 1:
            return Reading(replace(found, communes=stretch.communes), is_doubtful=True, candidates=choices)
        return Reading(found)

    def read_whole(self, line: str) -> Stretch:
        """Read a line that was published without keys. It covered the whole of the street that it resembled most."""
        stretch = self.read(line).stretch
        if not stretch.is_in_base and geocoder.has_addresses(self.territory):
            matches = [geocoder.geocode(each, inside=self.territory).only for each in (line, stretch.street)]
            if found := next(filter(None, matches), None):
                stretch = _choose(stretch, [found])
        return replace(stretch.widen_to_street(), label=line)

    def read_published(self, line: str) -> list[Stretch]:
        """Like `read_whole`, but a line that names several known streets gives each of them."""
        streets = list(map(self.read_whole, self.split(line)))
        return streets if streets[1:] and all(each.is_in_base for each in streets) else [self.read_whole(line)]

    def read_again(self, stretch: Stretch) -> Stretch:
        """Follow a new address base, which may have gained the street, renamed it or lost it."""
        rows = coverage.list_streets_by_key(self.territory, [stretch.street_key])
        own = [row for row in rows if row.code in (stretch.communes or [row.code])]
        if stretch.is_in_base and any(stretch.locality in (None, row.locality) for row in own):
            return stretch
        found = self.read(stretch.label).stretch
        if not found.is_in_base:
            return replace(stretch, is_in_base=False)
        return replace(found, label=stretch.label, side=stretch.side, first=stretch.first, last=stretch.last)

    def _starts_a_street(self, previous: str, joint: str, piece: str) -> bool:
        if QUALIFIER.match(f" {piece}") or not any(map(str.isalpha, previous)):
            return False
        if joint.lower().startswith(" et"):
            return tokens.names_street(piece) and not OPEN_INTERVAL.search(previous)
        street = self.reader.find_street(self._split_name(self._cut_name(previous)[0], piece))
        return any(map(str.isalpha, self._drop_places(piece, street)))

    def _cut_name(self, line: str) -> tuple[str, str]:
        """A word that could start a qualifier belongs to the name if the base says so: `chemin de la Côte`."""
        if leading := LEADING_RANGE.match(line):
            name, qualifiers = self._cut_name(line[leading.end() :])
            return name, f" {leading[0].strip(', ')}{qualifiers}"
        ends = _list_name_ends(line)
        for end in [*ends, len(line)][::-1] if ends else ():
            is_plain = not parts.SEPARATOR.search(line[:end])
            if is_plain and self.reader.find_street(parts.Parts(line[:end])).meaning.is_exact:
                return line[:end], line[end:]
        end = min(ends, default=len(line))
        return line[:end], line[end:]

    def _split_name(self, name: str, qualifiers: str) -> parts.Parts:
        written = self.reader.split(name)
        if written.number and self.reader.find_street(parts.Parts(name)).meaning.is_exact:
            written = parts.Parts(name)
        return written._replace(after=(*written.after, *map(_drop_postal_code, parts.SEPARATOR.split(qualifiers))))

    def _hides_a_street(self, name: str, match: geocoder.Match) -> bool:
        written = self.reader.split(name)
        joins_two = "et" in set(text.tokenize(name)) - set(text.tokenize(match.street))
        return joins_two or any(map(tokens.names_street, written.before + written.after))

    def _drop_places(self, qualifiers: str, street: reader.NamedStreet) -> str:
        directory = communes.get_directory(self.territory)
        localities = {text.fold(each.locality) for each in street.meaning.streets}
        segments = map(_drop_postal_code, parts.SEPARATOR.split(re.sub(r"(?<=\d) ?[-–] ?(?=\d)", " au ", qualifiers)))
        return " ".join(each for each in segments if not (directory.is_commune(each) or text.fold(each) in localities))

    def _keep_in_limits(self, matches: Sequence[geocoder.Match], street: reader.NamedStreet) -> list[geocoder.Match]:
        is_limited = self.codes and not communes.get_code(street.place)
        return [each for each in matches if not is_limited or each.row.code in self.codes]

    def _list_choices(self, stretch: Stretch, matches: Sequence[geocoder.Match], qualifiers: str) -> list[Stretch]:
        choices = []
        for match in matches:
            same = [each for each in matches if (each.row.code, each.row.key) == (match.row.code, match.row.key)]
            choice = _choose(stretch, same)
            places = [match.commune] if match.row.code != self.territory.code else []
            if _are_namesakes(same):
                choice = replace(choice, locality=match.locality)
                places.insert(0, match.locality or match.commune)
            where = "".join(f" ({each})" for each in dict.fromkeys(places) if each not in qualifiers)
            choices.append(replace(choice, label=f"{choice.street}{qualifiers}{where}"))
        return list(dict.fromkeys(choices))[: reader.MAX_CANDIDATES]


def _find_added_street(remark: str) -> str:
    """Return `impasse Haydn` for `y compris impasse Haydn`, and nothing for `jusqu'à l'impasse Haydn`."""
    if not LIMIT_WORDS.isdisjoint(text.tokenize(remark)[:1]) or re.search(r" à (?!\d)", remark):
        return ""
    road = next((each for each in re.finditer(r"\w+", remark) if tokens.names_road(each[0])), None)
    return remark[road.start() :] if road else ""


def _list_name_ends(line: str) -> list[int]:
    return [each.start() for each in QUALIFIER.finditer(line) if _is_whole_name(line[: each.start()])]


def _is_whole_name(words: str) -> bool:
    found = text.tokenize(words)
    has_keyword = any(word not in tokens.STREET_TYPES and not word.isdecimal() for word in found)
    return (has_keyword or len(found) > 1) and found[-1] not in tokens.ARTICLES


def _drop_postal_code(segment: str) -> str:
    return re.sub(r"^\d{4,5} (?=\D+$)", "", segment.strip())


def _choose(stretch: Stretch, matches: Sequence[geocoder.Match]) -> Stretch:
    row = matches[0].row
    is_hamlet = not any(each.row.numbers for each in matches)
    return replace(
        stretch, street=row.name, street_key=row.key, communes=(row.code,), is_in_base=True, is_hamlet=is_hamlet
    )


def _are_namesakes(matches: Sequence[geocoder.Match]) -> bool:
    """A street that only crosses a former commune's border repeats no number."""
    houses = {(each.locality, house[:2]) for each in matches for house in house_numbers.unpack_houses(each.row.numbers)}
    return len({number for _locality, number in houses}) < len(houses)


def _narrow(stretch: Stretch, qualifiers: str) -> Stretch:
    """Unless every word is understood, the whole street counts: `sauf côté pair` must not become the even side."""
    words = [word for word in text.tokenize(qualifiers) if word not in FILLERS]
    sides = {SIDES[word].value for word in words if word in SIDES}
    limits = _parse_range(" ".join(word for word in words if word not in SIDES))
    if limits is None or len(sides) > 1:
        return stretch
    return replace(stretch, side="".join(sides), first=min(limits), last=max(limits))


def _parse_range(words: str) -> list[int] | None:
    if closed := CLOSED_RANGE.fullmatch(words):
        return [int(each) for each in closed.groups() if each]
    if opened := OPEN_RANGE.fullmatch(words):
        return [int(opened["first"] or 0), int(opened["last"] or MAX_NUMBER)]
    return None if words else [0, MAX_NUMBER]
