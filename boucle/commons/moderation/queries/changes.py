"""Field-by-field display values and diffs of a contribution."""

from collections.abc import Mapping
from dataclasses import dataclass, replace
from typing import Any

from django.conf.locale import LANG_INFO
from django.utils.translation import get_language_info, gettext_lazy
from django.utils.translation import gettext as _

from boucle.commons.moderation import engine
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle import registry
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations.models import Theme
from boucle.foundation.territories.models import Territory

SHARED_LABELS = {
    "title": gettext_lazy("Title"),
    "text": gettext_lazy("Text"),
    "theme": gettext_lazy("Theme"),
    "territory": gettext_lazy("Commune"),
    "address": gettext_lazy("Address"),
    "point": gettext_lazy("Point on the map"),
    "language": gettext_lazy("Language"),
}


@dataclass(frozen=True)
class FieldDiff:
    """One field's label and new value. `pieces` is the diff from the old value, and is empty if nothing changed."""

    name: str
    label: Any
    value: str
    pieces: tuple[engine.DiffChunk, ...] = ()

    @property
    def before(self) -> list[engine.DiffChunk]:
        return engine.exclude_chunks(self.pieces, "new")

    @property
    def after(self) -> list[engine.DiffChunk]:
        return engine.exclude_chunks(self.pieces, "gone")


@dataclass(frozen=True)
class Changes:
    """The fields of a contribution as they would be published, and the subset that has changed."""

    fields: tuple[FieldDiff, ...]
    changed: tuple[FieldDiff, ...]
    since: str  # what the content is compared with: "public" (published content), "revision" (previous revision) or ""
    number: int  # number of the revision that would be published


def compute_changes(contribution: Contribution) -> Changes:
    before, after, since, number = _load_contents(contribution)
    diffs = diff_contents(contribution.kind, before if since else after, after)
    fields = tuple(replace(diff, pieces=()) for diff in diffs if since or diff.value)
    return Changes(fields, tuple(diff for diff in diffs if diff.pieces), since, number)


def _load_contents(contribution: Contribution) -> tuple[dict[str, Any], dict[str, Any], str, int]:
    """Return the old content, the new content, the source of the old content, and the new revision's number.

    The source is "public" (the published content), "revision" (the previous revision) or "" (there is no old content).
    """
    present = lifecycle_queries.get_content(contribution)
    waiting = lifecycle_queries.get_pending_revision(contribution)
    if waiting is not None:
        return present, waiting.content, "public", waiting.number
    earlier = contribution.revisions.filter(number__lt=contribution.number).order_by("-number").first()
    if earlier is not None and contribution.state == "proposed":
        return earlier.content, present, "revision", contribution.number
    return {}, present, "", contribution.number


def _merge_coordinates(content: Mapping[str, Any]) -> dict[str, Any]:
    """Replace the `lat` and `lon` fields with a single `point` field."""
    fields = {name: value for name, value in content.items() if name not in {"lat", "lon"}}
    lat, lon = content.get("lat"), content.get("lon")
    fields["point"] = f"{lat:.5f}, {lon:.5f}" if lat is not None and lon is not None else ""
    return fields


def _load_names(*contents: Mapping[str, Any]) -> dict[tuple[str, Any], str]:
    """Map ("theme", slug) and ("territory", code) to the names to display."""
    slugs = {content.get("theme") for content in contents} - {None, ""}
    codes = {content.get("territory") for content in contents} - {None, ""}
    themes = {("theme", theme.slug): theme.name for theme in Theme.objects.filter(slug__in=slugs)}
    territory_names = Territory.objects.filter(code__in=codes).values_list("code", "name")
    return {**themes, **{("territory", code): name for code, name in territory_names}}


def _build_field(kind: str, name: str, value: Any, names: Mapping[tuple[str, Any], str]) -> FieldDiff:
    return FieldDiff(
        name,
        registry.get_kind(kind).labels.get(name) or SHARED_LABELS.get(name) or name,
        _format_value(kind, name, value, names),
    )


def _format_value(kind: str, name: str, value: Any, names: Mapping[tuple[str, Any], str]) -> str:
    custom = registry.get_kind(kind).format_value(name, value)
    if custom is not None:
        return str(custom)
    if name == "language" and value in LANG_INFO:
        return str(get_language_info(value)["name_translated"]).lower()
    if isinstance(value, bool):
        return _("yes") if value else _("no")
    if isinstance(value, list):
        return ", ".join(str(each) for each in value)
    if value is None or value == "":
        return ""
    return names.get((name, value)) or _get_choice_label(kind, name, value) or str(value)


def _get_choice_label(kind: str, name: str, value: Any) -> str:
    # Stored revisions name a value by its column, which a renamed field keeps.
    field = next((each for each in registry.get_kind(kind).model._meta.fields if each.column == name), None)
    return str(dict(getattr(field, "flatchoices", ())).get(value, ""))


def _diff_field(field: FieldDiff, before: str) -> FieldDiff:
    if before == field.value:
        return field
    return FieldDiff(field.name, field.label, field.value, tuple(engine.diff_texts(before, field.value)))


def diff_contributions(contribution: Contribution, other: Contribution) -> list[FieldDiff]:
    return diff_contents(
        contribution.kind, lifecycle_queries.get_content(contribution), lifecycle_queries.get_content(other)
    )


def diff_contents(kind: str, before: Mapping[str, Any], after: Mapping[str, Any]) -> list[FieldDiff]:
    names = _load_names(before, after)
    old = _merge_coordinates(before)
    fields = (_build_field(kind, name, value, names) for name, value in _merge_coordinates(after).items())
    return [_diff_field(field, _format_value(kind, field.name, old.get(field.name), names)) for field in fields]
