"""Link one contribution to another, for example to a source or a duplicate."""

from boucle.foundation.core import clock
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution, Link


def create_link(*, source: Contribution, target: Contribution, type: LinkType, by: rules.Principal) -> Link:  # noqa: A002  # the field's name
    row, _ = Link.objects.get_or_create(
        source=source, target=target, type=type, defaults={"created_at": clock.now(), "created_by": by.user}
    )
    return row
