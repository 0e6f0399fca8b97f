"""Re-encode uploaded images as small WebP files without metadata."""

import hashlib
import io
import warnings
from dataclasses import dataclass

from PIL import Image, ImageOps, UnidentifiedImageError

MAX_SIDE_PIXELS = 1600
MAX_BYTES = 10 * 1024 * 1024
MAX_PIXELS = 50_000_000  # guards against decompression bombs
ENCODING_QUALITY = 78
FORMATS = ("JPEG", "PNG", "WEBP", "GIF")


class ImageError(ValueError):
    """The image was rejected. `code` is "heavy" (too many bytes), "large" (too many pixels) or "unreadable"."""

    def __init__(self, code: str) -> None:
        super().__init__(code)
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


def reencode(data: bytes, max_side: int = MAX_SIDE_PIXELS) -> EncodedImage:
    """Apply the EXIF rotation, downscale and encode the first frame as WebP. Raise ImageError if it is unusable."""
    if len(data) > MAX_BYTES:
        raise ImageError("heavy")
    try:
        with warnings.catch_warnings():
            warnings.simplefilter("ignore", Image.DecompressionBombWarning)  # size is checked below
            opened = Image.open(io.BytesIO(data), formats=FORMATS)
        if opened.width * opened.height > MAX_PIXELS:
            raise ImageError("large")
        upright = _flatten(ImageOps.exif_transpose(opened))
    except Image.DecompressionBombError as error:
        raise ImageError("large") from error
    except (UnidentifiedImageError, OSError, SyntaxError, ValueError) as error:
        if isinstance(error, ImageError):
            raise
        raise ImageError("unreadable") from error
    upright.thumbnail((max_side, max_side))
    buffer = io.BytesIO()
    upright.save(buffer, "WEBP", quality=ENCODING_QUALITY, method=4)
    return EncodedImage(buffer.getvalue(), upright.width, upright.height)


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
