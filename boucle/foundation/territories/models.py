"""Territories, with their hierarchy, search names, borders, streets, known risks and dataset loads.

`Within` is the closure table of the hierarchy, in which every territory is within itself. `PostalName` indexes names
and postal codes. `StreetWord` and `StreetWordUse` are an inverted index of street names.
"""

from typing import Self

from django.conf import settings
from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import countries
from boucle.foundation.territories.enums import Dataset, GroupAccess, Level, LoadStatus


class TerritoryQuerySet(models.QuerySet["Territory"]):
    def open(self) -> Self:
        return self.filter(is_open=True)


class Territory(models.Model):
    code = models.CharField(max_length=20, unique=True)  # see the package docstring
    slug = models.SlugField(max_length=80, unique=True)
    name = models.CharField(max_length=120)
    level = models.CharField(max_length=10, choices=Level.choices)
    country = models.CharField(max_length=2, default="FR")
    language = models.CharField(max_length=2, blank=True, default="", db_default="")  # blank: its language area's
    parent = models.ForeignKey("self", models.PROTECT, null=True, blank=True, related_name="children")
    population = models.PositiveIntegerField(null=True, blank=True)
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    radius = models.FloatField(null=True, blank=True)  # metres, of the circle of equal area
    is_open = models.BooleanField(default=False)  # the site serves it, and every territory inside it
    logo = models.CharField(max_length=64, blank=True, default="", db_default="")  # the key of its `Logo`
    tools = models.CharField(max_length=300, blank=True, default="", db_default="")  # keys, separated by spaces
    # A group acts for a commune that has no staff of its own. Joining lowers this to FIGURES.
    group_access = models.PositiveSmallIntegerField(
        choices=GroupAccess.choices, default=GroupAccess.ACT, db_default=GroupAccess.ACT
    )
    access_chosen_at = models.DateTimeField(null=True, blank=True)  # null: the commune has yet to confirm it
    # See `bump_revisions`. ETags, caches and static copies depend on it.
    revision = models.PositiveBigIntegerField(default=0)

    objects = TerritoryQuerySet.as_manager()

    class Meta:
        ordering = ["name", "code"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(level__in=Level.values),
                name="territory_level_known",
                violation_error_message=_("Unknown territory level."),
            ),
            models.CheckConstraint(
                condition=models.Q(lat__isnull=True, lon__isnull=True)
                | models.Q(
                    # Explicit, because a CHECK that evaluates to NULL passes.
                    lat__isnull=False,
                    lon__isnull=False,
                    lat__range=(-90, 90),
                    lon__range=(-180, 180),
                ),
                name="territory_point_whole",
                violation_error_message=_("A point needs a latitude and a longitude, in degrees."),
            ),
        ]
        indexes = [
            models.Index(fields=["level", "name"], name="territory_level_name"),
            models.Index(fields=["lat", "lon"], name="territory_point"),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def national(self) -> countries.Country:
        """The table of its country's words and defaults."""
        return countries.find(self.country)

    @property
    def own_language(self) -> str:
        """The language that it chose, or that the law gives it. "" where the site's applies."""
        areas = self.national.language_areas
        return self.language or next((each for each in areas if self.code.startswith(areas[each])), "")

    @property
    def languages(self) -> tuple[str, ...]:
        """The languages of its alerts, its own first."""
        return tuple(dict.fromkeys((self.own_language or settings.LANGUAGE_CODE, *self.national.languages)))

    @property
    def is_guest(self) -> bool:
        """Whether this is a commune that the site can serve only through its group. It may have left."""
        return self.level == Level.COMMUNE and not self.is_open

    @property
    def is_current_guest(self) -> bool:
        return self.is_guest and not self.has_left

    @property
    def has_left(self) -> bool:
        return self.group_access == GroupAccess.NONE


class Logo(models.Model):
    """A territory's own logo, stored apart so that pages do not load the image."""

    territory = models.OneToOneField(Territory, models.CASCADE, primary_key=True, related_name="+")
    image = models.BinaryField()  # WebP


class Profile(models.Model):
    """How a territory signs its pages and messages. A blank column takes the site's value."""

    territory = models.OneToOneField(Territory, models.CASCADE, primary_key=True, related_name="+")
    official_name = models.CharField(max_length=120, blank=True)  # set only while `Territory.name` is a chosen one
    former_names = models.JSONField(default=list, blank=True)  # texts written earlier may begin with one
    publisher = models.CharField(max_length=300, blank=True)
    contact = models.EmailField(blank=True)
    officer = models.CharField(max_length=200, blank=True)  # for data protection
    sms_sender = models.CharField(max_length=11, blank=True)
    email_name = models.CharField(max_length=60, blank=True)
    reply_to = models.EmailField(blank=True)


class Departure(models.Model):
    """A commune that has left its group's site. The row goes if the commune grants the group any access again."""

    territory = models.OneToOneField(Territory, models.CASCADE, primary_key=True, related_name="+")
    left_at = models.DateTimeField()
    former_access = models.PositiveSmallIntegerField(choices=GroupAccess.choices)  # restored by a cancellation
    address = models.CharField(max_length=200)  # where residents now go, like `phone` and `website`
    phone = models.CharField(max_length=30)
    website = models.URLField(blank=True)
    erase_on = models.DateField()
    erasure_started_at = models.DateTimeField(null=True, blank=True)
    erased_at = models.DateTimeField(null=True, blank=True)


class WithinQuerySet(models.QuerySet["Within"]):
    def granting(self, access: GroupAccess) -> Self:
        """Keep the pairs in which the members of `outside` have this access to `inside`."""
        return self.filter(models.Q(distance=0) | models.Q(inside__group_access__gte=access))


class Within(models.Model):
    inside = models.ForeignKey(Territory, models.CASCADE, related_name="outward")
    outside = models.ForeignKey(Territory, models.CASCADE, related_name="inward")
    # The number of levels between the two territories, or 0 if they are the same. Items escalate in this order.
    distance = models.PositiveSmallIntegerField()

    objects = WithinQuerySet.as_manager()

    class Meta:
        constraints = [models.UniqueConstraint(fields=["inside", "outside"], name="within_once")]
        indexes = [models.Index(fields=["outside", "inside"], name="within_outside")]


class PostalName(models.Model):
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="postal_names")
    postal_code = models.CharField(max_length=10, blank=True)
    folded = models.CharField(max_length=120)  # without accents, capitals or punctuation

    class Meta:
        constraints = [models.UniqueConstraint(fields=["territory", "postal_code", "folded"], name="postal_name_once")]
        indexes = [
            # The operator class enables prefix search on PostgreSQL; SQLite ignores it.
            models.Index(fields=["folded"], name="postal_name_folded", opclasses=["text_pattern_ops"]),
            models.Index(fields=["postal_code"], name="postal_name_code", opclasses=["text_pattern_ops"]),
        ]


