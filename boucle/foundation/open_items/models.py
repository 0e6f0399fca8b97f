"""The items and the changes that they do not reflect yet, which can both be rebuilt; and which were opened."""

from datetime import UTC, datetime
from typing import Any

from django.db import models

from boucle.foundation.core import clock
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

NEVER = datetime(9000, 1, 1, tzinfo=UTC)
# A row is replaced, never updated, so a constraint could only make the deletion of what it refers to fail.
LOOSE: dict[str, Any] = {"on_delete": models.DO_NOTHING, "db_constraint": False, "db_index": False, "related_name": "+"}


class Item(models.Model):
    """`registry.Facts` explains the columns that a kind provides."""

    kind = models.CharField(max_length=20)
    record_id = models.BigIntegerField()
    key = models.CharField(max_length=60)
    territory = models.ForeignKey(Territory, **LOOSE)
    situation = models.ForeignKey(Situation, null=True, **LOOSE)
    commune_id = models.BigIntegerField(null=True)
    holder_id = models.BigIntegerField(null=True)
    author_id = models.BigIntegerField(null=True)
    case_id = models.BigIntegerField(null=True)
    part = models.PositiveSmallIntegerField()
    rank = models.PositiveSmallIntegerField()
    tab = models.PositiveSmallIntegerField()
    is_urgent = models.BooleanField()
    wakes = models.BooleanField()
    is_guessed = models.BooleanField()
    is_shared = models.BooleanField()
    since = models.DateTimeField()
    due_at = models.DateTimeField(null=True)
    opens_at = models.DateTimeField(null=True)
    closes_at = models.DateTimeField(null=True)
    attend_at = models.DateTimeField(null=True)  # the first of `attend_times`
    attend_times = models.TextField()  # in ISO 8601, separated by spaces
    late_from = models.DateTimeField()  # or NEVER

    # Set by `engine.elect`, from all the items of a household.
    is_repeat = models.BooleanField(default=False)  # another item stands for the same emergency
    is_lead = models.BooleanField(default=True)  # it is the household's row on screen
    list_rank = models.PositiveSmallIntegerField()  # the household's gravest
    others = models.PositiveSmallIntegerField(default=0)  # the items behind a lead

    # Set by the worker, and reset whenever the row changes.
    remind_at = models.DateTimeField(null=True)  # no reminder can be due before
    examined_at = models.DateTimeField(null=True)

    class Meta:
        ordering = ["id"]
        indexes = [
            models.Index(fields=["kind", "record_id"], name="item_record"),
            models.Index(fields=["case_id"], condition=models.Q(case_id__isnull=False), name="item_case"),
            models.Index(fields=["list_rank", "late_from", "since", "record_id"], name="item_order"),
        ]

    @property
    def unattended_since(self) -> datetime | None:
        now = clock.now()
        return max((each for each in self.list_attend_times() if each <= now), default=None)

    def list_attend_times(self) -> list[datetime]:
        return [datetime.fromisoformat(each) for each in self.attend_times.split()]


class Opening(models.Model):
    """A member opened an emergency's page. That holds until the item gets graver, or needs attention afresh."""

    key = models.CharField(max_length=60, unique=True)  # the item's
    rank = models.PositiveSmallIntegerField()  # the item's, at the time
    attend_at = models.DateTimeField()  # the item's, at the time

    class Meta:
        ordering = ["id"]


class Change(models.Model):
    """Written by a trigger: a watched row that has this value was inserted, updated or deleted."""

    watch = models.CharField(max_length=200)
    value = models.BigIntegerField()

    class Meta:
        ordering = ["id"]
