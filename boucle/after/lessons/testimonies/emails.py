"""Email a lesson's outcome to the authors of its testimonies, with a signed link to a page about that outcome."""

from django.db import transaction
from django.urls import reverse

from boucle.after.lessons import queries
from boucle.after.lessons.enums import FINAL_STAGES, Stage
from boucle.after.lessons.models import Lesson, Testimony
from boucle.foundation.core import tokens
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template

SIGNER = tokens.TokenSigner("boucle.testimony.became")


def list_source_testimonies(lesson: Lesson) -> list[Testimony]:
    source_ids = Link.objects.filter(type=LinkType.LEARNT_FROM, source=lesson.pk).values("target")
    testimonies = queries.select_testimonies().filter(pk__in=source_ids).select_related("contribution__author")
    return list(testimonies.exclude(contribution__state__in=[State.WITHDRAWN, State.REJECTED]).order_by("pk"))


def _build_signed_outcome_path(testimony: Testimony) -> str:
    """Return the signed path of the read-only page that lists the lessons drawn from a testimony.

    The private link that the author got on submission cannot be sent again, because its secret is not stored.
    """
    return reverse("lessons:testimony_outcome", args=[SIGNER.sign(testimony.contribution.uid.hex)])


def find_by_token(token: str) -> Testimony | None:
    if not (uid := SIGNER.unsign(token)):
        return None
    return queries.select_testimonies().filter(contribution__uid=uid, contribution__erased_at__isnull=True).first()


@transaction.atomic
def notify_witnesses(*, lesson: Lesson) -> int:
    """Email a verified or refused lesson's outcome to the authors of its testimonies. Return the number of emails.

    A verified lesson is announced only when it is public. A refusal is announced at once, without the lesson's title if
    the lesson is unpublished. Each outcome is sent only once, even if the lesson is reopened.
    """
    contribution = lesson.contribution
    if lesson.stage not in FINAL_STAGES or not (contribution.is_public or lesson.stage == Stage.REFUSED):
        return 0
    last = lesson.moves.order_by("-number").first()
    context = {
        "end": Stage(lesson.stage).value,
        "lesson": contribution.title if contribution.is_public else "",
        "why": last.why if last else "",
        "lesson_path": reverse("lessons:lesson", args=[contribution.reference]) if contribution.is_public else "",
    }
    emails = [
        messages_actions.notify_author(
            contribution=testimony.contribution,
            template=Template.TESTIMONY_BECAME,
            dedupe=f"became:{testimony.contribution.uid}:{contribution.uid}:{lesson.stage}",
            context=context,
            once={"private_path": _build_signed_outcome_path(testimony)},
        )
        for testimony in list_source_testimonies(lesson)
    ]
    return sum(email is not None for email in emails)
