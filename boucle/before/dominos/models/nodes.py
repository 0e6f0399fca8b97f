"""The dependency graph: services and their dependencies."""

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext

from boucle.before.dominos.enums import (
    FRAIL_VULNERABILITIES,
    HOME_KINDS,
    HOME_VULNERABILITIES,
    MIN_ANONYMOUS_GROUP,
    PUBLIC_FACILITY_KINDS,
    Gate,
    Kind,
    Vulnerability,
)
from boucle.before.dominos.models.inventory import Inventory
from boucle.foundation.core import formatting
from boucle.foundation.territories.models import Territory

MAX_MINUTES = 366 * 24 * 60  # a year
IS_HOME = Q(kind__in=HOME_KINDS) | Q(kind=Kind.OTHER, vulnerability__in=HOME_VULNERABILITIES)
IS_GROUP = Q(people__gte=MIN_ANONYMOUS_GROUP, lat__isnull=True)
IS_SMALL_FRAIL_GROUP = Q(vulnerability__in=FRAIL_VULNERABILITIES, people__gte=1, people__lt=MIN_ANONYMOUS_GROUP) & ~Q(
    kind__in=PUBLIC_FACILITY_KINDS
)
MUST_BE_PRIVATE = (IS_HOME & ~IS_GROUP) | IS_SMALL_FRAIL_GROUP  # keep in step with `Service.must_be_private`


class Service(models.Model):
    """A facility or group of homes that serves people or other services, and can be cut.

    If `is_open` is false, the service is private and never shown to the public. The law requires this for priority
    sites (French order of 5 July 1990) and for people on a medical device at home (article L121-6-1 of the code of
    social action).
    """

    inventory = models.ForeignKey(Inventory, models.CASCADE, related_name="services")
    code = models.CharField(max_length=40)
    name = models.CharField(max_length=120)
    kind = models.CharField(max_length=20, choices=Kind.choices)
    network = models.CharField(max_length=40, blank=True)  # its operator, such as a water company
    place = models.ForeignKey(Territory, models.PROTECT, null=True, blank=True, related_name="+")
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    tile = models.BigIntegerField(null=True, blank=True)
    people = models.PositiveIntegerField(default=0)  # number of people served
    vulnerability = models.CharField(max_length=20, choices=Vulnerability.choices, default=Vulnerability.EVERYBODY)
    tranche = models.CharField(max_length=40, blank=True)  # load-shedding group
    restart = models.PositiveIntegerField(default=0)  # minutes needed to restart once supply is back
    is_vital = models.BooleanField(default=False)
    is_open = models.BooleanField(default=True)
    by_rule = models.CharField(max_length=40, blank=True)  # library rule that set its figures

    class Meta:
        ordering = ["inventory", "code"]
        constraints = [
            models.UniqueConstraint(
                fields=["inventory", "code"],
                name="service_code_once",
                violation_error_message=_("Another service has this code already."),
            ),
            models.CheckConstraint(
                condition=Q(kind__in=Kind.values, vulnerability__in=Vulnerability.values),
                name="service_words_known",
                violation_error_message=_("A service must use the listed types and vulnerabilities."),
            ),
            models.CheckConstraint(
                condition=~Q(code="") & ~Q(name=""),
                name="service_named",
                violation_error_message=_("A service has a code and a name."),
            ),
            models.CheckConstraint(
                condition=Q(lat__isnull=True, lon__isnull=True, tile__isnull=True)
                | Q(
                    lat__isnull=False,
                    lon__isnull=False,
                    tile__isnull=False,
                    lat__range=(-90, 90),
                    lon__range=(-180, 180),
                ),
                name="service_point_whole",
                violation_error_message=_("A point needs a latitude and a longitude, in degrees."),
            ),
            models.CheckConstraint(
                condition=Q(restart__lte=MAX_MINUTES),
                name="service_restarts",
                violation_error_message=_("A service restarts within a year."),
            ),
            models.CheckConstraint(
                condition=Q(is_open=False) | ~MUST_BE_PRIVATE,
                name="service_closed_by_nature",
                violation_error_message=_(
                    "Homes, devices and a few vulnerable people are never shown to the public: make this service "
                    "confidential, or group at least ten people, with no precise location."
                ),
            ),
        ]

    def __str__(self) -> str:
        return self.name

    @property
    def is_size_unknown(self) -> bool:
        """An empty size is stored as 0, which is true of a pump but never of a clinic."""
        return not self.people and self.kind in (*PUBLIC_FACILITY_KINDS, *HOME_KINDS)

    @property
    def people_label(self) -> str:
        if self.is_size_unknown:
            return pgettext("number of people", "unknown")
        return formatting.format_integer(self.people) if self.people else "–"

    @property
    def must_be_private(self) -> bool:
        is_of_homes = self.kind in HOME_KINDS or (
            self.kind == Kind.OTHER and self.vulnerability in HOME_VULNERABILITIES
        )
        is_group = self.people >= MIN_ANONYMOUS_GROUP and self.lat is None
        is_of_few = (
            self.vulnerability in FRAIL_VULNERABILITIES
            and 1 <= self.people < MIN_ANONYMOUS_GROUP
            and self.kind not in PUBLIC_FACILITY_KINDS
        )
        return (is_of_homes and not is_group) or is_of_few


class Dependency(models.Model):
    """A dependency of `service` on `supplier`, with the reserve that covers a cut.

    `low`, `likely` and `high` estimate how many minutes the reserve lasts (its autonomy). `refill` is the minutes of
    supply that restore an hour of autonomy (0: instant). `failure` is the probability that the backup does not start.
    """

    service = models.ForeignKey(Service, models.CASCADE, related_name="needs")
    supplier = models.ForeignKey(Service, models.CASCADE, related_name="feeds")
    gate = models.CharField(max_length=10, choices=Gate.choices, default=Gate.ALL)
    need = models.PositiveSmallIntegerField(default=1)  # the k of "at least k of them"
    group = models.CharField(max_length=40, blank=True)  # rows with the same group form one gate
    low = models.PositiveIntegerField(default=0)
    likely = models.PositiveIntegerField(default=0)
    high = models.PositiveIntegerField(default=0)
    failure = models.FloatField(default=0)
    refill = models.PositiveIntegerField(default=0)
    by_rule = models.CharField(max_length=40, blank=True)  # library rule; empty if entered by hand or imported

    class Meta:
        ordering = ["service", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["service", "supplier", "group"],
                name="dependency_once",
                violation_error_message=_("This dependency already exists."),
            ),
            models.CheckConstraint(
                condition=~Q(service=F("supplier")),
                name="dependency_not_on_itself",
                violation_error_message=_("A service cannot depend on itself."),
            ),
            models.CheckConstraint(
                condition=Q(low__lte=F("likely"), likely__lte=F("high"), high__lte=MAX_MINUTES),
                name="autonomy_in_order",
                violation_error_message=_("The likely autonomy must be between the minimum and maximum."),
            ),
            models.CheckConstraint(
                condition=Q(failure__gte=0, failure__lte=1),
                name="failure_is_probability",
                violation_error_message=_("A probability goes from 0 to 100 %."),
            ),
            models.CheckConstraint(
                condition=Q(gate__in=Gate.values, need__gte=1),
                name="gate_known",
                violation_error_message=_("A gate must be from the list and needs at least one supplier."),
            ),
        ]
