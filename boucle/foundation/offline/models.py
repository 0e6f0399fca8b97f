"""Receipts of the submissions that came from a browser's outbox."""

from django.db import models


class Receipt(models.Model):
    """Proof that a submission was applied, with the answer to repeat if it comes again."""

    key_hash = models.CharField(max_length=64, primary_key=True)
    answer = models.BinaryField()  # may hold a private link, so it is encrypted with the key, which is not stored
    at = models.DateTimeField()

    def __str__(self) -> str:
        return self.key_hash
