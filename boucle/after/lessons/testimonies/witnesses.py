"""Whose testimony a lesson comes from, and the letter that says what became of it."""

from django.db import transaction
from django.urls import reverse

from boucle.after.lessons.enums import ENDED, Stage
from boucle.after.lessons.models import Lesson, Testimony
from boucle.after.lessons.queries import finding
from boucle.foundation.core import tokens
from boucle.foundation.lifecycle.enums import LinkType, State
from boucle.foundation.lifecycle.models import Link
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template

SIGNER = tokens.TokenSigner("boucle.testimony.became")


def find_testimonies(lesson: Lesson) -> list[Testimony]:
    """The testimonies that it is learnt from and that nobody took back or rejected, the first first."""
    joined = Link.objects.filter(type=LinkType.LEARNT_FROM, source=lesson.pk).values("target")
    testimonies = finding.select_testimonies().filter(pk__in=joined).select_related("contribution__author")
    return list(testimonies.exclude(contribution__state__in=[State.WITHDRAWN, State.REJECTED]).order_by("pk"))


def sign_outcome_path(testimony: Testimony) -> str:
    """Of the page that says what became of it. The secret of the private link is kept nowhere: this one is signed, and
    changes nothing."""
    return reverse("lessons:became", args=[SIGNER.sign(testimony.contribution.uid.hex)])


def find_by_token(token: str) -> Testimony | None:
    """None for a token that is forged, or whose testimony was erased."""
    if not (uid := SIGNER.unsign(token)):
        return None
    return finding.select_testimonies().filter(contribution__uid=uid, contribution__erased_at__isnull=True).first()


@transaction.atomic
def write_to_witnesses(*, lesson: Lesson) -> int:
    """Writes to those who left an address; returns how many letters are there. Nothing before its end, nor while only
    the staff reads that it is closed; a refusal is told at once, without the words of the staff when nobody else reads
    them. The same end again, after a reopening, writes to nobody twice."""
    contribution = lesson.contribution
    if lesson.stage not in ENDED or not (contribution.is_public or lesson.stage == Stage.REFUSED):
        return 0
    last = lesson.moves.order_by("-number").first()
    known = {
        "end": Stage(lesson.stage).value,
        "lesson": contribution.title if contribution.is_public else "",
        "why": last.why if last else "",
        "lesson_path": reverse("lessons:lesson", args=[contribution.reference]) if contribution.is_public else "",
    }
    letters = [
        messages.tell_of(
            contribution=testimony.contribution,
            template=Template.TESTIMONY_BECAME,
            dedupe=f"became:{testimony.contribution.uid}:{contribution.uid}:{lesson.stage}",
            context=known,
            once={"private_path": sign_outcome_path(testimony)},
        )
        for testimony in find_testimonies(lesson)
    ]
    return sum(letter is not None for letter in letters)
