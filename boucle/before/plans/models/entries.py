"""Entries, the rows of a section's structured list. Personal names and private numbers are only in `Contact`.

`is_open` marks an entry as public. Check constraints keep legally confidential entries private. Public pages, exports
and indexes may only read `PUBLIC_MODELS`.
"""

from django.db import models
from django.db.models import Q
from django.utils.translation import gettext_lazy as _

from boucle.before.plans.enums import NEVER_OPEN_STAKES, Channel, Discipline, Hazard, MeansType, Ownership, StakeType
from boucle.before.plans.models.section import Section
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory


class Entry(models.Model):
    section = models.ForeignKey(Section, models.CASCADE, related_name="%(class)ss")
    position = models.PositiveSmallIntegerField(default=1)
    is_open = models.BooleanField(default=True)
    source = models.CharField(max_length=200, blank=True)  # where the figures come from
    checked_on = models.DateField(null=True, blank=True)  # last verification
    version = models.PositiveIntegerField(default=1)  # optimistic locking: incremented on each write
    form_key = models.UUIDField(null=True, blank=True, unique=True, editable=False)  # idempotency key

    class Meta:
        abstract = True
        ordering = ["position", "id"]


def _build_point_constraint(name: str) -> models.CheckConstraint:
    """Build a check constraint that requires either two valid coordinates or none.

    NULLs are tested explicitly, since a CHECK that yields NULL passes.
    """
    both = Q(lat__isnull=False, lon__isnull=False, lat__range=(-90, 90), lon__range=(-180, 180))
    return models.CheckConstraint(
        condition=Q(lat__isnull=True, lon__isnull=True) | both,
        name=name,
        violation_error_message=_("A point needs a latitude and a longitude, in degrees."),
    )


class Risk(Entry):
    hazard = models.CharField(max_length=10, choices=Hazard.choices, default=Hazard.OTHER)
    code = models.CharField(max_length=20, blank=True)  # in the national register: GASPAR in France
    label = models.CharField(max_length=160)
    territory = models.ForeignKey(Territory, models.PROTECT, null=True, blank=True, related_name="+")
    consequence = models.CharField(max_length=500, blank=True)

    class Meta(Entry.Meta):
        constraints = [
            models.UniqueConstraint(
                fields=["section", "territory", "code"],
                condition=~Q(code=""),
                name="risk_once",
                violation_error_message=_("This risk is already recorded for this commune."),
            ),
            models.CheckConstraint(
                condition=Q(hazard__in=Hazard.values),
                name="risk_hazard_known",
                violation_error_message=_("Select a hazard from the list."),
            ),
        ]

    def __str__(self) -> str:
        return self.label


class Stake(Entry):
    """A site or population at risk, such as a school, a care home or a pumping station."""

    variety = models.CharField(max_length=10, choices=StakeType.choices)  # type of site
    name = models.CharField(max_length=160)
    address = models.CharField(max_length=200, blank=True)
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    people = models.PositiveIntegerField(null=True, blank=True)
    need = models.CharField(max_length=500, blank=True)  # what it needs first: power, water, transport
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta(Entry.Meta):
        constraints = [
            models.CheckConstraint(
                condition=~Q(variety__in=NEVER_OPEN_STAKES) | Q(is_open=False),
                name="stake_closed_by_law",
                violation_error_message=_("Priority sites and vulnerable people are never shown to the public."),
            ),
            models.CheckConstraint(
                condition=Q(variety__in=StakeType.values),
                name="stake_variety_known",
                violation_error_message=_("Select an asset type from the list."),
            ),
            _build_point_constraint("stake_point_whole"),
        ]

    def __str__(self) -> str:
        return self.name


class Person(Entry):
    """A directory entry: a job title and who holds it. Never public."""

    is_open = models.BooleanField(default=False)
    function = models.CharField(max_length=120)
    organisation = models.CharField(max_length=120, blank=True)
    discipline = models.CharField(max_length=7, choices=Discipline.choices, blank=True)
    rank = models.PositiveSmallIntegerField(null=True, blank=True)  # position in the call order; None: not called
    stands_in_for = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="deputies")
    public_phone = models.CharField(max_length=30, blank=True)  # of the service, not of a person
    # One period per line; empty means always on call.
    on_call = models.TextField(max_length=4000, blank=True, default="")
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta(Entry.Meta):
        ordering = [models.F("rank").asc(nulls_last=True), "position", "id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(is_open=False),
                name="person_never_open",
                violation_error_message=_("The directory is for the crisis staff: it is never shown to the public."),
            ),
            models.CheckConstraint(
                condition=Q(stands_in_for__isnull=True) | ~Q(stands_in_for=models.F("id")),
                name="person_stands_in_for_another",
                violation_error_message=_("Nobody stands in for themselves."),
            ),
        ]

    def __str__(self) -> str:
        return self.function


