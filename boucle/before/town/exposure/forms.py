"""The form that adds a hazard zone, drawn or uploaded, and the questions that a file may raise."""

import hashlib
from collections import defaultdict
from collections.abc import Sequence
from pathlib import Path
from typing import Any

from django import forms
from django.http import QueryDict
from django.utils.text import capfirst
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.town.exposure import engine, queries
from boucle.commons.maps.queries import drawing
from boucle.foundation.core import isolation, text, tiles
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.fields import DocumentField, LineField
from boucle.foundation.core.languages import site_language
from boucle.foundation.files.engine import projections
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.enums import Level
from boucle.foundation.territories.models import Territory

MAX_DISTANCE_METRES = 100_000  # beyond the territory's own radius
MAX_COMMUNE_DISTANCE_METRES = 15_000
MAX_NAME_LENGTH = 120
FAR = gettext_lazy("This zone is far from the territory. Check its projection, and that longitude comes first.")


class NamedZoneForm(forms.Form):
    name = LineField(label=pgettext_lazy("entry", "Name"), max_length=MAX_NAME_LENGTH)
    is_public = forms.BooleanField(label=gettext_lazy("Show it to residents"), required=False)


class ZoneForm(NamedZoneForm):
    hazard = forms.ChoiceField(
        label=gettext_lazy("Hazard"), choices=Hazard.choices, initial=Hazard.FLOOD, widget=HazardSelect
    )
    file = DocumentField(
        label=gettext_lazy("Zipped Shapefile or GeoJSON"),
        help_text=gettext_lazy("Instead of drawing: the prefecture’s file, as you received it."),
        required=False,
        widget=forms.FileInput(attrs={"accept": ".zip,.geojson,.json"}),
    )
    drawing = forms.CharField(required=False, widget=forms.HiddenInput)
    field_order = ["name", "hazard", "file"]

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.territory = territory
        self.pending_file: Any = None  # a sound file that needs the answers of a LayerForm

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        file = data.pop("file", None)
        drawn = data.pop("drawing", "")
        if self.errors and not file:
            return data
        if bool(file) == bool(drawn):
            raise forms.ValidationError(_("Either draw the zone on the map, or choose a file."))
        limit = queries.draw_limit(self.territory)
        try:
            geometry = _merge_file(file, limit) if file else engine.parse_zone(drawn.encode())
        except TranslatableError as error:
            raise forms.ValidationError(_(error.message)) from error
        if geometry is None or self.errors:
            self.pending_file = file
            return data
        if _is_far(self.territory, outlines.compute_box(geometry)):
            raise forms.ValidationError(FAR)
        _check_touches(geometry, limit, data["name"], self.territory)
        return {**data, "geometry": geometry}


