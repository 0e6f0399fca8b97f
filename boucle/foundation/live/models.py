"""Channels and their numbered events."""

from django.db import models


class Channel(models.Model):
    """A stream of numbered events. Publishing locks this row until commit, so events become visible in order."""

    name = models.CharField(max_length=60, unique=True)
    last = models.PositiveBigIntegerField(default=0)  # the number of its latest event

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


class Event(models.Model):
    channel = models.ForeignKey(Channel, models.CASCADE, related_name="events")
    number = models.PositiveBigIntegerField()
    text = models.TextField()  # JSON on one line
    at = models.DateTimeField(db_index=True)

    class Meta:
        ordering = ["channel", "number"]
        constraints = [models.UniqueConstraint(fields=["channel", "number"], name="event_number_once")]
