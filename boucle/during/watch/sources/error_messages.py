"""User-facing messages for source fetch errors."""

from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

SERVER_ERROR = 500
ERROR_MESSAGES = {
    "address": gettext_lazy("This is no address of a web page. Copy it from your browser, with its https://."),
    "hashtag": gettext_lazy(
        "Say on which server: paste the address of this hashtag, such as https://piaille.fr/tags/bron."
    ),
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
    "no source": gettext_lazy(
        "This page names no feed. Look on it for a link called RSS, Atom or feed, and paste that."
    ),
    "no feed": gettext_lazy("What is at this address is no longer a feed."),
    "no alerts": gettext_lazy("What is at this address no longer holds alerts."),
    "partial": gettext_lazy("Some of the alerts that it lists could not be read yet."),
    "no posts": gettext_lazy("This server has no such account or hashtag, or shows it only to people who sign in."),
    "no data": gettext_lazy("The service did not send the expected data."),
    "outdated": gettext_lazy("The service only sends data that is out of date."),
    "no position": gettext_lazy("The position of this territory is not known: load its border."),
    "no credentials": gettext_lazy(
        "The site’s administrator must first enter the access to Ecowatt in the site’s set-up,"
        " from a free account at data.rte-france.com."
    ),
    "credentials": gettext_lazy(
        "RTE refuses this site’s credentials. Check them, and that their application subscribes to Ecowatt."
    ),
    "unexpected": gettext_lazy("Something unexpected is in what it sends. It is tried again later."),
}


def format_error(code: str) -> str:
    if code.isdecimal() and int(code) >= SERVER_ERROR:
        return _("The server has a problem of its own (%(code)s).") % {"code": code}
    return str(ERROR_MESSAGES.get(code, ERROR_MESSAGES["unexpected"])) if code else ""
