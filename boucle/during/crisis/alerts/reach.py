"""The communes that a group's alert or order may reach: those that let it act for them."""

from collections.abc import Sequence

from django.utils.translation import gettext as _

from boucle.during.crisis.alerts import proposals
from boucle.during.crisis.enums import CapMessageType
from boucle.during.crisis.maps.drafts import build_zone
from boucle.during.crisis.maps.impact import Impact
from boucle.during.crisis.models import PublicAlert
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.enums import GroupAccess
from boucle.foundation.territories.models import Territory


def _list_out_of_reach(alert: PublicAlert) -> list[Territory]:
    """Whoever was alerted must hear what follows, even if their commune has changed its mind since."""
    refusing = territories_queries.list_refusing(alert.room.situation.territory, GroupAccess.ACT)
    if not refusing or alert.follows is None:
        return refusing
    alerted = list(alert.follows.communes.all())
    return [each for each in refusing if alerted and each not in alerted]


def keep_reachable(alert: PublicAlert, communes: Sequence[Territory]) -> Sequence[Territory]:
    """Return the communes to store for a draft. An empty list stands for the whole territory."""
    refusing = _list_out_of_reach(alert)
    if not refusing:
        return communes
    wanted = communes or list(territories_queries.list_communes(alert.room.situation.territory))
    kept = [each for each in wanted if each not in refusing]
    if not kept:
        raise _build_refusal(wanted)
    return kept


def check_order(alert: PublicAlert) -> None:
    """An order holds every house of its area, whichever communes its alert names."""
    proposal = proposals.get_proposal(alert) or proposals.infer_proposal(alert)
    refusing = _list_out_of_reach(alert) if proposal and alert.type != CapMessageType.CANCEL else []
    if proposal is None or not refusing:
        return
    zone = build_zone(alert.room, proposals.build_zone_draft(alert, proposal.kind))
    inside = {house.commune for house in Impact(zone).list_houses()}
    if reached := [each for each in refusing if each.code in inside]:
        raise _build_refusal(reached)


def _build_refusal(communes: Sequence[Territory]) -> NotAllowedError:
    text = _("%(communes)s: only the town hall alerts these residents. Call it, or choose another area.")
    return NotAllowedError(text % {"communes": ", ".join(each.name for each in communes)})
