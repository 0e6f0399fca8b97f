"""Actors, their ties and meetings, and a territory's map of them."""

from typing import Any

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.db.models.functions import Greatest, Least
from django.utils.translation import gettext_lazy as _

from boucle.foundation.actors.enums import RelationType, RequestStatus, Role, Side
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory


class Actor(models.Model):
    """A directory entry. Its name and description are the contribution's; email and phone are in `Contact`."""

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="actor")
    is_person = models.BooleanField(default=False)
    role = models.CharField(max_length=12, choices=Role.choices)
    knows = models.CharField(max_length=600, blank=True)
    seeks = models.CharField(max_length=600, blank=True)
    offers = models.CharField(max_length=600, blank=True)
    link = models.URLField(max_length=300, blank=True)  # their public web page
    agreed_at = models.DateTimeField(null=True, blank=True)  # consent to be listed; null: never given, or withdrawn
    is_shared = models.BooleanField(default=False)  # separate consent to open data

    class Meta:
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(role__in=Role.values),
                name="actor_role_known",
                violation_error_message=_("An actor has one of the roles of the list."),
            ),
            models.CheckConstraint(
                condition=Q(is_shared=False) | Q(is_person=False) | Q(agreed_at__isnull=False),
                name="actor_shared_by_agreement",
                violation_error_message=_("A person is only included in open data with their consent."),
            ),
        ]

    def __str__(self) -> str:
        return self.contribution.title


class Subject(models.Model):
    actor = models.ForeignKey(Actor, models.CASCADE, related_name="subjects")
    theme = models.ForeignKey(Theme, models.PROTECT, related_name="+")
    side = models.CharField(max_length=6, choices=Side.choices)

    class Meta:
        ordering = ["actor", "side", "theme"]
        constraints = [
            models.UniqueConstraint(fields=["actor", "side", "theme"], name="subject_once"),
            models.CheckConstraint(
                condition=Q(side__in=Side.values),
                name="subject_side_known",
                violation_error_message=_("A theme is a skill, a need or an offer."),
            ),
        ]
        indexes = [models.Index(fields=["theme", "side", "actor"], name="subject_theme")]


class Keyword(models.Model):
    """An index of what actors know, seek and offer in their own words. See `engine.vocabulary`."""

    actor = models.ForeignKey(Actor, models.CASCADE, related_name="keywords", db_index=False)
    side = models.CharField(max_length=6, choices=Side.choices)
    key = models.BigIntegerField()

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["actor", "side", "key"], name="keyword_once")]
        indexes = [models.Index(fields=["key", "side", "actor"], name="keyword_key")]


class Stakeholder(models.Model):
    """An actor listed by a coordinator. It is not a contribution, so no list, index or export can publish it."""

    territory = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    name = models.CharField(max_length=120)
    role = models.CharField(max_length=12, choices=Role.choices)
    is_person = models.BooleanField(default=False)
    phone = models.CharField(max_length=100, blank=True, default="")
    # What the actor does in each `Phase`.
    before = models.CharField(max_length=300, blank=True)
    during = models.CharField(max_length=300, blank=True)
    after = models.CharField(max_length=300, blank=True)
    profile = models.ForeignKey(Actor, models.SET_NULL, null=True, blank=True, related_name="+")
    # Set if the profile was created from the map: how consent was given, and who recorded it.
    consent_note = models.CharField(max_length=200, blank=True)
    consent_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    updated_on = models.DateField()

    class Meta:
        ordering = ["name", "id"]

    def __str__(self) -> str:
        return self.name

    @property
    def is_listed(self) -> bool:
        return self.profile is not None and self.profile.contribution.is_public

    @property
    def has_recorded_consent(self) -> bool:
        return self.profile_id is not None and bool(self.consent_note)


