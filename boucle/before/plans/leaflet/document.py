"""Lay the leaflet out on a sheet that folds in three."""

from collections.abc import Iterator, Sequence
from dataclasses import replace

from django.conf import settings
from django.urls import reverse
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.before.plans.leaflet.content import LeafletContent, build_content
from boucle.before.plans.models import Leaflet
from boucle.foundation.core import clock, formatting
from boucle.foundation.documents.blocks import (
    Block,
    Bullet,
    Bullets,
    Document,
    Drawing,
    Paragraph,
    Part,
    Table,
)

MAX_BULLETS = 8

KIT = (
    gettext_lazy("Six litres of water per person"),
    gettext_lazy("Food that needs no cooking"),
    gettext_lazy("Medicines and a first aid kit"),
    gettext_lazy("A radio, a torch and batteries"),
    gettext_lazy("A phone charger"),
    gettext_lazy("Warm clothes and a blanket"),
    gettext_lazy("Copies of your papers, keys and cash"),
)

HOUSEHOLD_PLAN = (
    gettext_lazy("Where we take shelter"),
    gettext_lazy("Where we meet"),
    gettext_lazy("Relative to inform"),
    gettext_lazy("Neighbour to help"),
    gettext_lazy("Where to turn off gas, water and power"),
    gettext_lazy("Insurer and policy number"),
)


def build_document(saved: Leaflet) -> Document:
    town = saved.town
    leaflet = build_content(saved)
    numbers = Table("", ("", ""), leaflet.numbers, widths=(3, 2), numbers=(False, True), has_row_headers=False)
    inside = [*_list_map_parts(leaflet), Part("", blocks=leaflet.panels), *_list_record_parts(leaflet)]
    inside = [part for part in (*inside, *leaflet.texts, *_list_keepsake_parts()) if part.blocks]
    return Document(
        _("The risks, and what to do"),
        [
            Part(_("Useful numbers"), blocks=[numbers]),
            leaflet.signal,
            replace(inside[0], begins_page=True),
            *inside[1:],
        ],
        layout="leaflet",
        place=town.name,
        logo=town.logo,
        lede=_("In danger? Call 112."),
        header=leaflet.name,
        state=formatting.format_date(clock.today()),
        address=settings.ORIGIN + reverse("crisis:sign_up", args=[town.slug]),
        qr_label=_("Get the town’s alerts"),
    )


def _list_map_parts(leaflet: LeafletContent) -> Iterator[Part]:
    if (drawn := leaflet.map) is None:
        return
    image = Drawing(drawn.svg, _("Map of the zones and places listed in the legend"))
    blocks: list[Block] = [
        image,
        Paragraph(" · ".join(f"({mark})\u00a0{name}" for mark, name, _kind in drawn.legend), "note"),
    ]
    if leaflet.unmapped:
        blocks.append(Paragraph(leaflet.unmapped, "note"))
    yield Part(_("Places and hazard zones"), blocks=blocks, is_unbroken=True)


def _list_record_parts(leaflet: LeafletContent) -> Iterator[Part]:
    shelters = [Bullet(each.name, note=each.address) for each in leaflet.shelters]
    yield Part(_("Shelters, once their opening is announced"), blocks=_split_bullets(shelters))
    disasters = [Bullet(kind, note=dates) for kind, dates in leaflet.disasters]
    yield Part(_("Recognised natural disasters"), blocks=_split_bullets(disasters))


def _split_bullets(items: Sequence[Bullet]) -> list[Block]:
    """A panel of the leaflet ends only between two blocks."""
    return [Bullets(items[start : start + MAX_BULLETS]) for start in range(0, len(items), MAX_BULLETS)]


def _list_keepsake_parts() -> Iterator[Part]:
    """Yield what makes a household keep the leaflet: a kit to tick off and its own plan to fill in."""
    kit = Table("", ("",), [(str(each),) for each in KIT], is_ticked=True, widths=(1,), has_row_headers=False)
    yield Part(_("Your kit for three days"), blocks=[kit], is_optional=True)
    rows = [(str(each), "") for each in HOUSEHOLD_PLAN]
    household = Table("", ("", ""), rows, widths=(1, 1), has_row_headers=False, row_height_mm=14)
    yield Part(_("Your household’s plan"), blocks=[household], is_optional=True)
