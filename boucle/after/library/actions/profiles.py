"""Link a session to the directory profiles of its speakers and organiser, so that each page leads to the other."""

from collections.abc import Iterable, Sequence
from typing import Any

from boucle.after.library.models import Article
from boucle.after.library.queries import speakers
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import actions as territories_actions


def sync_speakers(session: Article) -> None:
    _set_links(session.contribution, speakers.SPEAKER_LINK, speakers.map_profile_references(session).values())


def sync_masked(*, ids: Sequence[int], **kwargs: Any) -> None:
    """A link would give away the speaker whose name was just erased."""
    for session in Article.objects.filter(pk__in=ids).select_related("contribution"):
        sync_speakers(session)


def set_organiser(session: Contribution, reference: str) -> None:
    _set_links(session, speakers.ORGANISER_LINK, [reference])


def _set_links(session: Contribution, link_type: LinkType, references: Iterable[str]) -> None:
    links = session.links_out.filter(type=link_type, target__kind="actor")
    linked = {link.target for link in links.select_related("target")}
    wanted = set(Contribution.objects.filter(kind="actor", reference__in=list(references)))
    if linked == wanted:
        return
    links.exclude(target__in=wanted).delete()
    for profile in wanted - linked:
        lifecycle_actions.create_link(source=session, target=profile, type=link_type, by=rules.SYSTEM)
    territories_actions.bump_revisions(territory_ids=[each.territory_id for each in (session, *linked, *wanted)])
