"""Articles, notebooks, imported reports and readers' enquiries."""

from urllib.parse import urlsplit

from django.conf import settings
from django.db import models
from django.db.models import F, Q
from django.urls import reverse
from django.utils.translation import gettext
from django.utils.translation import gettext_lazy as _

from boucle.after.library.enums import AgeRange, ArticleType, DraftStage, Licence, LinkState, NotebookPreset
from boucle.foundation.core import ids
from boucle.foundation.lifecycle.models import Contact, Contribution, KindQuerySet
from boucle.foundation.situations.enums import Hazard, Phase
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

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
    # Its research theme, which sessions share; empty: its session's. It classifies the article, so it has no versions.
    topic = models.CharField(max_length=120, blank=True, default="", db_default="")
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
        return (
            self.type in {ArticleType.LEAD, ArticleType.FIELDWORK, ArticleType.QUESTION} and self.contribution.is_public
        )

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


class Check(models.Model):
    """The latest result of checking a URL, shared by all the articles that link to it."""

    address = models.CharField(max_length=1000, unique=True)
    state = models.CharField(max_length=7, choices=LinkState.choices)
    answer = models.CharField(max_length=120, blank=True)  # "404", or the network error
    failures = models.PositiveSmallIntegerField(default=0)  # consecutive
    at = models.DateTimeField()

    class Meta:
        ordering = ["address"]
        constraints = [
            models.CheckConstraint(
                condition=Q(state__in=LinkState.values),
                name="check_state_known",
                violation_error_message=_("A link is valid, redirected or broken."),
            )
        ]
        indexes = [models.Index(fields=["at"], name="library_check_at")]

    def __str__(self) -> str:
        return f"{self.state} {self.address}"


class Draft(models.Model):
    """An uploaded conference report, kept while a coordinator reviews it and while its articles are published.

    A draft holds personal names, so only coordinators see it, and it is deleted after `keep_until`.
    """

    key = models.CharField(max_length=8, unique=True, default=ids.generate_reference, editable=False)
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    user = models.ForeignKey(settings.AUTH_USER_MODEL, models.CASCADE, related_name="+")
    title = models.CharField(max_length=200)
    text = models.TextField()  # the report as uploaded
    found = models.JSONField()  # parsed report (see engine.report_parser), with corrections
    is_live = models.BooleanField(default=False)  # one session, recorded as it happens instead of uploaded
    total = models.PositiveIntegerField(default=0)  # number of articles it yields
    form_key = models.UUIDField(unique=True)
    created_at = models.DateTimeField()
    stage = models.CharField(max_length=8, choices=DraftStage.choices, default=DraftStage.CHECKING)
    problem = models.CharField(max_length=500, blank=True)  # why publication stopped
    asked_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")
    asked_at = models.DateTimeField(null=True, blank=True)
    report = models.ForeignKey(Contribution, models.SET_NULL, null=True, blank=True, related_name="+")
    sessions_done = models.PositiveSmallIntegerField(default=0)
    written = models.PositiveIntegerField(default=0)  # articles processed, including duplicates
    known = models.PositiveIntegerField(default=0)  # duplicates from an earlier import
    published_at = models.DateTimeField(null=True, blank=True)
    keep_until = models.DateField()

    class Meta:
        ordering = ["-id"]
        constraints = [
            models.CheckConstraint(
                condition=Q(stage__in=DraftStage.values),
                name="draft_stage_known",
                violation_error_message=_("A draft is to be checked, being published, or in the library."),
            ),
            models.CheckConstraint(
                condition=Q(published_at__isnull=True, stage__in=[DraftStage.CHECKING, DraftStage.WAITING])
                | Q(published_at__isnull=False, stage=DraftStage.DONE),
                name="draft_done_dated",
                violation_error_message=_("A published draft must have a publication date."),
            ),
        ]
        indexes = [models.Index(fields=["keep_until"], name="library_draft_until")]

    @property
    def is_publishing(self) -> bool:
        return self.stage == DraftStage.WAITING

    @property
    def is_done(self) -> bool:
        return self.stage == DraftStage.DONE

    def __str__(self) -> str:
        return self.title


class Notebook(models.Model):
    territory = models.ForeignKey(Territory, models.PROTECT, related_name="notebooks")
    slug = models.SlugField(max_length=80, unique=True)
    title = models.CharField(max_length=120)
    introduction = models.TextField(max_length=8000, blank=True)  # Markdown
    preset = models.CharField(max_length=7, choices=NotebookPreset.choices, blank=True, default="")
    is_open = models.BooleanField(default=False)  # True: the notebook is public
    created_at = models.DateTimeField()
    changed_at = models.DateTimeField()
    created_by = models.ForeignKey(settings.AUTH_USER_MODEL, models.SET_NULL, null=True, blank=True, related_name="+")

    class Meta:
        ordering = ["title", "id"]
        constraints = [
            models.CheckConstraint(
                condition=~Q(title=""),
                name="notebook_titled",
                violation_error_message=_("Enter the notebook title."),
            )
        ]

    def __str__(self) -> str:
        return self.title

    @property
    def has_ages(self) -> bool:
        """Only a former parents' space has. That space is now a filter of the help directory."""
        return self.preset == NotebookPreset.PARENTS


class Entry(models.Model):
    """A contribution listed in a notebook. The content is not copied, so the notebook shows later revisions."""

    notebook = models.ForeignKey(Notebook, models.CASCADE, related_name="entries")
    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="notebook_entries")
    chapter = models.CharField(max_length=120, blank=True)
    why = models.CharField(max_length=500, blank=True)  # the editor's comment
    ages = models.JSONField(default=list, blank=True)  # AgeRange values; empty: every age
    position = models.PositiveIntegerField()
    is_kept = models.BooleanField(default=True)  # False: suggested by a reader, awaiting the editors
    is_hidden = models.BooleanField(default=False)  # removed from a former parents' space

    class Meta:
        ordering = ["notebook", "position", "id"]
        constraints = [
            models.UniqueConstraint(
                fields=["notebook", "contribution"],
                name="entry_once",
                violation_error_message=_("This item is already in the notebook."),
            )
        ]

    @property
    def age_labels(self) -> list[str]:
        return [str(age.label) for age in AgeRange if age in self.ages]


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
        return {
            None: gettext("Request to pass on"),
            True: gettext("Request passed on"),
            False: gettext("Not passed on"),
        }[self.is_passed_on]
