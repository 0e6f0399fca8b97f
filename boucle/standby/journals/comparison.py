"""Format the site's and the laptop's versions of a conflicting row for display side by side."""

import hashlib
from dataclasses import dataclass
from datetime import datetime
from typing import Any

from django.db.models import Model
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.models import Room
from boucle.foundation.accounts.models import User
from boucle.foundation.core import formatting
from boucle.standby.journals import changes
from boucle.standby.journals.changes import Change, Row

TABLE_LABELS = {
    "accounts.User": gettext_lazy("Member"),
    "exchange.Callee": gettext_lazy("Welfare call"),
    "exchange.HelpRules": gettext_lazy("Help line"),
    "exchange.Match": gettext_lazy("Match between neighbours"),
    "exchange.Need": gettext_lazy("Request for help"),
    "exchange.Offer": gettext_lazy("Offer of help"),
    "lifecycle.Contact": gettext_lazy("Contact details"),
    "lifecycle.Contribution": gettext_lazy("Listing"),
    "plans.Activation": gettext_lazy("Activation of the crisis team"),
    "plans.Recipient": gettext_lazy("Call-out of a member"),
    "situations.Situation": gettext_lazy("Situation"),
    "tasks.Task": gettext_lazy("Task"),
    "watch.AlertCall": gettext_lazy("Call about an alert"),
    "watch.AlertSubscriber": gettext_lazy("Subscription to alerts"),
    "watch.Commitment": gettext_lazy("Resource in use"),
    "cases.Case": gettext_lazy("Entry in the list of people"),
    "cases.StatusUpdate": gettext_lazy("Entry in the list of people"),
    "watch.Household": gettext_lazy("Household in a shelter"),
    "tasks.Step": gettext_lazy("Task"),
    "watch.LogEntry": gettext_lazy("Log line"),
    "watch.Message": gettext_lazy("Message"),
    "watch.PublicAlert": gettext_lazy("Alert"),
    "watch.Resource": gettext_lazy("Resource"),
    "watch.Room": gettext_lazy("Crisis room"),
    "watch.Shelter": gettext_lazy("Shelter"),
    "watch.Signal": gettext_lazy("Signal"),
    "watch.SituationReport": gettext_lazy("Situation report"),
    "watch.Strike": gettext_lazy("Struck log line"),
    "watch.Zone": gettext_lazy("Zone"),
}
# No other column is ever shown: it may be a secret.
COLUMN_LABELS = {
    name: label
    for names, label in {
        "state stage status verification_level phase": gettext_lazy("Status"),
        "title name": gettext_lazy("Title"),
        "text texts sentences detail introduction banner instructions summary said": gettext_lazy("Text"),
        "owner role service": gettext_lazy("Assigned to"),
        "outcome evidence answer": gettext_lazy("Outcome"),
        "heard reply note needs remarks known danger_text report_text": gettext_lazy("Note"),
        "room situation": gettext_lazy("Situation"),
        "shelter": gettext_lazy("Shelter"),
        "pets": gettext_lazy("Pets"),
        "severity": gettext_lazy("Severity"),
        "urgency priority is_urgent is_rescue": gettext_lazy("Urgency"),
        "evacuated": gettext_lazy("People evacuated"),
        "begins_at from_at": gettext_lazy("Start"),
        "reason override_reason rests_on": gettext_lazy("Reason"),
        "by written_by created_by started_by proposed_by": gettext_lazy("Author"),
        "at happened_at opened_at received_at arrived_at written_at created_at started_at proposed_at": gettext_lazy(
            "Date"
        ),
        "ended_at closed_at left_at released_at": gettext_lazy("Ended on"),
        "ended_by": gettext_lazy("Ended by"),
        "signed_by approved_by": gettext_lazy("Approved by"),
        "signed_at sent_at": gettext_lazy("Approved on"),
        "due_at due_on expires_at": gettext_lazy("Deadline"),
        "place address territory street streets": gettext_lazy("Address or place"),
        "phone phones field_phone": gettext_lazy("Phone number"),
        "email": gettext_lazy("Email"),
        "size quantity": gettext_lazy("Quantity"),
        "capacity": gettext_lazy("Capacity"),
        "access": gettext_lazy("Access"),
        "topic reading event": gettext_lazy("Category"),
        "entry correction": gettext_lazy("Log line"),
    }.items()
    for name in names.split()
}


