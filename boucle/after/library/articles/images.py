"""Load an article's images under the names that its Markdown uses."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from boucle.after.library.engine.booklet import Booklet, Figure
from boucle.after.library.models import Article, Picture
from boucle.after.library.queries import fields
from boucle.foundation.core import images
from boucle.foundation.documents.engine import Image
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel


@dataclass(frozen=True)
class NamedImage:
    name: str  # as in the Markdown: `image:1`
    image: Picture

    address: str


def list_named_images(contribution: Contribution, keys: Sequence[str]) -> list[NamedImage]:
    stored = {image.key: image for image in contribution.pictures.defer("image")} if keys else {}
    return [
        NamedImage(f"image:{number}", stored[key], _get_image_url(contribution, key))
        for number, key in enumerate(keys, 1)
        if key in stored
    ]


def _get_image_url(contribution: Contribution, key: str) -> str:
    return reverse("library:picture", args=[contribution.reference, key])


def index_images_by_name(shown: Sequence[NamedImage]) -> dict[str, Image]:
    return {image.name: Image(image.address, image.image.width, image.image.height) for image in shown}


def list_unreferenced_images(article: Article, shown: Sequence[NamedImage]) -> list[NamedImage]:
    text = " ".join((article.contribution.text, article.redo, article.sources))
    return [image for image in shown if f"({image.name})" not in text]


def build_image_panel(contribution: Contribution) -> Panel | None:
    waiting = lifecycle_queries.get_pending_revision(contribution)
    article = fields.get_article(contribution)
    keys: Any = waiting.content.get("pictures", []) if waiting else article.pictures if article else []
    shown = list_named_images(contribution, keys)
    return Panel("library/moderation_panel.html", {"pictures": shown}) if shown else None


def get_figures_by_article(articles: Iterable[Article]) -> dict[int, list[Figure]]:
    shown = {article.pk: article for article in articles if article.pictures}
    rows = Picture.objects.filter(contribution__in=shown).defer("image") if shown else ()
    stored = {(image.contribution_id, image.key): image for image in rows}
    return {
        pk: [
            _build_figure(article, number, stored[pk, key])
            for number, key in enumerate(article.pictures, 1)
            if (pk, key) in stored
        ]
        for pk, article in shown.items()
    }


def _build_figure(article: Article, number: int, image: Picture) -> Figure:
    contribution = article.contribution
    return Figure(
        image_id=image.pk,
        name=f"image:{contribution.reference}-{number}",
        description=image.description,
        address=_get_image_url(contribution, image.key),
        width=image.width,
        height=image.height,
    )


def load_image_bytes(shown: Sequence[Figure]) -> dict[str, bytes]:
    pictures = (
        Picture.objects.filter(pk__in=[figure.image_id for figure in shown]).order_by().values_list("pk", "image")
    )
    stored = dict(pictures) if shown else {}
    return {figure.file: bytes(stored[figure.image_id]) for figure in shown}


def load_jpegs(booklet: Booklet) -> dict[str, bytes]:
    """Load a publication's images from the database and return them as JPEG bytes by file name."""
    return {name: images.convert_to_jpeg(image) for name, image in load_image_bytes(booklet.figures).items()}
