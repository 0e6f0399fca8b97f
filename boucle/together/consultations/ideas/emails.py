"""News for the authors of ideas. One action sends one email to an address, however many ideas came from it."""

from collections import defaultdict
from collections.abc import Iterable
from uuid import uuid4

from django.db.models import Q, QuerySet
from django.utils.translation import gettext as _

from boucle.foundation.core.languages import use_language
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.together.consultations.ideas import queries
from boucle.together.consultations.models import Idea


def send_status(ideas: QuerySet[Idea], news: str = "") -> None:
    """Tell the authors of these ideas and of their duplicates where they stand. Unpublished ideas are skipped."""
    concerned = queries.select_published().filter(Q(pk__in=ideas) | Q(merged_into__in=ideas))
    for contact, (first, *others) in _group_by_author(concerned).items():
        with use_language(first.contribution.language):
            lines = [f"{each} · {_get_label(each)}" for each in others]
            _send(contact, first, _get_label(first), "\n".join([*lines, news]))


def send_merge(concerned: Iterable[Idea], duplicate: Idea, kept: Idea) -> None:
    for contact, (first, *_others) in _group_by_author(concerned).items():
        with use_language(first.contribution.language):
            news = _("“%(duplicate)s” joins “%(kept)s”. We will tell you what becomes of it.")
            _send(contact, first, _("Merged with a similar idea"), news % {"duplicate": duplicate, "kept": kept})


def _group_by_author(ideas: Iterable[Idea]) -> dict[Contact, list[Idea]]:
    by_id: dict[int | None, Idea] = {idea.pk: idea for idea in ideas}
    first_contacts: dict[str, Contact] = {}
    groups: dict[Contact, list[Idea]] = defaultdict(list)
    for contact in Contact.objects.authors().with_email().filter(contribution__idea__in=by_id.values()).order_by("pk"):
        recipient = first_contacts.setdefault(contact.email.lower(), contact)
        groups[recipient].append(by_id[contact.contribution_id])
    return groups


def _get_label(idea: Idea) -> str:
    return queries.get_status(idea.kept_idea or idea).label


def _send(contact: Contact, idea: Idea, status: str, news: str) -> None:
    context = {**messages_actions.build_contribution_context(idea.contribution), "status": status, "news": news}
    messages_actions.notify(
        to=[contact],
        key=f"idea:{idea.pk}:{uuid4().hex}",
        territory=idea.contribution.territory,
        email=messages_actions.Email(template=Template.IDEA_NEWS, context=context),
    )
