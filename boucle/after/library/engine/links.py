"""Find, mark up and strip the URLs in a text, and redact its email addresses."""

import re
from dataclasses import dataclass

TLDS = "fr|org|com|net|eu|be|ch|ca|io|info|xyz|co|gouv|edu|int"
URL_PATTERN = re.compile(
    r"<(?P<marked>https?://[^\s<>]+)>"
    r"|(?P<bare>https?://[^\s<>]+)"
    rf"|(?<![\w@/.:-])(?P<short>(?:www\.)?(?:[a-z0-9-]+\.)+(?:{TLDS})\b(?:/[^\s<>]*)?)(?![\w@])",
    re.IGNORECASE,
)
TRAILING_PUNCTUATION = ".,;:!?»”\"'"
EMAIL_PATTERN = re.compile(r"[\w.+-]+@[\w-]+(?:\.[\w-]+)+")


@dataclass(frozen=True)
class Link:
    url: str  # with its scheme
    had_scheme: bool


def find_links(text: str) -> list[Link]:
    return [parse_link(match) for match in URL_PATTERN.finditer(text)]


def parse_link(match: re.Match[str]) -> Link:
    if match["marked"]:
        return Link(match["marked"], True)
    if match["bare"]:
        return Link(_strip_trailing_punctuation(match["bare"]), True)
    return Link(f"https://{_strip_trailing_punctuation(match['short'])}", False)


def _strip_trailing_punctuation(url: str) -> str:
    """Strip punctuation from the end of a URL, except a closing parenthesis that was opened inside it."""
    while url and (url[-1] in TRAILING_PUNCTUATION or (url[-1] == ")" and url.count("(") < url.count(")"))):
        url = url[:-1]
    return url


def linkify(text: str) -> str:
    def mark(match: re.Match[str]) -> str:
        url = parse_link(match).url
        rest = "" if match["marked"] else match[0][len(_strip_trailing_punctuation(match[0])) :]
        return f"<{url}>{rest}"

    return URL_PATTERN.sub(mark, text)


def strip_links(text: str) -> str:
    return URL_PATTERN.sub("", text)


def redact_emails(text: str, replacement: str) -> str:
    return EMAIL_PATTERN.sub(replacement, text)
