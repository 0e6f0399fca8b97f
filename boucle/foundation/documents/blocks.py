"""The model of every printed document: parts that hold blocks. Its renderers are `pdf` and those of `office`."""

import base64
from collections.abc import Sequence
from dataclasses import dataclass


@dataclass(frozen=True)
class Markdown:
    source: str


class BaseBlock:
    """Base class of document blocks. Typst and the templates dispatch on `kind`, the lowercased class name."""

    @property
    def kind(self) -> str:
        return type(self).__name__.lower()


@dataclass(frozen=True)
class Prose(BaseBlock):
    text: Markdown
    is_staff: bool = False  # rendered in its own box


@dataclass(frozen=True)
class Table(BaseBlock):
    """A table whose first column holds row headers. `numbers` flags the right-aligned columns."""

    caption: str
    head: Sequence[str]
    rows: Sequence[Sequence[str]]
    numbers: Sequence[bool] = ()
    is_ticked: bool = False  # a checkbox before each row
    widths: Sequence[int] = ()  # relative; by default they follow the content

    @property
    def labelled_rows(self) -> list[list[tuple[str, str]]]:
        return [list(zip(self.head, row, strict=True)) for row in self.rows]


@dataclass(frozen=True)
class Card(BaseBlock):
    title: str
    role: str
    trigger: str
    steps: Sequence[Markdown]
    icon: str = ""  # a name at lucide.dev; with it, the steps are advice and have no tick box


@dataclass(frozen=True)
class Boxes(BaseBlock):
    """Rows of (title, text) boxes, each row leading to the next: a chart or, with one row, key facts."""

    rows: Sequence[Sequence[tuple[str, str]]]


@dataclass(frozen=True)
class Message(BaseBlock):
    title: str
    tags: str  # channel, hazard, language
    text: str


@dataclass(frozen=True)
class Person:
    rank: str
    function: str
    affiliation: str  # organisation, discipline
    name: str
    phones: Sequence[str]
    mail: str = ""
    deputies: Sequence["Person"] = ()


@dataclass(frozen=True)
class Directory(BaseBlock):
    """A phone directory block. `chain` lists the people to call first, in order."""

    chain: Sequence[Person]
    others: Sequence[Person]


@dataclass(frozen=True)
class Lines(BaseBlock):
    """Blank ruled lines, to write on by hand."""

    count: int


@dataclass(frozen=True)
class Drawing(BaseBlock):
    svg: str
    description: str
    is_framed: bool = True

    @property
    def data_url(self) -> str:
        return f"data:image/svg+xml;base64,{base64.b64encode(self.svg.encode()).decode()}"


Block = Prose | Table | Card | Message | Directory | Lines | Drawing | Boxes


@dataclass(frozen=True)
class Part:
    title: str
    number: str = ""
    depth: int = 1
    marks: str = ""  # hazard, phase, role
    facts: str = ""  # responsible service, review date, revision
    blocks: Sequence[Block] = ()
    is_draft: bool = False
    begins_page: bool = False
    ends_page: bool = False


@dataclass(frozen=True)
class Document:
    """`layout` is "pages", "plan" (with a cover and contents), "card" (one large card) or "leaflet" (three columns)."""

    title: str
    parts: Sequence[Part]
    layout: str = "pages"
    place: str = ""
    state: str = ""  # "Plan as of <date>"
    lede: str = ""
    header: str = ""  # on every page, with `audience`
    audience: str = ""
    address: str = ""  # of the online version; also printed as a QR code, unless `qr_address` differs
    qr_address: str = ""
    qr_label: str = ""
