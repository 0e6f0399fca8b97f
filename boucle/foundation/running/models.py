"""Worker heartbeats and daily counts of server errors."""

from django.db import models


class Heartbeat(models.Model):
    name = models.CharField(max_length=60, unique=True)  # "worker", or a periodic task's name
    at = models.DateTimeField()

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name


class Failure(models.Model):
    """The daily count of one exception type at one place in the code. It records no user and no input."""

    day = models.DateField()
    route = models.CharField(max_length=80)
    error = models.CharField(max_length=80)  # exception type
    place = models.CharField(max_length=120)  # file and line
    count = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["-day", "route", "id"]
        constraints = [models.UniqueConstraint(fields=["day", "route", "error", "place"], name="failure_once")]

    def __str__(self) -> str:
        return f"{self.route}: {self.error}, {self.place}"
