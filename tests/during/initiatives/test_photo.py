"""Photos are re-encoded, resized and stripped of metadata; other files are rejected."""

import io
import zlib

import pytest
from PIL import Image

from boucle.foundation.core import images
from tests.factories import initiatives as initiatives_factories
from tests.factories import uploads


def get_error_code(data: bytes) -> str:
    with pytest.raises(images.ImageError) as refused:
        images.reencode(data)
    return refused.value.code


def test_a_large_photo_becomes_a_small_webp() -> None:
    stored = images.reencode(initiatives_factories.build_image(4000, 3000))
    drawn = Image.open(io.BytesIO(stored.image))
    assert (drawn.format, drawn.size) == ("WEBP", (1600, 1200))
    assert (stored.width, stored.height) == drawn.size
    assert images.load_image(stored.image) == stored


def test_a_small_photo_is_not_enlarged() -> None:
    assert images.reencode(initiatives_factories.build_image(300, 200, "PNG")).width == 300


def test_place_date_and_camera_are_taken_out() -> None:
    exif = Image.Exif()
    exif[0x010F] = "Telephone of somebody"
    exif.get_ifd(0x8825)[1] = "N"
    drawn = Image.open(io.BytesIO(images.reencode(initiatives_factories.build_image(exif=exif.tobytes())).image))
    assert not drawn.getexif()
    assert "exif" not in drawn.info
    assert b"Telephone" not in images.reencode(initiatives_factories.build_image(exif=exif.tobytes())).image


def test_a_photo_taken_sideways_stands_upright() -> None:
    exif = Image.Exif()
    exif[0x0112] = 6
    stored = images.reencode(initiatives_factories.build_image(400, 200, exif=exif.tobytes()))
    assert (stored.width, stored.height) == (200, 400)


@pytest.mark.parametrize(
    "data",
    [
        b"",
        b"\x00" * 100,
        b"<svg xmlns='http://www.w3.org/2000/svg'><script>alert(1)</script></svg>",
        b"GIF89a<script>alert(1)</script>",
        b"MZ\x90\x00 a program called photo.jpg",
        b"\xff\xd8\xff\xe0 cut short",
        b"%PDF-1.7",
    ],
)
def test_a_file_that_is_not_a_photo_is_rejected(data: bytes) -> None:
    assert get_error_code(data) == "unreadable"


def test_a_photo_cut_short_is_refused() -> None:
    assert get_error_code(initiatives_factories.build_image()[:2000]) == "unreadable"


def test_a_photo_of_more_than_thirty_megabytes_is_refused() -> None:
    assert get_error_code(b"\xff\xd8" + b"\x00" * images.MAX_BYTES) == "heavy"


def test_a_decompression_bomb_is_rejected() -> None:
    """A PNG of a few kilobytes that declares 60,000 × 60,000 pixels."""

    def chunk(kind: bytes, data: bytes) -> bytes:
        return len(data).to_bytes(4, "big") + kind + data + zlib.crc32(kind + data).to_bytes(4, "big")

    header = (60_000).to_bytes(4, "big") * 2 + b"\x08\x00\x00\x00\x00"
    bomb = b"\x89PNG\r\n\x1a\n" + chunk(b"IHDR", header) + chunk(b"IDAT", zlib.compress(b"\x00" * 1000))
    assert get_error_code(bomb + chunk(b"IEND", b"")) == "large"


def test_transparency_and_palettes_are_converted() -> None:
    drawn = io.BytesIO()
    Image.new("RGBA", (50, 50), (0, 0, 0, 0)).save(drawn, "PNG")
    assert images.reencode(drawn.getvalue()).width == 50


@pytest.mark.parametrize(("mode", "form"), [("RGB", "JPEG"), ("1", "PNG")])
def test_a_photo_of_fifty_megapixels_is_accepted(mode: str, form: str) -> None:
    stored = images.reencode(uploads.image(mode, (8192, 6144), form))
    assert (stored.width, stored.height) == (1600, 1200)
