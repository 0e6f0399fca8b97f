"""The data protection officer's file, made from the inventory and the site's settings.

Its long texts have one Markdown template per language, in `templates/site/officer`.
"""

import re
from typing import Any

from django.conf import settings
from django.template.loader import render_to_string
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.views import second_factor
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents.blocks import Document, Markdown, Part, Prose
from boucle.foundation.documents.engine import escape_markdown
from boucle.foundation.personal_data import registry
from boucle.foundation.server.backups import age, retention
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import profiles
from boucle.site.views import legal

# Documents keep line breaks, and the templates have some only to stay readable.
WRAPPED_LINE = re.compile(r"(?<=[^\n|])\n *(?=[^\s|#-])(?!\d+\. )")


def build_document(place: Territory) -> Document:
    language = "en" if get_language_code() == "en" else "fr"
    context = _build_context(place)

    def write(name: str) -> str:
        return WRAPPED_LINE.sub(" ", render_to_string(f"site/officer/{name}.{language}.md", context))

    texts = {
        _("Record of processing activities"): render_to_string("site/officer/record.md", context),
        _("Impact assessment (draft)"): write("assessment"),
        _("Agreement between a group and its communes (model)"): write("agreement"),
        _("After a data breach"): write("breach"),
    }
    title = _("Data protection officer’s file")
    return Document(
        title,
        [Part(heading, blocks=[Prose(Markdown(text))], begins_page=True) for heading, text in texts.items()],
        layout="booklet",
        state=_("Drafts that no lawyer has read"),
        lede=f"{place.name}, {formatting.format_date(clock.today())}",
        header=title,
        address=settings.ORIGIN + reverse("site:processing_record", args=[place.slug]),
        language=language,
    )


def list_measures() -> list[str]:
    """Say what this site does today, and so also what it lacks."""
    return [
        _("Rights are given by territory and by role. Each reading of a register of people is logged."),
        _("Passwords and private links are stored as hashes, or signed."),
        _("A second factor is required.") if second_factor.is_required() else _("A second factor is optional."),
        _("The site is served over https.") if settings.SECURE else _("The site is not served over https."),
        _describe_backups(),
        _("Data is erased automatically when its retention period ends. A restore does not undo an erasure."),
    ]


def _describe_backups() -> str:
    if retention.get_backup_folder() is None:
        return _("The site makes no backup.")
    if age.get_public_key() and not retention.list_unencrypted():
        return _("A backup is made every night, encrypted with a key that the server does not hold.")
    return _("A backup is made every night. Backups are not all encrypted.")


def _build_context(place: Territory) -> dict[str, Any]:
    privacy: dict[str, Any] = legal.build_privacy_context()
    typed = profiles.get_legal_notice(place) | {"hosting": privacy["hosting"], "name": place.name}
    members = set(accounts_queries.list_territory_scopes(place.pk).values_list("user", flat=True))
    return {
        **{name: escape_markdown(" ".join(value.split())) for name, value in typed.items()},
        "activities": privacy["activities"],
        "sensitive": [each for each in registry.ACTIVITIES[::-1] if each.has_health_data],
        "providers": _list_providers(privacy["third_parties"]),
        "measures": list_measures(),
        "members": len(members),
        "protected": accounts_queries.select_with_second_factor().filter(pk__in=members).count(),
        "country": place.national,
        "missing": f"**[{_('to be completed')}]**",
        "origin": escape_markdown(settings.ORIGIN),
    }


def _list_providers(names: dict[str, str]) -> list[tuple[str, str]]:
    roles = {
        "mail": _("Email"),
        "sms": _("SMS"),
        "voice": _("Automatic calls"),
        "tiles": _("Maps (the visitor’s IP address)"),
        "photos": _("Aerial photos (staff’s IP address)"),
        "sign_in": _("Staff’s sign-in"),
    }
    return [(roles[key], escape_markdown(name)) for key, name in names.items() if name]
