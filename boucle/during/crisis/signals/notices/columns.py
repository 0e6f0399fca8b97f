"""The export columns that notices add to those of every contribution."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("is_denial", _("whether it denies a rumour"), attrgetter("notice.is_denial")),
    Column("said", _("for a denial: the rumour"), attrgetter("notice.said")),
    Column("seen", _("for a denial: where it is circulating"), attrgetter("notice.seen")),
    Column(
        "topic", _("road, water, food, shelter, power, health, flood, building or other"), attrgetter("notice.topic")
    ),
    Column("since", _("since when it has applied"), attrgetter("notice.since")),
    Column("until", _("until when; empty: not known"), attrgetter("notice.until")),
)