class LayerForm(NamedZoneForm):
    """Asks for a kept file's projection and each class's hazard. It is bound once all its classes have been shown."""

    hazard = forms.CharField(required=False, widget=forms.HiddenInput)  # the one chosen with the file
    system = forms.ChoiceField(
        label=gettext_lazy("Map projection"),
        choices=[("", "—"), *((code, f"{name} ({code})") for code, name in projections.SYSTEMS.items())],
    )
    is_split = forms.BooleanField(label=gettext_lazy("One zone for each class, not for each hazard"), required=False)

    def __init__(self, answers: QueryDict, *, path: Path, territory: Territory, is_saving: bool) -> None:
        self.path = path
        self.territory = territory
        self.chosen_system = next((code for code in projections.SYSTEMS if code == answers.get("system")), "")
        self.asks_system = bool(self.chosen_system)
        self.survey = engine.Survey([], [], [], tiles.Box(0, 0, 0, 0), False)
        self.problem = self._read(answers.getlist("columns"))
        labels = [] if self.problem else self.survey.classes
        self.classes = {f"class_{hashlib.sha256(label.encode()).hexdigest()[:12]}": label for label in labels}
        is_answered = is_saving and labels and all(name in answers for name in self.classes)
        super().__init__(answers if is_answered else None, initial={**answers.dict(), "columns": self.survey.columns})
        self._add_fields(answers.get("hazard", ""))

    def _read(self, columns: list[str]) -> str:
        """Return why the classes cannot be shown, if they cannot."""
        try:
            with self.path.open("rb") as file:
                self.survey = isolation.FILES.run(engine.survey_classes, file, self.chosen_system, columns)
        except TranslatableError as error:
            self.asks_system |= isinstance(error, projections.UnknownProjectionError)
            return _(error.message)
        if len(self.survey.classes) > engine.MAX_CLASSES:
            return _("There are too many classes. Tick fewer columns.")
        return str(FAR) if _is_far(self.territory, self.survey.box) else ""

    def _add_fields(self, hazard: str) -> None:
        self.fields["system"].required = self.asks_system
        self.fields["columns"] = forms.Field(
            label=_("Columns that define the classes"),
            required=False,
            widget=forms.CheckboxSelectMultiple(choices=[(name, name) for name in self.survey.offered]),
        )
        hazards = sorted(Hazard, key=lambda each: each != hazard)
        for index, (name, label) in enumerate(self.classes.items()):
            self.fields[name] = forms.ChoiceField(
                label=f"{drawing.format_letter(index)}. {label or _('Areas without a class')}",
                choices=[("", _("Do not keep")), *((each.value, capfirst(each.label)) for each in hazards)],
                initial=hazard if self.survey.is_plain else "",
                required=False,
            )

    def list_class_fields(self) -> list[forms.BoundField]:
        return [self[name] for name in self.classes]

    def draw_classes(self) -> drawing.PlanMap | None:
        labels = list(self.classes.values())
        if not labels:
            return None
        try:
            shapes = self._merge([[label] for label in labels], engine.MAX_POINTS // len(labels))
        except forms.ValidationError as error:
            self.problem = error.messages[0]
            return None
        areas = [drawing.Area(label, "", shape) for label, shape in zip(labels, shapes, strict=True)]
        return drawing.draw_map(self.territory, areas, [])

    def build_zones(self) -> list[dict[str, Any]]:
        """Return the arguments of `save_zone` for each zone. Raise ValidationError."""
        data = self.cleaned_data
        groups = defaultdict(list)
        for name, label in self.classes.items():
            if data[name]:
                groups[data[name], label if data["is_split"] else ""].append(label)
        if not groups:
            raise forms.ValidationError(_("Choose a hazard for at least one class."))
        zones = []
        limit = queries.draw_limit(self.territory)
        shapes = self._merge(list(groups.values()), engine.MAX_POINTS, limit)
        for (hazard, label), shape in zip(groups, shapes, strict=True):
            _check_touches(shape, limit, label or str(Hazard(hazard).label), self.territory)
            with site_language():
                long_name = text.truncate(f"{data['name']} ({label or Hazard(hazard).label})", MAX_NAME_LENGTH)
            name = long_name if len(groups) > 1 else data["name"]
            zones.append({"name": name, "hazard": hazard, "geometry": shape, "is_public": data["is_public"]})
        return zones

    def _merge(self, groups: Sequence[Sequence[str]], max_points: int, limit: Any = None) -> list[dict[str, Any]]:
        options = (self.chosen_system, self.survey.columns, groups, max_points, limit.wkb if limit else b"")
        try:
            with self.path.open("rb") as file:
                return list(isolation.FILES.stream(engine.merge_classes, file, *options))
        except TranslatableError as error:
            raise forms.ValidationError(_(error.message)) from error


def _merge_file(file: Any, limit: Any) -> dict[str, Any] | None:
    return isolation.FILES.run(engine.merge_if_plain, file, limit.wkb if limit else b"")


def _check_touches(geometry: dict[str, Any], limit: Any, name: str, territory: Territory) -> None:
    """A zone in another commune would make this one's hazard count as mapped."""
    if not queries.touches(geometry, limit):
        error = _("“%(name)s” does not touch %(place)s, so it says nothing of who is exposed here.")
        raise forms.ValidationError(error % {"name": name, "place": territory.name})


def _is_far(territory: Territory, box: tiles.Box) -> bool:
    lat, lon = territory.lat, territory.lon
    if lat is None or lon is None:
        return False
    nearest = min(max(lat, box.south), box.north), min(max(lon, box.west), box.east)
    margin = MAX_COMMUNE_DISTANCE_METRES if territory.level == Level.COMMUNE else MAX_DISTANCE_METRES
    return tiles.distance_metres(lat, lon, *nearest) > margin + 2 * (territory.radius or 0)
