"""SMS that a requester or a volunteer sent to the site."""

from django.db import models

from boucle.during.mutual_aid.models.needs import Need
from boucle.foundation.lifecycle.models import Contact


class SmsReply(models.Model):
    """An SMS from a requester or a volunteer. Only dispatchers read it, and it is deleted with the sender's contact."""

    need = models.ForeignKey(Need, models.CASCADE, related_name="sms_replies")
    sender = models.ForeignKey(Contact, models.CASCADE, related_name="+")
    is_of_helper = models.BooleanField()
    text = models.TextField()
    at = models.DateTimeField()

    class Meta:
        ordering = ["id"]