@dataclass(frozen=True)
class Line:
    label: str
    site: str
    laptop: str


def describe_row(change: Change, *, with_name: bool = True) -> str:
    label = TABLE_LABELS.get(change.key[0], _("Other record"))
    name = _find_name(change) if with_name else ""
    return f"{label} · {name}" if name else str(label)


def _find_name(change: Change) -> str:
    if name := change.row.get("title") or change.row.get("name"):
        return str(name)
    parents = [each for each in change.list_references() if each[0].name in ("contribution", "contact", "need")]
    rows = [(field.related_model, changes.load_row(field.related_model, key[1])) for field, key in parents]
    return next((_find_name(Change(model, None, row)) for model, row in rows if row), "")


def list_column_differences(stored: list[Any]) -> list[Line]:
    """Return a Line for each labelled column that differs between the site's and the laptop's version of a row.

    `stored` is one item of `Conflict.changes`. If the conflict is settled, the site's version is the snapshot taken at
    settlement, not the current row.
    """
    change = changes.parse_change(stored)
    site = (changes.parse_change(stored[3]).new if stored[3:] else load_site_row(change)) or {}
    laptop = change.new or {}
    lines = [
        Line(
            str(COLUMN_LABELS[field.name]),
            _format_value(field, site.get(field.attname)),
            _format_value(field, laptop.get(field.attname)),
        )
        for field in change.model._meta.concrete_fields
        if field.name in COLUMN_LABELS and not field.primary_key
    ]
    return [line for line in lines if line.site != line.laptop]


def load_site_row(change: Change) -> Row | None:
    """Return the site's version of the row.

    For a row created on the laptop, return the site's row with the same unique key.
    """
    if change.old is not None or not change.model._meta.auto_field:
        return changes.load_row(change.model, change.pk)
    duplicate = changes.find_duplicate(change)
    return duplicate and changes.load_row(change.model, duplicate.pk)


def dump_site_row(change: Change) -> Any:
    row = load_site_row(change)
    return changes.format_change(Change(change.model, None, row)) if row else [change.key[0], None, None]


def compute_digest(change: Change) -> str:
    """Hash the site's version of the row, to detect later edits. Columns that merge automatically are ignored."""
    site = load_site_row(change) or {}
    decisive = {name: value for name, value in site.items() if name not in change.policy.combined}
    return hashlib.sha256(repr(decisive).encode()).hexdigest()[:16]


def _format_value(field: Any, value: Any) -> str:
    if value is None:
        return ""
    if field.is_relation:
        target = field.related_model._base_manager.filter(pk=value).first()
        return (target.name or target.email) if isinstance(target, User) else _name_row(target)
    if isinstance(value, datetime):
        return formatting.format_numeric_datetime(value)
    if isinstance(value, bool):
        return _("yes") if value else _("no")
    return (
        " · ".join(_list_texts(value))
        if isinstance(value, dict | list)
        else str(dict(field.flatchoices).get(value, value))
    )


def _name_row(row: Any) -> str:
    if row is None:
        return _("no longer on the site")
    if isinstance(row, Room):
        return row.situation.name
    has_name = row.__class__.__str__ is not Model.__str__
    return str(row if has_name else row.pk)


def _list_texts(value: Any) -> list[str]:
    if isinstance(value, dict | list):
        return [text for each in (value.values() if isinstance(value, dict) else value) for text in _list_texts(each)]
    return [value] if isinstance(value, str) and value else []
