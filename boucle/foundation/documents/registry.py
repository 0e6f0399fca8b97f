"""The logos of the site and of its territories, which a higher package loads."""

import io
from collections.abc import Callable

from PIL import Image

logo_getters: list[Callable[[str], bytes]] = []


def load_logo_png(key: str) -> bytes:
    """Return a territory's logo, or else the site's, or nothing."""
    stored = b"".join(get(key) for get in logo_getters)
    buffer = io.BytesIO()
    if stored:
        Image.open(io.BytesIO(stored)).save(buffer, "PNG")
    return buffer.getvalue()
