"""Worker heartbeats, daily counts of server errors, and the settings entered in the browser."""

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


class StoredSetting(models.Model):
    """A setting saved on the set-up pages. `name` is the name of the matching environment variable."""

    name = models.CharField(max_length=60, primary_key=True)
    value = models.TextField()
    file = models.BinaryField(null=True)  # the logo; `value` is then its hash

    class Meta:
        ordering = ["name"]

    def __str__(self) -> str:
        return self.name