class Outline(models.Model):
    """A border, stored apart from `Territory` so that lists do not load geometry."""

    territory = models.OneToOneField(Territory, models.CASCADE, primary_key=True, related_name="drawn")
    geometry = models.JSONField()  # GeoJSON Polygon or MultiPolygon, WGS 84, valid
    south = models.FloatField()
    west = models.FloatField()
    north = models.FloatField()
    east = models.FloatField()

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=models.Q(
                    south__gte=-90,
                    north__lte=90,
                    west__gte=-180,
                    east__lte=180,
                    south__lte=models.F("north"),
                    west__lte=models.F("east"),
                ),
                name="outline_box_whole",
                violation_error_message=_("The box of an outline goes from south to north and from west to east."),
            )
        ]
        indexes = [models.Index(fields=["south", "north"], name="outline_box")]


class Street(models.Model):
    """A street and its house numbers.

    The numbers are packed in one text field, because a row per address would take ten times more space.
    """

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="streets")
    postal_code = models.CharField(max_length=10, blank=True)
    # The former commune, which distinguishes streets with the same name.
    locality = models.CharField(max_length=80, blank=True)
    names = models.TextField()  # one line per language, the usual one first
    words = models.TextField()  # tokens of each line; see addresses/tokens.py
    lat = models.FloatField()  # WGS 84, of the most central address
    lon = models.FloatField()
    numbers = models.TextField(blank=True)  # `12bis,-3,14`: offsets in 1/100,000 of a degree
    is_hamlet = models.BooleanField(default=False)  # lieu-dit without numbers, loaded from a separate file

    class Meta:
        constraints = [
            models.CheckConstraint(
                condition=models.Q(lat__range=(-90, 90), lon__range=(-180, 180)),
                name="street_point_on_earth",
                violation_error_message=_("A point needs a latitude and a longitude, in degrees."),
            )
        ]

    def __str__(self) -> str:
        return self.names.partition("\n")[0]


class StreetWord(models.Model):
    word = models.CharField(max_length=60, unique=True)
    backwards = models.CharField(max_length=60)  # the word spelt backwards, to find it when the typo is near the start

    class Meta:
        indexes = [models.Index(fields=["backwards"], name="street_word_end", opclasses=["text_pattern_ops"])]


class StreetWordUse(models.Model):
    """Links a word to a street. The commune is repeated here, so that a word can be searched within one commune."""

    word = models.ForeignKey(StreetWord, models.CASCADE, related_name="uses", db_index=False)
    territory = models.ForeignKey(Territory, models.DO_NOTHING, related_name="+", db_index=False, db_constraint=False)
    street = models.ForeignKey(Street, models.CASCADE, related_name="uses")

    class Meta:
        indexes = [models.Index(fields=["word", "territory", "street"], name="street_word_use")]


class DatasetLoad(models.Model):
    """The latest request to load a dataset from the browser, for one commune or else for the whole site."""

    dataset = models.CharField(max_length=9, choices=Dataset.choices)
    commune = models.ForeignKey(Territory, models.CASCADE, null=True, blank=True, related_name="+")
    status = models.CharField(max_length=7, choices=LoadStatus.choices)
    upload = models.CharField(max_length=80, blank=True)  # a file's name; empty: download from the publisher
    message = models.CharField(max_length=500, blank=True)  # progress, result or error
    updated_at = models.DateTimeField()

    class Meta:
        ordering = ["dataset", "id"]
        constraints = [
            models.UniqueConstraint(fields=["commune", "dataset"], name="commune_load_once"),
            models.UniqueConstraint(fields=["dataset"], condition=models.Q(commune=None), name="site_load_once"),
        ]


class KnownRisk(models.Model):
    """A risk that the national register (GASPAR) lists for a commune."""

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="known_risks")
    code = models.CharField(max_length=20)
    label = models.CharField(max_length=160)
    hazard = models.CharField(max_length=10)  # a value of `situations.enums.Hazard`

    class Meta:
        ordering = ["territory", "code"]
        constraints = [models.UniqueConstraint(fields=["territory", "code"], name="known_risk_once")]
