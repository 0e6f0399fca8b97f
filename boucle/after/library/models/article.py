"""Library articles, their themes and their images."""

from urllib.parse import urlsplit

from django.db import models
from django.db.models import F, Q
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import ArticleType, Licence
from boucle.foundation.lifecycle.models import Contribution, KindQuerySet
from boucle.foundation.situations.enums import Hazard, Phase
from boucle.foundation.situations.models import Theme

DEFAULT_REVIEW_MONTHS, MAX_REVIEW_MONTHS = 12, 60


class Article(models.Model):
    """A library article. Its title and text are on its contribution."""

    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="sheet")
    type = models.CharField(max_length=9, choices=ArticleType.choices, default=ArticleType.LEAD, db_column="variety")
    phase = models.CharField(max_length=6, choices=Phase.choices, blank=True)  # empty: every phase
    hazard = models.CharField(max_length=10, choices=Hazard.choices, blank=True)  # empty: every hazard
    keywords = models.CharField(max_length=300, blank=True)  # separated by commas
    themes = models.JSONField(default=list, blank=True)  # slugs, in addition to the contribution's theme
    authors = models.JSONField(default=list, blank=True)  # CSL names (see engine.names), with consent
    redo = models.TextField(max_length=8000, blank=True)  # Markdown: how to reproduce it
    sources = models.TextField(max_length=4000, blank=True)  # Markdown
    link = models.URLField(max_length=1000, blank=True)  # the resource itself
    archived_link = models.URLField(max_length=1000, blank=True)  # archived copy of `link`
    licence = models.CharField(max_length=12, choices=Licence.choices, default=Licence.ETALAB)
    held_on = models.DateField(null=True, blank=True)  # date of a session or of fieldwork
    review_months = models.PositiveSmallIntegerField(default=DEFAULT_REVIEW_MONTHS)
    item = models.JSONField(default=dict, blank=True)  # CSL-JSON, for a reference article
    # `Picture` keys; the text refers to the first image as `image:1`.
    pictures = models.JSONField(default=list, blank=True)
    # Who spoke in a session, or proposed one of its parts. Each has a `role`, and a `name` if they agreed to be named.
    # In a session, `profile` is the reference of their page in the directory.
    speakers = models.JSONField(default=list, blank=True)
    session = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="parts")
    part = models.CharField(max_length=160, blank=True)  # sub-theme within the session
    position = models.PositiveIntegerField(default=0)  # in the session
    reuse_of = models.ForeignKey("self", models.SET_NULL, null=True, blank=True, related_name="reuses")

    objects = KindQuerySet.as_manager()

    class Meta:
        db_table = "library_sheet"
        ordering = ["-contribution"]
        constraints = [
            models.CheckConstraint(
                condition=Q(type__in=ArticleType.values)
                & Q(phase__in=["", *Phase.values])
                & Q(hazard__in=["", *Hazard.values])
                & Q(licence__in=Licence.values),
                name="sheet_words_known",
                violation_error_message=_("An article must use the library’s types, phases, hazards and licences."),
            ),
            models.CheckConstraint(
                condition=Q(review_months__range=(1, MAX_REVIEW_MONTHS)),
                name="sheet_reviewed_in_time",
                violation_error_message=_("An article is reviewed after one to sixty months."),
            ),
            models.CheckConstraint(
                condition=Q(session__isnull=True) | ~Q(session=F("contribution")),
                name="sheet_not_in_itself",
                violation_error_message=_("An article cannot be part of itself."),
            ),
            models.CheckConstraint(
                condition=Q(reuse_of__isnull=True) | ~Q(reuse_of=F("contribution")),
                name="sheet_reuses_another",
                violation_error_message=_("An article cannot be a reuse of itself."),
            ),
        ]
        indexes = [
            models.Index(fields=["session", "position"], name="sheet_in_session"),
            models.Index(fields=["link"], condition=~Q(link=""), name="sheet_link"),
        ]

    def __str__(self) -> str:
        return self.contribution.title

    @property
    def can_be_taken_up(self) -> bool:
        return self.type in {ArticleType.LEAD, ArticleType.FIELDWORK} and self.contribution.is_public

    @property
    def keyword_list(self) -> list[str]:
        return [word.strip() for word in self.keywords.split(",") if word.strip()]

    @property
    def byline(self) -> str:
        return ", ".join(name.get("literal") or _format_display_name(name) for name in self.authors)

    @property
    def site(self) -> str:
        return urlsplit(self.link).netloc.removeprefix("www.")


def _format_display_name(name: dict[str, str]) -> str:
    order = ("given", "non-dropping-particle", "family", "suffix")
    return " ".join(name[part] for part in order if name.get(part))


class Subject(models.Model):
    """A secondary theme of an article. These rows mirror `Article.themes` so that lists can filter by theme."""

    sheet = models.ForeignKey(Article, models.CASCADE, related_name="subjects")
    theme = models.ForeignKey(Theme, models.PROTECT, related_name="+")

    class Meta:
        ordering = ["sheet", "theme"]
        constraints = [models.UniqueConstraint(fields=["sheet", "theme"], name="sheet_subject_once")]


class Picture(models.Model):
    """An article's image, identified by its hash (`key`).

    An image is public only when the published revision lists its hash, so a new image waits for moderation.
    """

    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="pictures")
    image = models.BinaryField()  # WebP, at most 1,600 pixels on its longer side
    description = models.CharField(max_length=200)  # alt text
    width = models.PositiveSmallIntegerField()
    height = models.PositiveSmallIntegerField()
    key = models.CharField(max_length=64)  # SHA-256 of the bytes, in hexadecimal

    class Meta:
        ordering = ["contribution", "id"]
        constraints = [
            models.UniqueConstraint(fields=["contribution", "key"], name="picture_once"),
            models.CheckConstraint(
                condition=~Q(description=""),
                name="picture_described",
                violation_error_message=_("Briefly describe the image."),
            ),
        ]

    def __str__(self) -> str:
        return self.description
