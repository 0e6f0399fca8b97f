"""Models of the search index, of search and visit statistics, and of saved searches.

An `IndexRow` lists a contribution under one lane (a kind and a situation), one territory and one theme. A `Document`
holds a contribution's stems. A `Term` counts the documents that contain a stem. `boucle reindex` rebuilds these three
tables and `Neighbour`.

`EmptySearch` counts zero-result searches, and `Visit` counts page views. An `Alert` is a saved search, and an
`AlertHit` is a contribution that matched it.
"""

from django.db import models
from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.messages.models import Subscription
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories.models import Territory


class IndexRow(models.Model):
    lane = models.IntegerField()  # see engine.compute_lane
    territory_id = models.IntegerField()  # the contribution's territory, or one of its ancestors
    theme_id = models.IntegerField()  # the contribution's theme, one of its ancestors, or 0 for all themes
    rank = models.BigIntegerField()  # last verification, in Unix milliseconds
    tile = models.BigIntegerField()  # see engine.compute_index_tile
    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="shelves")

    class Meta:
        db_table = "search_shelf"
        ordering = ["-rank", "-contribution"]
        indexes = [
            models.Index(
                fields=["lane", "territory_id", "theme_id", "rank", "contribution", "tile"], name="shelf_rank"
            ),
            models.Index(
                fields=["lane", "territory_id", "theme_id", "tile", "rank", "contribution"], name="shelf_tile"
            ),
        ]


class Document(models.Model):
    contribution = models.OneToOneField(Contribution, models.CASCADE, primary_key=True, related_name="document")
    rank = models.BigIntegerField()  # the same as `IndexRow.rank`
    tile = models.BigIntegerField()
    title = models.TextField(blank=True)  # stems, separated by spaces
    body = models.TextField(blank=True)
    names = models.TextField(blank=True)  # stems of its theme and enclosing territories
    shelf = models.TextField(blank=True)  # scope tokens, see engine.format_scope_token

    class Meta:
        ordering = ["contribution"]

    def __str__(self) -> str:
        return self.title


class Term(models.Model):
    word = models.CharField(max_length=40, unique=True)
    documents = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["word"]

    def __str__(self) -> str:
        return self.word


class Neighbour(models.Model):
    """A term with one letter deleted, used to find the term from a typo (symmetric deletion, W. Garbe 2012)."""

    key = models.CharField(max_length=40)
    word = models.CharField(max_length=40)

    class Meta:
        ordering = ["key", "word"]
        constraints = [models.UniqueConstraint(fields=["key", "word"], name="neighbour_once")]

    def __str__(self) -> str:
        return f"{self.key} → {self.word}"


class Searcher(models.Model):
    """Records that one person's search had no results. It holds only two keyed hashes, and is deleted after 14 days.

    A query's text is stored only once five people have searched for it.
    """

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    words = models.CharField(max_length=32)  # hash of the query
    person = models.CharField(max_length=32)  # hash of the IP address and query, so searches cannot be linked
    day = models.DateField()
    is_counted = models.BooleanField(default=False)  # already added to an `EmptySearch` row

    class Meta:
        ordering = ["id"]
        constraints = [models.UniqueConstraint(fields=["territory", "words", "person"], name="searcher_once")]

    def __str__(self) -> str:
        return f"{self.words[:8]} {self.day}"


class EmptySearch(models.Model):
    """Anonymous daily count of a zero-result query made by at least five people."""

    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    words = models.CharField(max_length=80)
    day = models.DateField()
    count = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["-day", "words"]
        constraints = [models.UniqueConstraint(fields=["territory", "words", "day"], name="empty_search_once")]

    def __str__(self) -> str:
        return f"{self.words} ({self.count})"


class Visit(models.Model):
    territory = models.ForeignKey(Territory, models.CASCADE, related_name="+")
    day = models.DateField()
    count = models.PositiveIntegerField(default=0)

    class Meta:
        ordering = ["-day", "territory"]
        constraints = [models.UniqueConstraint(fields=["territory", "day"], name="visit_once")]

    def __str__(self) -> str:
        return f"{self.day}: {self.count}"


class Alert(models.Model):
    """A saved search. It holds no personal data: the recipient is stored with the subscription."""

    subscription = models.OneToOneField(Subscription, models.CASCADE, primary_key=True, related_name="alert")
    kind = models.CharField(max_length=20, blank=True)  # empty: every kind
    phase = models.CharField(max_length=6, blank=True)  # empty: every phase
    theme = models.ForeignKey(Theme, models.CASCADE, null=True, blank=True, related_name="+")
    situation = models.ForeignKey(Situation, models.CASCADE, null=True, blank=True, related_name="+")
    lat = models.FloatField(null=True, blank=True)  # centre of the circle
    lon = models.FloatField(null=True, blank=True)
    kilometres = models.PositiveSmallIntegerField(null=True, blank=True)
    words = models.JSONField(default=list)  # stem variants of each query word

    class Meta:
        ordering = ["subscription"]
        constraints = [
            models.CheckConstraint(
                condition=models.Q(lat__isnull=True, lon__isnull=True, kilometres__isnull=True)
                | models.Q(lat__isnull=False, lon__isnull=False, kilometres__isnull=False),
                name="alert_circle_whole",
                violation_error_message=_("A circle must have a centre and a radius."),
            )
        ]


class AlertKey(models.Model):
    """An index entry that finds an alert by its territory and its rarest stem."""

    stem = models.CharField(max_length=40, blank=True)  # empty: the search has no word
    territory_id = models.IntegerField()
    alert = models.ForeignKey(Alert, models.CASCADE, related_name="keys")

    class Meta:
        ordering = ["alert", "stem"]
        constraints = [
            models.UniqueConstraint(fields=["stem", "territory_id", "alert"], name="alert_key_once"),
        ]


class AlertHit(models.Model):
    alert = models.ForeignKey(Alert, models.CASCADE, related_name="hits")
    contribution = models.ForeignKey(Contribution, models.CASCADE, related_name="alert_hits")
    notified_at = models.DateTimeField(
        null=True, blank=True, db_column="told_at"
    )  # null until the hit is sent in a digest

    class Meta:
        ordering = ["alert", "contribution"]
        constraints = [
            models.UniqueConstraint(
                fields=["alert", "contribution"],
                name="alert_hit_once",
                violation_error_message=_("An alert never names the same thing twice."),
            )
        ]
        indexes = [
            models.Index(fields=["alert"], condition=models.Q(notified_at__isnull=True), name="alert_hit_waiting")
        ]
