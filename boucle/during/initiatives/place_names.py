"""Format place names inside a sentence."""

from django.utils.translation import gettext as _

from boucle.foundation.core import text
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

ARTICLES = {"Le ": "du ", "Les ": "des ", "L’": "de L’", "L'": "de L’"}


def format_of_place(territory: Territory) -> str:
    """Return "of <place>" in the active language.

    French contracts the preposition: `d’Oullins`, `du Puy-en-Velay`. In French, a territory that is not a commune is
    written in parentheses instead.
    """
    name = territory.name
    if get_language_code() != "fr":
        return _("of %(place)s") % {"place": name}
    if territory.level != Level.COMMUNE:
        return f"({name})"
    for article, contracted in ARTICLES.items():
        if name.startswith(article):
            return contracted + name.removeprefix(article)
    return f"d’{name}" if text.fold(name)[:1] in "aeiouy" else f"de {name}"


def format_near_place(territory: Territory) -> str:
    """Return the place name as it follows "near": `de Villeurbanne` in French, the bare name in English."""
    return format_of_place(territory) if get_language_code() == "fr" else territory.name
