"""Load an article's images under the names that its Markdown uses."""

from collections.abc import Iterable, Sequence
from dataclasses import dataclass
from typing import Any

from django.urls import reverse

from boucle.after.library import queries
from boucle.after.library.engine.booklet import Booklet, Figure
from boucle.after.library.models import Article, Picture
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


def index_images_by_name(named_images: Sequence[NamedImage]) -> dict[str, Image]:
    return {image.name: Image(image.address, image.image.width, image.image.height) for image in named_images}


def list_unreferenced_images(article: Article, named_images: Sequence[NamedImage]) -> list[NamedImage]:
    text = " ".join((article.contribution.text, article.redo, article.sources))
    return [image for image in named_images if f"({image.name})" not in text]


def build_image_panel(contribution: Contribution) -> Panel | None:
    pending_revision = lifecycle_queries.get_pending_revision(contribution)
    article = queries.get_article(contribution)
    keys: Any = article.pictures if article else []
    if pending_revision:
        keys = pending_revision.content.get("pictures", [])
    named_images = list_named_images(contribution, keys)
    return Panel("library/moderation_panel.html", {"pictures": named_images}) if named_images else None


def get_figures_by_article(articles: Iterable[Article]) -> dict[int, list[Figure]]:
    named_images = {article.pk: article for article in articles if article.pictures}
    rows = Picture.objects.filter(contribution__in=named_images).defer("image") if named_images else ()
    stored = {(image.contribution_id, image.key): image for image in rows}
    return {
        pk: [
            _build_figure(article, number, stored[pk, key])
            for number, key in enumerate(article.pictures, 1)
            if (pk, key) in stored
        ]
        for pk, article in named_images.items()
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


def load_image_bytes(named_images: Sequence[Figure]) -> dict[str, bytes]:
    pictures = (
        Picture.objects.filter(pk__in=[figure.image_id for figure in named_images])
        .order_by()
        .values_list("pk", "image")
    )
    stored = dict(pictures) if named_images else {}
    return {figure.file: bytes(stored[figure.image_id]) for figure in named_images}


def load_jpegs(booklet: Booklet) -> dict[str, bytes]:
    """Load a booklet's images from the database and return them as JPEG bytes by file name."""
    return {name: images.convert_to_jpeg(image) for name, image in load_image_bytes(booklet.figures).items()}
