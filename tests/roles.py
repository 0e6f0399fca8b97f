"""Read a page as a screen reader does, by role and label, so that a change of style breaks no test."""

from lxml import html

ROLES = {
    "link": ".//a[@href]",
    "navigation": ".//nav",
    "button": ".//button | .//input[@type='submit']",
    "heading": ".//h1 | .//h2 | .//h3 | .//h4",
    "listitem": ".//li",
    "row": ".//tbody/tr",
    "alert": ".//*[@role='alert']",
    "status": ".//*[@role='status']",
    "region": ".//*[self::section or self::article or self::aside or self::nav or self::form or self::ul or self::ol"
    " or self::table or self::figure][@aria-label or @aria-labelledby]",
}


class Element:
    def __init__(self, node):
        self.node = node

    def __getitem__(self, attribute):
        return self.node.get(attribute)

    def __repr__(self):
        return f"<{self.node.tag} {self.name[:80]!r}>"

    @property
    def text(self):
        return " ".join(self.node.text_content().split())

    @property
    def name(self):
        if label := self.node.get("aria-labelledby"):
            return Element(self.node.getroottree().getroot().get_element_by_id(label)).text
        return " ".join(self.node.get("aria-label", "").split()) or self.text

    def all(self, role, name=""):
        """Return the elements of this role whose name contains `name`."""
        found = map(Element, self.node.xpath(ROLES[role]))
        return [each for each in found if " ".join(name.split()) in each.name]

    def get(self, role, name=""):
        found = self.all(role, name)
        assert len(found) == 1, f"{len(found)} of {role} {name!r} among {self.all(role)}"
        return found[0]

    def names(self, role):
        return [each.name for each in self.all(role)]


def read_page(page):
    """Take a response or its HTML."""
    return Element(html.document_fromstring(getattr(page, "text", page)))


def read_main(page):
    return Element(read_page(page).node.find(".//main"))
