"""Messages to the members of a standing panel. Each names its member, because a household may share an address."""

from collections.abc import Collection
from typing import NamedTuple

from django.conf import settings
from django.contrib import messages
from django.http import HttpRequest
from django.utils.text import Truncator
from django.utils.translation import gettext as _

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.together.workshops.lab import queries
from boucle.together.workshops.models import LabMember

MAX_NAMES, MAX_SMS_BODY_LENGTH = 20, 300


class Reach(NamedTuple):
    people: int
    unreached: list[str]  # the names of those whom staff must phone or write to


def notify_members(members: Collection[LabMember], key: str, title: str, body: str, path: str = "") -> Reach:
    """Queue one email for each member, or else an SMS. Both link to their page; the email also to `path`."""
    unreached = []
    url = settings.ORIGIN.rstrip("/") + path if path else ""
    for member in members:
        name = member.contact.name
        private_path = queries.build_private_path(member)
        private = {"name": name, "body": f"{body}\n{url}".strip(), "private_path": private_path}
        notified = notify(
            to=[member.contact],
            key=f"lab:{key}:{member.pk}",
            territory=member.lab.territory,
            text=f"{title} - {name}\n{Truncator(body).chars(MAX_SMS_BODY_LENGTH)}",
            path=private_path,
            email=Email(template=Template.LAB_NEWS, context={"title": title}, once=private),
        )
        if notified.unreached:
            unreached.append(name)
    return Reach(len(members), unreached)


def format_title(source: Contribution) -> str:
    return source.title if source.nature in PUBLIC_NATURES else f"{_('EXERCISE.')} {source.title}"


def report_reach(request: HttpRequest, reach: Reach) -> str:
    """Flash the names of those who get no message, and return the success message."""
    if names := reach.unreached:
        listed = ", ".join(names[:MAX_NAMES]) + ("…" if names[MAX_NAMES:] else "")
        messages.warning(request, _("No email address, so contact them yourself: %(names)s") % {"names": listed})
    if not reach.people:
        return _("Your changes are saved.")
    return _("Saved. People concerned: %(count)d.") % {"count": reach.people}
