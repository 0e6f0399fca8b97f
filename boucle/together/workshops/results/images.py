"""The images of a workshop's report: photos, and the chart of cards placed on two axes."""

import io
import textwrap
from dataclasses import dataclass
from functools import partial
from html import escape

from django.urls import reverse
from django.utils.translation import gettext as _
from PIL import Image

from boucle.foundation.core.text import NOT_XML
from boucle.foundation.documents import blocks
from boucle.together.workshops.models import Photo
from boucle.together.workshops.results.result import StepResult

# The centre of each axis label, and its characters per line.
LABELS = {"top": (50, -107, 90), "bottom": (50, 7, 90), "left": (-27, -50, 20), "right": (127, -50, 20)}


@dataclass(frozen=True, kw_only=True)
class Plane(blocks.Drawing):
    result: StepResult  # the web page draws its own chart, which fits a phone


def build_photo(result: StepResult, photo: Photo) -> blocks.Photo:
    url = reverse("workshops:photo", args=[result.board.workshop.contribution.reference, photo.key])
    return blocks.Photo(photo.description, photo.width, photo.height, partial(_convert_photo, photo), url)


def build_plane(result: StepResult) -> Plane:
    tallies = result.count.tallies
    shapes = ['<path d="M0 -50h100M50 0v-100M0 0h100v-100h-100z" fill="none" stroke="#bbb" stroke-width=".3"/>']
    shapes += [f'<circle cx="{x}" cy="{-y}" r="1" fill="#aaa"/>' for tally in tallies for x, y in tally.places]
    for tally in tallies:
        if tally.median:
            x, y = tally.median
            shapes.append(f'<circle cx="{x}" cy="{-y}" r="3.5" fill="#0b5f58"/>')
            shapes.append(f'<text x="{x}" y="{1.4 - y}" fill="#fff">{tally.number}</text>')
    for side, (x, y, length) in LABELS.items():
        lines = textwrap.wrap(result.step.settings[side], length)
        top = y + 4 - 2.5 * len(lines)
        shapes += [f'<text x="{x}" y="{top + 5 * at}">{escape(line)}</text>' for at, line in enumerate(lines)]
    svg = (
        '<svg xmlns="http://www.w3.org/2000/svg" viewBox="-52 -114 204 128" font-family="Public Sans" font-size="4"'
        f' text-anchor="middle">{NOT_XML.sub("", "".join(shapes))}</svg>'
    )
    return Plane(svg, _("Positions on the two axes; the figures follow"), is_framed=False, result=result)


def _convert_photo(photo: Photo) -> bytes:
    buffer = io.BytesIO()
    with Image.open(io.BytesIO(bytes(photo.image))) as image:
        image.convert("RGB").save(buffer, "JPEG", quality=85)
    return buffer.getvalue()
