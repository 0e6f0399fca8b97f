"""What recent imports added."""

from django.db import models


class Addition(models.Model):
    """A record that an import added, and that no later import has listed. Only such a record can be undone."""

    model = models.CharField(max_length=60)
    record_id = models.BigIntegerField()
    digest = models.CharField(max_length=32)  # keyed hash of the record as it was imported
    at = models.DateTimeField()

    class Meta:
        indexes = [models.Index(fields=["model", "record_id"], name="addition_record")]
