"""The site's logo, which a higher package stores."""

import io
from collections.abc import Callable

from PIL import Image

logo_getters: list[Callable[[], bytes]] = []


def load_logo_png() -> bytes:
    """Return the logo, or nothing if the site has none."""
    stored, buffer = b"".join(get() for get in logo_getters), io.BytesIO()
    if stored:
        Image.open(io.BytesIO(stored)).save(buffer, "PNG")
    return buffer.getvalue()
