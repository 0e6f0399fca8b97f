"""The lists that a plan owns: action cards, messages and recovery steps. The other lists are the town's records."""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import Channel, Hazard
from boucle.before.plans.models.section import Section
from boucle.before.town.enums import Discipline
from boucle.before.town.models import Entry


class SectionEntry(Entry):
    section = models.ForeignKey(Section, models.CASCADE, related_name="%(class)ss")

    class Meta(Entry.Meta):
        abstract = True


class Card(SectionEntry):
    """An action card: what one role does, in order, on one page."""

    title = models.CharField(max_length=160)
    role = models.CharField(max_length=60)
    discipline = models.CharField(max_length=7, choices=Discipline.choices, blank=True)
    trigger = models.CharField(max_length=300, blank=True)  # when it starts
    steps = models.JSONField(default=list)  # ordered list of Markdown strings

    def __str__(self) -> str:
        return self.title


class Message(SectionEntry):
    """A public message written in advance, to be sent during a crisis."""

    title = models.CharField(max_length=160)
    channel = models.CharField(max_length=6, choices=Channel.choices)
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True)
    language = models.CharField(max_length=5, default="fr")
    text = models.TextField(max_length=2000)
    needs_review = models.BooleanField(default=False, db_default=False)  # its risk's instructions have changed since

    class Meta(SectionEntry.Meta):
        constraints = [
            models.CheckConstraint(
                condition=Q(channel__in=Channel.values) & ~Q(text=""),
                name="message_said_how",
                violation_error_message=_("A message must have a text and a distribution channel."),
            )
        ]

    def __str__(self) -> str:
        return self.title


class Return(SectionEntry):
    """A step of the return to normal after a crisis."""

    title = models.CharField(max_length=160)
    service = models.CharField(max_length=120, blank=True)
    delay = models.CharField(max_length=80, blank=True)  # "within 24 hours"
    detail = models.CharField(max_length=500, blank=True)

    def __str__(self) -> str:
        return self.title
