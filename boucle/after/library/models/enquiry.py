"""A reader's wish to take up a lead or fieldwork, which a coordinator passes on."""

from django.db import models
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.library.models.article import Article
from boucle.foundation.lifecycle.models import Contact


class Enquiry(models.Model):
    """It is deleted with its contact."""

    article = models.ForeignKey(Article, models.CASCADE, related_name="enquiries")
    contact = models.OneToOneField(Contact, models.CASCADE, related_name="+")
    message = models.TextField()
    language = models.CharField(max_length=5)
    form_key = models.UUIDField(unique=True)  # idempotency key
    created_at = models.DateTimeField()
    is_passed_on = models.BooleanField(null=True, blank=True)  # None: it waits

    class Meta:
        ordering = [models.F("is_passed_on").asc(nulls_first=True), "-id"]

    @property
    def path(self) -> str:
        return reverse("library:enquiry", args=[self.pk])

    @property
    def status(self) -> str:
        return {None: _("Request to pass on"), True: _("Request passed on"), False: _("Not passed on")}[
            self.is_passed_on
        ]
