"""User-facing messages for source fetch errors."""

from django.utils.translation import gettext_lazy

from boucle.foundation.core import http_errors

ERROR_MESSAGES = {
    "hashtag": gettext_lazy("Specify the server: paste this hashtag’s URL, such as https://piaille.fr/tags/bron."),
    "no source": gettext_lazy(
        "This page names no feed. Look on it for a link called RSS, Atom or feed, and paste that."
    ),
    "no feed": gettext_lazy("This URL is no longer a feed."),
    "no alerts": gettext_lazy("This URL no longer contains alerts."),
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
    "token": gettext_lazy("This network refuses the site’s token. Ask the administrator to check it."),
    "key": gettext_lazy("Météo-France refuses this key. It may have expired: enter a new one under Official sources."),
    "no station": gettext_lazy("This network has no station in service with this code."),
    "unexpected": gettext_lazy("The source sent unexpected data. It will be tried again later."),
}


def format_error(code: str) -> str:
    if code.isdecimal() or code in http_errors.MESSAGES:
        return http_errors.format_error(code)
    return str(ERROR_MESSAGES.get(code, ERROR_MESSAGES["unexpected"])) if code else ""
