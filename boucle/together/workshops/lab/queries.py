"""Find a panel's members, what it can be invited to, and what each activity changed."""

from collections import defaultdict
from collections.abc import Iterator
from typing import NamedTuple

from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.enums import NoteResolution
from boucle.before.plans.notes import queries as notes_queries
from boucle.foundation.core import text, tokens
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Contact, Contribution, Link
from boucle.foundation.tasks.enums import TaskStatus
from boucle.together.consultations.ideas import queries as ideas_queries
from boucle.together.workshops.models import Card, Lab, LabActivity, LabMember, LabSubject

SIGNER = tokens.TokenSigner("boucle.workshops.lab")

Identity = tuple[str, str]


class Change(NamedTuple):
    title: str
    status: str
    tone: str = ""
    url: str = ""


def build_private_path(member: LabMember) -> str:
    return reverse("workshops:lab_own", args=[SIGNER.sign(member.uid.hex)])


def find_member(secret: str) -> LabMember | None:
    uid = SIGNER.unsign(secret)
    return LabMember.objects.select_related("lab__territory", "contact").filter(uid=uid).first() if uid else None


def build_identity(name: str, email: str, phone: str = "") -> Identity:
    """A household may share an address or a number, so the name, in any word order, is part of the identity."""
    return " ".join(sorted(text.tokenize(name))) or name, email.lower() or "".join(filter(str.isdigit, phone))


def identify(contact: Contact) -> Identity:
    return build_identity(contact.name, contact.email, contact.phone)


def select_waiting(lab: Lab) -> QuerySet[LabMember]:
    return lab.members.filter(is_confirmed=False).select_related("contact")


def select_invited(source: Contribution) -> QuerySet[LabMember]:
    return LabMember.objects.filter(activities__contribution=source).select_related("contact", "lab__territory")


def select_subjects(lab: Lab) -> QuerySet[LabSubject]:
    return LabSubject.objects.filter(member__lab=lab)


def select_members(lab: Lab) -> QuerySet[LabMember]:
    return lab.members.filter(is_confirmed=True).select_related("contact").order_by("contact__name", "id")


def select_invitable(lab: Lab) -> QuerySet[Contribution]:
    return Contribution.objects.filter(
        Q(kind="consultation", consultation__closed_at=None) | Q(kind="workshop", workshop__ended_at=None),
        territory__outward__outside=lab.territory,
        state__in=[State.PROPOSED, State.PUBLISHED],
    ).order_by("-pk")


def select_activities(lab: Lab) -> QuerySet[LabActivity]:
    return lab.activities.select_related("contribution__consultation__decision", "contribution__workshop")


def match_public() -> Q:
    return Q(contribution__state__in=[State.PUBLISHED, State.ARCHIVED], contribution__published_at__isnull=False)


def group_lessons(source_ids: list[int]) -> defaultdict[int, list[Change]]:
    """Return the published lessons that were learnt from each of these workshops or consultations."""
    links = Link.objects.filter(
        type=LinkType.LEARNT_FROM, target__in=source_ids, source__kind="lesson", source__state=State.PUBLISHED
    )
    rows = links.values_list("target", "source__title", "source__reference", "source__lesson__is_positive")
    lessons: defaultdict[int, list[Change]] = defaultdict(list)
    for source_id, title, reference, is_positive in rows:
        status = (_("What worked"), "success") if is_positive else (_("What failed"), "warning")
        lessons[source_id].append(Change(title, *status, reverse("lessons:lesson", args=[reference])))
    return lessons


def list_changes(activity: LabActivity) -> Iterator[Change]:
    """Yield the projects and plan changes that came of an activity, without the words of anything private."""
    source = activity.contribution
    workshop = activity.workshop
    if activity.consultation:
        for project in ideas_queries.select_winners(activity.consultation):
            url = reverse("consultations:winner", args=[source.reference, project.number])
            yield Change(project.text, *ideas_queries.get_winner_status(project), url)
    elif workshop and workshop.has_public_report:
        for card in (
            Card.objects.filter(step__workshop=workshop, is_aside=False).exclude(task=None).select_related("task")
        ):
            if card.task:
                tone = "success" if card.task.status == TaskStatus.DONE else ""
                yield Change(card.text, card.task.get_status_display(), tone)
    statuses = {
        NoteResolution.TAKEN: (_("Included in the plan"), "success"),
        NoteResolution.DECLINED: (_("Not included in the plan"), ""),
    }
    for note in notes_queries.list_proposals(source):
        section = note.taken_into or note.section
        status = statuses.get(
            NoteResolution(note.resolution), (_("Reply given") if note.answer else _("Awaiting a decision"), "")
        )
        if section.is_public:
            yield Change(
                section.contribution.title, *status, reverse("plans:section", args=[section.contribution.reference])
            )
        else:
            yield Change(_("Non-public section"), *status)
