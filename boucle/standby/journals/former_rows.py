"""Read the rows that journals and conflicts of earlier releases hold, from before cases, teams and loans."""

from typing import Any

from boucle.during.cases.migrations import _former_facts as former_facts
from boucle.during.crisis.models import NeighbourSite
from boucle.during.crisis.models.street_lists import StreetList
from boucle.foundation.core import stored_labels
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.addresses.stored import COLUMNS, Addressed

MOVED_MODELS = {
    "watch.MunicipalOrder": "watch.Decree",
    "watch.Party": "cases.Case",
    "watch.StatusUpdate": "cases.StatusUpdate",
    "watch.PartyAccess": "watch.CaseAccess",
    "watch.DoorTeam": "watch.Team",
    "watch.FieldMember": "watch.TeamMember",
}
# A case's key still names its stay or subscriber, and its history has the calls.
DROPPED_COLUMNS = {
    "recovery.File": ("address_key",),
    "watch.Party": ("stay_id", "subscriber_id"),
    "watch.StatusUpdate": ("need_id",),
    "watch.Household": ("similar_to_id",),
    "watch.FieldMember": ("room_id", "role"),
    "watch.AlertCall": ("unanswered", "called_at", "called_by_id", "is_reached"),
}
ADDED_COLUMNS: dict[str, dict[str, Any]] = {
    "watch.Party": {"lent": "", "is_displaced": False}
    | dict.fromkeys(("distinct_ids", "split_from_id", "continued_as_id", "visit_at")),
    "watch.StatusUpdate": {"asks_visit": False, "is_displaced": None},
    "cases.Case": dict.fromkeys(("is_at_least", "is_size_unknown", "is_uncompared", "is_to_notify"), False)
    | {"outside_of": None, "is_lodging": False, "site_id": None},
    "situations.Situation": {"hazard": ""},
    "cases.StatusUpdate": {"may_wait": False, "is_notified": None, "is_unread": False, "is_flagged": False},
    "recovery.File": {"counts_building": False, "sees_step": True, "undo": None},
    "watch.Zone": {"hazard": "", "shelter_id": None},
    "watch.PublicAlert": {"zone_id": None, "proposal": None},
    "watch.MunicipalOrder": {"zone_id": None},
    "watch.DoorTeam": {"merged_into_id": None},
    "watch.Household": {"case_id": None, "replaced_by_id": None, "left_behind": None, "pets": ""},
    "watch.AlertCall": {"case_id": None, "due_since": None},
    "watch.Shelter": {"is_lent": False, "confirmed_at": None},
    "watch.Room": {"asks_news": False},
    "watch.ResourceRequest": {"variety": ""} | dict.fromkeys(("partner_id", "means_id", "refuge_id", "shelter_id")),
    "town.Refuge": {"is_offered": False},
    "watch.Signal": {"is_guessed": False},
    "watch.Message": {"case_id": None, "read_at": None, "is_guessed": False},
    "exchange.Need": {"case_id": None, "danger_declared_at": None, "is_compared": False, "is_own": None, "size": None},
    "exchange.Callee": {"case_id": None},
}


def upgrade(label: str, row: dict[str, Any]) -> dict[str, Any]:
    kept = {name: value for name, value in row.items() if name not in DROPPED_COLUMNS.get(label, ())}
    if label in MOVED_MODELS:
        kept = {name.replace("party", "case"): value for name, value in kept.items()}
    if label == "watch.Party":
        crises = Situation.objects.filter(pk=row["situation_id"])
        kept["territory_id"] = crises.values_list("territory", flat=True).first()
    if label == "watch.ResourceRequest" and "territory_id" not in row:
        sites = NeighbourSite.objects.filter(pk=row["neighbour_id"])
        kept["territory_id"] = sites.values_list("territory", flat=True).first()
    current = MOVED_MODELS.get(label, label)
    added = _list_address_columns(current) | ADDED_COLUMNS.get(current, {}) | ADDED_COLUMNS.get(label, {})
    return added | kept | _read_former_facts(current, kept)


def add_teams(stored: list[Any]) -> list[Any]:
    """A new member only named their team. Add a row for it, under a negative id that no other team can have."""
    changes = []
    for label, old, new in stored:
        if label == "watch.FieldMember" and old is None:
            team = {"id": -new["id"], "situation_id": new["room_id"], "name": new["role"], "streets": "[]"}
            changes.append(["watch.DoorTeam", None, team | {"link_key": ""}])
            changes.append([label, None, new | {"team_id": team["id"]}])
        else:
            changes.append([label, old, new])
    return changes


def _read_former_facts(label: str, row: dict[str, Any]) -> dict[str, Any]:
    """Return the columns of what earlier releases kept in a key or in a sentence."""
    if label == "cases.Case" and "origin" not in row:
        return former_facts.read_key(row["key"])
    if label == "cases.StatusUpdate" and "callback" not in row:
        return {"callback": former_facts.read_callback(row["note"])}
    if label == "watch.Message" and "name" not in row:
        return former_facts.read_concerned(row["text"])
    if label == "lifecycle.Contact" and row["name"] == former_facts.NO_NAME:
        return {"name": ""}
    return {}


def _list_address_columns(label: str) -> dict[str, Any]:
    """They are left empty, and the site reads the words after the merge."""
    model = stored_labels.get_model(label)
    if issubclass(model, StreetList):
        return {"stretches": None}
    columns: dict[str, Any] = dict.fromkeys(COLUMNS) if issubclass(model, Addressed) else {}
    return columns | {"door": ""} if label == "cases.Case" else columns
