"""Count the items of Word's lists, which store no number (ECMA-376, part 1, §17.9)."""

from xml.etree.ElementTree import Element

from boucle.foundation.files.engine.documents.word_xml import get_attribute, get_value


class Numbering:
    def __init__(self, root: Element) -> None:
        self.definitions = {get_attribute(each, "abstractNumId"): each for each in root.iterfind("{*}abstractNum")}
        self.lists = {get_attribute(each, "numId"): each for each in root.iterfind("{*}num")}
        self.counts: dict[str, dict[int, int]] = {}  # by definition, since its lists continue each other
        self.started: set[tuple[str, int]] = set()

    def advance(self, list_id: str, depth: int) -> int | None:
        """Return the number of the list's next item, or None for a bullet."""
        own = self.lists.get(list_id, Element("num"))
        key = get_value(own, "abstractNumId") or ""
        level = _find_level(self.definitions.get(key, own), "lvl", depth)
        counts = self.counts[key] = {at: count for at, count in self.counts.get(key, {}).items() if at <= depth}
        if get_value(level, "numFmt") in (None, "bullet", "none"):
            return None
        restart = get_value(_find_level(own, "lvlOverride", depth), "startOverride")
        if depth not in counts or (restart and (list_id, depth) not in self.started):
            counts[depth] = int(restart or get_value(level, "start") or 1)
        else:
            counts[depth] += 1
        self.started.add((list_id, depth))
        return counts[depth]


def _find_level(parent: Element, name: str, depth: int) -> Element:
    levels = (each for each in parent.iterfind(f"{{*}}{name}") if int(get_attribute(each, "ilvl") or 0) == depth)
    return next(levels, Element(name))