class PersonPhoneKey(models.Model):
    """A search key for finding a directory entry by phone number. See `phones.list_index_keys`."""

    person = models.ForeignKey(Person, models.CASCADE, related_name="phone_keys")
    key = models.CharField(max_length=6, db_index=True)

    class Meta:
        ordering = ["pk"]

    def __str__(self) -> str:
        return str(self.pk)


class Means(Entry):
    """A resource that the town can use in a crisis, such as a generator or a bus."""

    variety = models.CharField(max_length=9, choices=MeansType.choices)
    name = models.CharField(max_length=160)
    quantity = models.PositiveIntegerField(null=True, blank=True, default=1)  # None: unknown
    ownership = models.CharField(max_length=7, choices=Ownership.choices, default=Ownership.OWN)
    holder = models.CharField(max_length=120, blank=True)  # owner or supplier
    place = models.CharField(max_length=200, blank=True)
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    minutes = models.PositiveIntegerField(null=True, blank=True)  # time to arrive
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta(Entry.Meta):
        constraints = [
            models.CheckConstraint(
                condition=~Q(ownership=Ownership.PRIVATE) | Q(is_open=False),
                name="means_private_closed",
                violation_error_message=_("Private resources are never shown to the public."),
            ),
            models.CheckConstraint(
                condition=Q(variety__in=MeansType.values, ownership__in=Ownership.values),
                name="means_words_known",
                violation_error_message=_("Select a resource type and its owner from the lists."),
            ),
            models.CheckConstraint(
                condition=Q(quantity__gte=1),
                name="means_at_least_one",
                violation_error_message=_("The quantity must be at least 1."),
            ),
            _build_point_constraint("means_point_whole"),
        ]

    def __str__(self) -> str:
        return self.name


class Refuge(Entry):
    name = models.CharField(max_length=160)
    address = models.CharField(max_length=200, blank=True)
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    seats = models.PositiveIntegerField(null=True, blank=True)
    beds = models.PositiveIntegerField(null=True, blank=True)
    hours_without_power = models.FloatField(null=True, blank=True)  # hours for which it stays heated and lit
    access = models.CharField(max_length=500, blank=True)  # steps, doors, parking
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="+")  # keyholder

    class Meta(Entry.Meta):
        constraints = [_build_point_constraint("refuge_point_whole")]

    def __str__(self) -> str:
        return self.name


class Card(Entry):
    """An action card: what one role does, in order, on one page."""

    title = models.CharField(max_length=160)
    role = models.CharField(max_length=60)
    discipline = models.CharField(max_length=7, choices=Discipline.choices, blank=True)
    trigger = models.CharField(max_length=300, blank=True)  # when it starts
    steps = models.JSONField(default=list)  # ordered list of Markdown strings

    def __str__(self) -> str:
        return self.title


class Message(Entry):
    """A public message written in advance, to be sent during a crisis."""

    title = models.CharField(max_length=160)
    channel = models.CharField(max_length=6, choices=Channel.choices)
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True)
    language = models.CharField(max_length=5, default="fr")
    text = models.TextField(max_length=2000)

    class Meta(Entry.Meta):
        constraints = [
            models.CheckConstraint(
                condition=Q(channel__in=Channel.values) & ~Q(text=""),
                name="message_said_how",
                violation_error_message=_("A message must have a text and a distribution channel."),
            )
        ]

    def __str__(self) -> str:
        return self.title


class Reserve(Entry):
    """A group of people ready to help: communal reserve, association, spontaneous volunteers."""

    name = models.CharField(max_length=160)
    people = models.PositiveIntegerField(null=True, blank=True)
    skills = models.CharField(max_length=300, blank=True)
    meeting_point = models.CharField(max_length=200, blank=True)
    minutes = models.PositiveIntegerField(null=True, blank=True)  # time to arrive
    contact = models.OneToOneField(Contact, models.SET_NULL, null=True, blank=True, related_name="+")

    def __str__(self) -> str:
        return self.name


class Return(Entry):
    """A step of the return to normal after a crisis."""

    title = models.CharField(max_length=160)
    service = models.CharField(max_length=120, blank=True)
    delay = models.CharField(max_length=80, blank=True)  # "within 24 hours"
    detail = models.CharField(max_length=500, blank=True)

    def __str__(self) -> str:
        return self.title


PUBLIC_MODELS = (Risk, Stake, Means, Refuge, Card, Message, Reserve, Return)  # the directory is never public
