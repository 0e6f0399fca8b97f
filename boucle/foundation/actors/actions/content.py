"""Save a contribution's content on its Actor row."""

from typing import Any

from boucle.foundation.actors.actions import keywords
from boucle.foundation.actors.enums import Side
from boucle.foundation.actors.models import Actor, Subject
from boucle.foundation.actors.queries import fields
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme

TEXT_FIELDS = ("knows", "seeks", "offers", "link")


def save_actor_content(contribution: Contribution, content: dict[str, Any]) -> None:
    """Save the fields present in `content`, creating the Actor row if needed.

    Consent is saved only on creation, so that publishing an older revision cannot restore withdrawn consent.
    """
    actor = fields.get_actor(contribution) or Actor(contribution=contribution)
    if actor._state.adding:
        actor.agreed_at = clock.now() if content.get("agrees") else None
        actor.is_shared = bool(content.get("is_shared")) and (
            actor.agreed_at is not None or not content.get("is_person")
        )
    for name in TEXT_FIELDS:
        if name in content:
            setattr(actor, name, text.clean_line(content[name]))
    for name in ("is_person", "role"):
        if name in content:
            setattr(actor, name, content[name])
    actor.save(force_insert=actor._state.adding)
    keywords.index_actor(actor)
    for side, name in fields.THEME_FIELDS.items():
        if name in content:
            _set_subjects(actor, side, content[name])


def _set_subjects(actor: Actor, side: Side, slugs: list[str]) -> None:
    wanted = set(Theme.objects.filter(slug__in=slugs).values_list("pk", flat=True)) if slugs else set()
    themes = set(actor.subjects.filter(side=side).values_list("theme", flat=True))
    if themes - wanted:
        actor.subjects.filter(side=side, theme__in=themes - wanted).delete()
    Subject.objects.bulk_create(Subject(actor=actor, theme_id=pk, side=side) for pk in sorted(wanted - themes))
