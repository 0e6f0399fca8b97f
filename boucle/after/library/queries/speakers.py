"""The people behind a session or one of its parts, with their public profiles."""

from dataclasses import dataclass

from boucle.after.library.models import Article
from boucle.foundation.actors.models import Actor
from boucle.foundation.actors.queries import lookups as actors_lookups
from boucle.foundation.lifecycle.enums import LinkType
from boucle.foundation.personal_data.engine import MASK

SPEAKER_LINK, ORGANISER_LINK = LinkType.LEARNT_FROM, LinkType.SUPPORTS  # from the session to a profile


@dataclass(frozen=True)
class Speaker:
    name: str
    role: str
    profile: Actor | None


def list_speakers(article: Article) -> list[Speaker]:
    """Only a session stores profiles: its parts find them there, by name."""
    if not article.speakers:
        return []
    references = (map_profile_references(article.session) if article.session else {}) | map_profile_references(article)
    profiles = actors_lookups.map_public_actors(references.values())
    return [
        Speaker(each.get("name", ""), each.get("role", ""), profiles.get(references.get(each.get("name"), "")))
        for each in article.speakers
    ]


def map_profile_references(session: Article) -> dict[str, str]:
    linked = [each for each in session.speakers if each.get("profile") and each.get("name")]
    return {each["name"]: each["profile"] for each in linked if MASK not in each["name"]}


def find_organiser(session: Article) -> Actor | None:
    actors = actors_lookups.list_public_actors()
    return actors.filter(contribution__links_in__source=session.pk, contribution__links_in__type=ORGANISER_LINK).first()