class Relation(models.Model):
    source = models.ForeignKey(Stakeholder, models.CASCADE, related_name="+")
    target = models.ForeignKey(Stakeholder, models.CASCADE, related_name="+")
    type = models.CharField(max_length=10, choices=RelationType.choices)

    class Meta:
        ordering = ["id"]
        constraints = [
            models.UniqueConstraint(fields=["source", "target", "type"], name="relation_once"),
            models.CheckConstraint(
                condition=~Q(source=F("target")),
                name="relation_between_two",
                violation_error_message=_("Select two different actors of this map."),
            ),
        ]

    def __str__(self) -> str:
        return f"{self.source} {self.get_type_display()} {self.target}"


def _build_request_constraints(name: str) -> list[Any]:
    return [
        models.CheckConstraint(
            condition=~Q(asker=F("asked")),
            name=f"{name}_between_two",
            violation_error_message=_("You cannot send a request to yourself."),
        ),
        models.CheckConstraint(
            condition=Q(answer__in=RequestStatus.values),
            name=f"{name}_answer_known",
            violation_error_message=_("A request is pending or has one of the known answers."),
        ),
        models.CheckConstraint(
            condition=Q(answer=RequestStatus.ASKED, answered_at__isnull=True)
            | (~Q(answer=RequestStatus.ASKED) & Q(answered_at__isnull=False)),
            name=f"{name}_answer_dated",
            violation_error_message=_("An answer has a date; a pending request does not."),
        ),
    ]


class Tie(models.Model):
    """A working relationship between two actors, published once both have confirmed it."""

    asker = models.ForeignKey(Actor, models.CASCADE, related_name="ties_asked")
    asked = models.ForeignKey(Actor, models.CASCADE, related_name="ties_received")
    theme = models.ForeignKey(Theme, models.PROTECT, null=True, blank=True, related_name="+")  # null: in general
    answer = models.CharField(max_length=8, choices=RequestStatus.choices, default=RequestStatus.ASKED)
    asked_at = models.DateTimeField()
    expires_on = models.DateField()
    answered_at = models.DateTimeField(null=True, blank=True)
    secret_hash = models.CharField(max_length=64, unique=True)  # of the recipient's response link

    class Meta:
        ordering = ["-asked_at", "-id"]
        constraints = [
            *_build_request_constraints("tie"),
            models.UniqueConstraint(
                Least("asker", "asked"),
                Greatest("asker", "asked"),
                condition=Q(answer__in=[RequestStatus.ASKED, RequestStatus.ACCEPTED]),
                name="tie_one_at_a_time",
                violation_error_message=_("These two are already connected, or one of them has received the request."),
            ),
        ]
        indexes = [models.Index(fields=["expires_on"], condition=Q(answer=RequestStatus.ASKED), name="tie_expires")]


class Meeting(models.Model):
    """An introduction request. Its message is erased when it is answered or expires."""

    asker = models.ForeignKey(Actor, models.CASCADE, related_name="meetings_asked")
    asked = models.ForeignKey(Actor, models.CASCADE, related_name="meetings_received")
    words = models.CharField(max_length=1000, blank=True)  # the asker's message
    # The lead or fieldwork that the asker takes up.
    about = models.ForeignKey("lifecycle.Contribution", models.SET_NULL, null=True, blank=True, related_name="+")
    answer = models.CharField(max_length=8, choices=RequestStatus.choices, default=RequestStatus.ASKED)
    asked_at = models.DateTimeField()
    expires_on = models.DateField()
    answered_at = models.DateTimeField(null=True, blank=True)
    secret_hash = models.CharField(max_length=64, unique=True)
    form_key = models.UUIDField(unique=True)  # idempotency key

    class Meta:
        ordering = ["-asked_at", "-id"]
        constraints = [
            *_build_request_constraints("meeting"),
            models.CheckConstraint(
                condition=Q(answer=RequestStatus.ASKED) | Q(words=""),
                name="meeting_words_forgotten",
                violation_error_message=_("A message is deleted with its answer."),
            ),
            models.UniqueConstraint(
                Least("asker", "asked"),
                Greatest("asker", "asked"),
                condition=Q(answer=RequestStatus.ASKED),
                name="meeting_one_at_a_time",
                violation_error_message=_("One of these two has asked already."),
            ),
        ]
        indexes = [models.Index(fields=["expires_on"], condition=Q(answer=RequestStatus.ASKED), name="meeting_expires")]
