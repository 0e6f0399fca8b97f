"""Receipts of the submissions that came from a browser's outbox."""

from django.db import models


class Receipt(models.Model):
    """Records that a submission was applied, and stores the response to return if it is sent again."""

    key_hash = models.CharField(max_length=64, primary_key=True)
    # The response may hold a private link, so it is encrypted with the submission's key. Only that key's hash is
    # stored.
    answer = models.BinaryField()
    at = models.DateTimeField()

    def __str__(self) -> str:
        return self.key_hash
