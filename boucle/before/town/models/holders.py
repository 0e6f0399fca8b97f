"""The people behind the town's records, and the state of its yearly check."""

from datetime import date

from django.conf import settings
from django.db import models

from boucle.foundation.lifecycle.models import Contact
from boucle.foundation.territories.models import Territory


class Holder(models.Model):
    """Somebody whom the town's records name, or did. Their contact is kept for as long as a record refers to it."""

    IS_CURRENT = models.Q(contact__keep_until=date.max)

    town = models.ForeignKey(Territory, models.PROTECT, related_name="+")
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="holder")
    account = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    is_account_settled = models.BooleanField(default=False)  # staff chose it, or more than a mailbox matched
    is_self_corrected = models.BooleanField(default=False)  # they corrected their details, which no file then replaces
    added_on = models.DateField()
    checked_on = models.DateField(null=True, blank=True)
    asked_on = models.DateField(null=True, blank=True)  # when a check link was last queued for them
    # Part of a check link's signature. It changes when staff correct the details: the link may have reached a stranger.
    link_version = models.PositiveIntegerField(default=1)
    has_left = models.BooleanField(default=False)  # by their own word; they are still called until they are replaced
    is_distinct = models.BooleanField(default=False)  # somebody said that their namesakes are other people

    class Meta:
        ordering = ["id"]


class Register(models.Model):
    """One row for each town that has records. Writers lock it."""

    town = models.OneToOneField(Territory, models.CASCADE, related_name="+")
    check_started_on = models.DateField(null=True, blank=True)
    reminded_on = models.DateField(null=True, blank=True)
    group_reminded_on = models.DateField(null=True, blank=True)  # when its group last said what is overdue

    class Meta:
        ordering = ["id"]
