"""Remove links from a text, for gateways that block every SMS that has one."""

import re

# With the colon that introduces it, and without the punctuation that follows it.
URL = re.compile(r"(?P<colon>\s*:)?\s*(?:https?|ftp)://\S*?(?P<end>[.,;!?)\"]*)(?=\s|$)", re.IGNORECASE)
DOMAIN_DOT = re.compile(r"(?<=[^\W_])\.(?=[^\W\d_]{2})")
IP_ADDRESS = re.compile(r"(?<![\d.])(?:(?:0|[1-9]\d{0,2})\.){3}\d{1,3}(?!\.?\d)")


def remove_links(text: str) -> str:
    """Delete URLs, and put a space after the dots of whatever looks like a domain.

    A bare domain is not deleted, because "Sortez.Fermez le gaz" looks like one and no instruction may be lost.
    """
    text = URL.sub(lambda found: found["end"] or ("." if found["colon"] else ""), text)
    text = IP_ADDRESS.sub(lambda found: found[0].replace(".", ". "), text)
    return DOMAIN_DOT.sub(". ", text).replace("://", ": ").strip()
