"""The panel that shows moderators what a person or organisation consented to when joining the directory."""

from boucle.foundation.actors.queries import fields
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.registry import Panel


def build_consent_panel(contribution: Contribution) -> Panel | None:
    actor = fields.get_actor(contribution)
    return Panel("directory/moderation_panel.html", {"actor": actor}) if actor is not None else None
