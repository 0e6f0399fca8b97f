"""User-facing messages for a failed download, by `FetchError.reason` or HTTP status."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

MESSAGES = {
    "address": gettext_lazy("This is no address of a web page. Copy it from your browser, with its https://."),
    "inner": gettext_lazy("This address leads into the network of this server, where nothing is read."),
    "name": gettext_lazy("No server has this name: check the address."),
    "silence": gettext_lazy("The server does not answer."),
    "slow": gettext_lazy("The server takes too long to answer."),
    "heavy": gettext_lazy("The answer is too heavy to be read."),
    "certificate": gettext_lazy("The server cannot prove who it is: its certificate is not valid."),
    "broken": gettext_lazy("The answer was cut short."),
    "redirections": gettext_lazy("The address leads from page to page without an end."),
    "401": gettext_lazy("The server answers only to people who sign in."),
    "403": gettext_lazy("The server lets no program read this address."),
    "404": gettext_lazy("Nothing is at this address."),
    "410": gettext_lazy("The server says that this is gone for good."),
    "422": gettext_lazy("The server answers only to people who sign in."),
    "429": gettext_lazy("The server asks to be left alone for a while."),
}


def format_error(code: str) -> str:
    return str(MESSAGES.get(code) or _("The server answered with error %(code)s.") % {"code": code})
