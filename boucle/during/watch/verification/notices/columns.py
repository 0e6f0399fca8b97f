"""Export columns of notices, after the shared ones."""

from operator import attrgetter

from django.utils.translation import gettext_lazy as _

from boucle.foundation.lifecycle.registry import Column

COLUMNS = (
    Column("is_denial", _("whether it denies something that is said"), attrgetter("notice.is_denial")),
    Column("said", _("of a denial: what is said, and false"), attrgetter("notice.said")),
    Column("seen", _("of a denial: where it was seen"), attrgetter("notice.seen")),
    Column(
        "topic", _("road, water, food, shelter, power, health, flood, building or other"), attrgetter("notice.topic")
    ),
    Column("since", _("since when it is so"), attrgetter("notice.since")),
    Column("until", _("until when; empty: not known"), attrgetter("notice.until")),
)
