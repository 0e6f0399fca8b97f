"""The people to account for in a crisis, the history of their status, and door-to-door teams."""

from django.conf import settings
from django.db import models

from boucle.during.crisis.enums import Instruction, PartyKind, PartyStatus, StatusSource
from boucle.during.crisis.models.shelters import Household
from boucle.during.crisis.models.subscribers import AlertSubscriber
from boucle.during.crisis.models.zones import Zone
from boucle.during.mutual_aid.models import Need
from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.situations.models import Situation

USER = settings.AUTH_USER_MODEL
COMPUTED = "status status_at source place expires_at rival headcount counts evacuated unanswered tried_at".split()


class Party(models.Model):
    """A person, household, site or address to account for. `erase_parties` later erases its personal fields."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="parties", db_index=False)
    key = models.CharField(max_length=240)  # its origin, such as "register:12", so that it is listed once
    kind = models.CharField(max_length=9, choices=PartyKind.choices)
    # In the register of vulnerable people.
    contact = models.ForeignKey(Contact, models.SET_NULL, null=True, blank=True, related_name="parties")
    subscriber = models.ForeignKey(AlertSubscriber, models.SET_NULL, null=True, blank=True, related_name="+")
    stay = models.ForeignKey(Household, models.SET_NULL, null=True, blank=True, related_name="+")
    name = models.CharField(max_length=160, blank=True)
    name_key = models.TextField(blank=True)  # see `build_name_key`
    phones = models.TextField(blank=True)  # one per line, in E.164 where possible
    address = models.CharField(max_length=200, blank=True)
    street = models.CharField(max_length=200, blank=True)  # set if a team must knock at this door
    number = models.PositiveIntegerField(default=0)  # of the house, for sorting
    lat = models.FloatField(null=True, blank=True)
    lon = models.FloatField(null=True, blank=True)
    remarks = models.TextField(blank=True)
    size = models.PositiveIntegerField(default=1)  # 0 for an address, whose occupants are not known
    is_fragile = models.BooleanField(default=False)
    zone = models.ForeignKey(Zone, models.SET_NULL, null=True, blank=True, related_name="parties")
    instruction = models.CharField(max_length=6, choices=Instruction.choices, blank=True)
    is_unlocated = models.BooleanField(default=False)  # the address may be outside the zone
    since = models.DateTimeField(null=True, blank=True)  # the last order or round: earlier good news does not count
    similar_to = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="+")  # to confirm
    merged_into = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="merged")
    taken_by = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    taken_until = models.DateTimeField(null=True, blank=True)

    # `actions.status.refresh` computes the fields below from the updates, and copies them to the merged rows.
    status = models.CharField(max_length=9, choices=PartyStatus.choices, default=PartyStatus.TO_WARN)
    status_at = models.DateTimeField(null=True, blank=True)
    source = models.CharField(max_length=7, choices=StatusSource.choices, blank=True)
    place = models.CharField(max_length=200, blank=True)
    expires_at = models.DateTimeField(null=True, blank=True)
    rival = models.CharField(max_length=9, choices=PartyStatus.choices, blank=True)  # what another source says
    headcount = models.PositiveIntegerField(default=1)  # with the merged rows
    counts = models.JSONField(null=True, blank=True)  # of a site: left, arrived, missing
    evacuated = models.PositiveIntegerField(default=0)  # people who left, even if they have gone home since
    unanswered = models.PositiveIntegerField(default=0)  # tries since the status
    tried_at = models.DateTimeField(null=True, blank=True)

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["situation", "key"], name="party_once")]
        indexes = [
            models.Index(fields=["situation", "kind", "status", "instruction"], name="party_tally"),
            models.Index(fields=["status"], name="party_status"),
            models.Index(fields=["expires_at"], condition=models.Q(expires_at__isnull=False), name="party_expiry"),
        ]

    def __str__(self) -> str:
        return str(self.pk)

    @property
    def is_evacuating(self) -> bool:
        return self.instruction == Instruction.LEAVE


class StatusUpdate(models.Model):
    """What one source said about a party. Without a status, it is a note or an unanswered try."""

    party = models.ForeignKey(Party, models.CASCADE, related_name="updates")
    status = models.CharField(max_length=9, choices=PartyStatus.choices, blank=True)
    source = models.CharField(max_length=7, choices=StatusSource.choices)
    at = models.DateTimeField()
    seen_at = models.DateTimeField(null=True, blank=True)  # the date of the status that its author saw
    user = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    team = models.CharField(max_length=60, blank=True)
    place = models.CharField(max_length=200, blank=True)
    note = models.TextField(blank=True)
    counts = models.JSONField(null=True, blank=True)
    is_unanswered = models.BooleanField(default=False)
    need = models.ForeignKey(Need, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["at", "id"]

    def __str__(self) -> str:
        return str(self.pk)


class Declaration(models.Model):
    """An answer to an evacuation that no list could take. It waits as a request for help, until a room accepts it."""

    need = models.OneToOneField(Need, models.CASCADE, primary_key=True, related_name="declaration")
    status = models.CharField(max_length=9, choices=PartyStatus.choices)
    size = models.PositiveIntegerField()

    def __str__(self) -> str:
        return str(self.pk)


class DoorTeam(models.Model):
    situation = models.ForeignKey(Situation, models.CASCADE, related_name="door_teams")
    name = models.CharField(max_length=60)
    streets = models.JSONField(default=list)
    link_key = models.CharField(max_length=64, blank=True)  # the secret in its link; empty once disabled

    class Meta:
        ordering = ["name", "id"]

    def __str__(self) -> str:
        return self.name


class PartyAccess(models.Model):
    """An access log entry, written when names from the list of people are shown."""

    situation = models.ForeignKey(Situation, models.CASCADE, related_name="party_accesses")
    user = models.ForeignKey(USER, models.SET_NULL, null=True, blank=True, related_name="+")
    team = models.CharField(max_length=60, blank=True)
    party_ids = models.JSONField(default=list)
    at = models.DateTimeField()

    class Meta:
        ordering = ["-id"]

    def __str__(self) -> str:
        return str(self.pk)
