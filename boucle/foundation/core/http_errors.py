"""User-facing messages for a failed download, by `FetchError.reason` or HTTP status."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

MESSAGES = {
    "address": gettext_lazy("This is not a web page URL. Copy it from your browser, including https://."),
    "inner": gettext_lazy("This URL points to this server’s internal network and is not allowed."),
    "name": gettext_lazy("Server not found: check the URL."),
    "silence": gettext_lazy("The server is not responding."),
    "slow": gettext_lazy("The server is taking too long to respond."),
    "heavy": gettext_lazy("The response is too large."),
    "certificate": gettext_lazy("The server’s certificate is not valid."),
    "broken": gettext_lazy("The response was interrupted."),
    "redirections": gettext_lazy("This URL causes too many redirects."),
    "401": gettext_lazy("The server requires authentication."),
    "403": gettext_lazy("The server refuses automated access to this URL."),
    "404": gettext_lazy("Nothing was found at this URL."),
    "410": gettext_lazy("This URL has been permanently removed."),
    "422": gettext_lazy("The server requires authentication."),
    "429": gettext_lazy("The server is asking for fewer requests."),
}


def format_error(code: str) -> str:
    return str(MESSAGES.get(code) or _("The server returned error %(code)s.") % {"code": code})
