"""Filter a room's log from the query string, so that a filtered view can be shared."""

import json
import re
from typing import Any

from django import forms
from django.db.models import Exists, OuterRef, Q, QuerySet, TextField, Value
from django.db.models.functions import Cast, Concat
from django.http import QueryDict
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.during.crisis.enums import Channel, Direction, EntryKind, Priority
from boucle.during.crisis.log import queries
from boucle.during.crisis.log.actions.entries import normalize_roles
from boucle.during.crisis.log.forms import INVALID_DATETIME_ERROR
from boucle.during.crisis.models import LogEntry, Room, Tick
from boucle.foundation.core import text, viewer
from boucle.foundation.core.fields import DateTimeField, LineField

# Accented variants of letters that people often type without their accent.
ACCENTED = {"a": "aàâä", "c": "cç", "e": "eéèêë", "i": "iîï", "o": "oôö", "u": "uùûü", "y": "yÿ"}


def _build_choice_field(label: Any, choices: list[tuple[Any, Any]]) -> forms.ChoiceField:
    blank = ("", pgettext_lazy("lines", "all"))
    return forms.ChoiceField(label=label, choices=[blank, *choices], required=False)


class LogFilter(forms.Form):
    """The log's query parameters.

    The `tick` parameter holds a role, and selects the entries that this role has not yet acknowledged. The `before`
    parameter is the pagination cursor.
    """

    kind = _build_choice_field(pgettext_lazy("log", "Kind"), EntryKind.choices)
    direction = _build_choice_field(pgettext_lazy("log", "Direction"), Direction.choices)
    channel = _build_choice_field(pgettext_lazy("channel", "By"), Channel.choices)
    role = LineField(label=gettext_lazy("Role"), max_length=60, required=False)
    since = DateTimeField(label=gettext_lazy("From"), required=False)
    until = DateTimeField(label=gettext_lazy("Until"), required=False)
    words = LineField(label=gettext_lazy("Keywords"), max_length=100, required=False)
    urgent = forms.BooleanField(label=gettext_lazy("urgent"), required=False)
    open = forms.BooleanField(label=pgettext_lazy("lines", "still open"), required=False)
    tick = LineField(max_length=60, required=False, widget=forms.HiddenInput)
    before = forms.IntegerField(min_value=1, max_value=10**9, required=False, widget=forms.HiddenInput)

    def __init__(self, query: QueryDict) -> None:
        super().__init__(query)
        for name in ("since", "until"):
            self.fields[name].error_messages["invalid"] = INVALID_DATETIME_ERROR
        self.asked: dict[str, str] = {name: str(query[name]) for name in self.fields if query.get(name, "").strip()}

    @property
    def chosen(self) -> dict[str, str]:
        return {name: value for name, value in self.asked.items() if name != "before"}

    def build_query_string(self, **changes: Any) -> str:
        query = QueryDict(mutable=True)
        query.update({name: value for name, value in {**self.chosen, **changes}.items() if value not in ("", None)})
        return "?" + query.urlencode()

    def select_entries(self, room: Room) -> QuerySet[LogEntry]:
        if not self.is_valid():
            return room.entries.none()
        data = self.cleaned_data
        entries = queries.select_open_entries(room) if data["open"] else room.entries.all()
        exact = {name: data[name] for name in ("kind", "direction", "channel") if data[name]}
        entries = entries.filter(**exact).order_by("-number")
        if data["urgent"]:
            entries = entries.filter(priority=Priority.URGENT)
        if data["since"]:
            entries = entries.filter(happened_at__gte=data["since"])
        if data["until"]:
            entries = entries.filter(happened_at__lte=data["until"])
        if data["role"]:
            [role] = normalize_roles(room, [data["role"]])
            entries = _alias_asked_roles(entries).filter(Q(role__iexact=role) | _build_asked_role_filter(role))
        if data["tick"]:
            entries = select_unacknowledged(entries, data["tick"])
        if data["before"]:
            entries = entries.filter(number__lt=data["before"])
        return _search_entries(entries, data["words"]) if data["words"] else entries


def select_unacknowledged(entries: QuerySet[LogEntry], role: str) -> QuerySet[LogEntry]:
    ticked = Tick.objects.filter(entry=OuterRef("pk"), role__iexact=role)
    return _alias_asked_roles(entries.exclude(asked_roles=[])).filter(
        _build_asked_role_filter(role), ~Exists(ticked), strike=None
    )


def _alias_asked_roles(entries: QuerySet[LogEntry]) -> QuerySet[LogEntry]:
    return entries.alias(asked=Cast("asked_roles", TextField()))


def _build_asked_role_filter(role: str) -> Q:
    """Build a filter for the entries that a role must acknowledge.

    It matches the JSON text with and without escaped accents, because SQLite escapes them and PostgreSQL does not.
    """
    return Q(asked__icontains=json.dumps(role)) | Q(asked__icontains=json.dumps(role, ensure_ascii=False))


def _search_entries(entries: QuerySet[LogEntry], terms: str) -> QuerySet[LogEntry]:
    searched = Concat("text", Value(" "), "sender", Value(" "), "recipient", output_field=TextField())
    entries = entries.alias(searched=searched)
    for word in text.fold(terms).split():
        pattern = "".join(map(_build_char_pattern, word))
        ligature = _build_char_pattern("o") + _build_char_pattern("e")
        entries = entries.filter(searched__iregex=pattern.replace(ligature, f"(?:{ligature}|[œŒ])"))
    if viewer.hides_notes():  # a match would tell what a withheld entry says
        return entries.exclude(pk__in=[each.pk for each in entries.iterator() if each.is_private])
    return entries


def _build_char_pattern(char: str) -> str:
    """Return a regex that matches a letter with or without accents.

    Capitals are listed because PostgreSQL's C locale does not fold É to é.
    """
    return f"[{ACCENTED[char]}{ACCENTED[char].upper()}]" if char in ACCENTED else re.escape(char)
