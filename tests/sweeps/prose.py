"""Measure a page's length without a browser."""

MAX_WORDS = 1500
MIN_BYTES = 8 * MAX_WORDS  # a lighter page cannot be too long
FOLDED = "ancestor::details[not(@open)] and not(ancestor::summary)"
UNSEEN = "ancestor::*[self::script or self::svg or self::select or self::textarea or self::template or @hidden]"
SHOWN = f"//main//text()[normalize-space()][not({FOLDED})][not({UNSEEN})][not(ancestor::*[@class='visually-hidden'])]"


def count_excess_words(exchange):
    """Return how many words the page shows before anything is unfolded, or 0 if that is few enough."""
    if len(exchange.response.content) < MIN_BYTES:
        return 0
    count = len(" ".join(exchange.page.xpath(SHOWN)).split())
    return count if count > MAX_WORDS else 0
