"""The attachments that a section's staff text shows as images: `![Flood map](image-1.webp)`."""

import re
from contextlib import suppress
from functools import partial

from django.urls import reverse
from PIL import Image

from boucle.before.plans.models import Attachment
from boucle.foundation.core import images
from boucle.foundation.documents.blocks import Photo

REFERENCE = re.compile(r"!\[([^\]\n]*)\]\((image-\d+\.webp)\)")


def load_photos(plan_id: int, text: str) -> dict[str, Photo]:
    """Return the text's images by name. Anybody who manages the plan can attach any file under such a name."""
    descriptions = {name: description for description, name in REFERENCE.findall(text)}
    if not descriptions:
        return {}
    photos = {}
    for each in Attachment.objects.filter(plan=plan_id, name__in=descriptions).values(
        "pk", "name", "content", "plan__slug"
    ):
        with suppress(OSError, Image.DecompressionBombError):
            image = images.load_image(bytes(each["content"]))
            if max(image.width, image.height) <= images.MAX_SIDE_PIXELS:
                url = reverse("plans:attachment", args=[each["plan__slug"], each["pk"]])
                load = partial(images.convert_to_jpeg, image.image)
                photos[each["name"]] = Photo(descriptions[each["name"]], image.width, image.height, load, url)
    return photos
