"""Re-encode uploaded images as small WebP files without metadata."""

import hashlib
import io
from collections.abc import Sequence
from dataclasses import dataclass
from typing import IO
from weakref import WeakKeyDictionary

from PIL import GifImagePlugin, Image, ImageOps, JpegImagePlugin, PngImagePlugin, WebPImagePlugin

from boucle.foundation.core import isolation
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.errors import gettext_noop as _

MAX_SIDE_PIXELS = 1600
MAX_BYTES = 30 * 1024 * 1024
MAX_PIXELS = 65_000_000  # as decoded, which for a JPEG is at a half, a quarter or an eighth of its width
ENCODING_QUALITY = 78
# Naming the plugins imports them once. Otherwise, each photo's process would import all of Pillow's.
FORMATS = (
    JpegImagePlugin.JpegImageFile.format,
    PngImagePlugin.PngImageFile.format,
    WebPImagePlugin.WebPImageFile.format,
    GifImagePlugin.GifImageFile.format,
)
ERROR_MESSAGES = {
    "heavy": _("This image is larger than 30 MB: choose a smaller one."),
    "large": _("This image has too many pixels: choose a smaller one."),
    "unreadable": _("This file is not a supported image: choose a JPEG, PNG or WebP file."),
    "busy": isolation.ERROR_MESSAGES["busy"],
}


class ImageError(TranslatableError):
    def __init__(self, code: str) -> None:
        super().__init__(ERROR_MESSAGES[code])
        self.code = code


@dataclass(frozen=True)
class EncodedImage:
    """WebP bytes with their dimensions; `key` is their SHA-256."""

    image: bytes
    width: int
    height: int

    @property
    def key(self) -> str:
        return hashlib.sha256(self.image).hexdigest()


_prepared: WeakKeyDictionary[IO[bytes], EncodedImage | str] = WeakKeyDictionary()  # the image, or an error code


def prepare(uploads: Sequence[IO[bytes]], limit: int) -> None:
    """Do the work of `reencode` ahead of a transaction, which would keep other writers waiting for it.

    Every upload is tried, because its name and type prove nothing. Those past `limit` will be refused as images.
    """
    for index, upload in enumerate(uploads):
        try:
            _prepared[upload] = reencode(upload) if index < limit else "busy"
        except ImageError as error:
            _prepared[upload] = error.code
        upload.seek(0)


def reencode(data: bytes | IO[bytes], max_side: int = MAX_SIDE_PIXELS) -> EncodedImage:
    """Apply the EXIF rotation, downscale and encode the first frame as WebP. Raise ImageError if it is unusable."""
    file = io.BytesIO(data) if isinstance(data, bytes) else data
    prepared = _prepared.get(file)
    if isinstance(prepared, str):
        raise ImageError(prepared)
    if prepared and max_side == MAX_SIDE_PIXELS:
        return prepared
    if file.seek(0, io.SEEK_END) > MAX_BYTES:
        raise ImageError("heavy")
    try:
        return isolation.PHOTOS.run(_convert, file, max_side)
    except isolation.IsolationError as error:
        raise ImageError({"limit": "large", "failed": "unreadable", "busy": "busy"}[error.code]) from error


def _convert(file: IO[bytes], max_side: int) -> EncodedImage:
    Image.MAX_IMAGE_PIXELS = None  # Pillow's own limit would refuse a 200-megapixel JPEG
    try:
        upright = _flatten(ImageOps.exif_transpose(_load_reduced(file, max_side)))
    except ImageError:
        raise
    except (OSError, SyntaxError, ValueError) as error:
        raise ImageError("unreadable") from error
    buffer = io.BytesIO()
    upright.save(buffer, "WEBP", quality=ENCODING_QUALITY, method=4)
    return EncodedImage(buffer.getvalue(), upright.width, upright.height)


def _load_reduced(file: IO[bytes], max_side: int) -> Image.Image:
    image: Image.Image = Image.open(file, formats=FORMATS)
    scale = max_side / max(image.size)
    image.draft(None, (max(1, int(image.width * scale)), max(1, int(image.height * scale))))
    if image.width * image.height > MAX_PIXELS:
        raise ImageError("large")
    if image.has_transparency_data:
        mode = "RGBA"
    elif image.mode in ("1", "L"):
        mode = "L"
    else:
        mode = "RGB"
    if image.mode != mode:  # a palette would be resized without smoothing
        if scale < 1 / 3:  # converting all of a large image is slow; two pixels for one are enough to smooth it
            image.thumbnail((2 * max_side, 2 * max_side), Image.Resampling.NEAREST, reducing_gap=None)
        image = image.convert(mode)
    image.thumbnail((max_side, max_side))
    return image


def _flatten(image: Image.Image) -> Image.Image:
    """Convert to RGB on a white background, since a plain conversion turns transparent areas black."""
    if image.has_transparency_data:
        image = Image.alpha_composite(Image.new("RGBA", image.size, "white"), image.convert("RGBA"))
    return image.convert("RGB")


def convert_to_jpeg(image: bytes) -> bytes:
    """Convert a stored WebP image, for document formats whose readers may lack WebP."""
    buffer = io.BytesIO()
    Image.open(io.BytesIO(image), formats=("WEBP",)).convert("RGB").save(
        buffer, "JPEG", quality=ENCODING_QUALITY, optimize=True
    )
    return buffer.getvalue()


def load_image(image: bytes) -> EncodedImage:
    opened = Image.open(io.BytesIO(image), formats=("WEBP",))
    return EncodedImage(image, opened.width, opened.height)
