"""The form for writing an alert. Only the event, the instructions and the expiry must be filled in."""

import re
from collections.abc import Mapping, Sequence
from typing import Any

from django import forms
from django.conf import settings
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.crisis.alerts import initial_data, queries
from boucle.during.crisis.alerts.actions.publication import AlertDraft
from boucle.during.crisis.alerts.engine import phrases
from boucle.during.crisis.alerts.evacuations import Exclusion
from boucle.during.crisis.enums import CapCertainty, CapSeverity, CapUrgency
from boucle.during.crisis.forms import SeenField
from boucle.during.crisis.geometry import areas, shapes
from boucle.during.crisis.instructions import responses
from boucle.during.crisis.maps.fields import add_hazard_zone_field
from boucle.foundation.core import clock, text
from boucle.foundation.core.countries.widgets import HazardSelect
from boucle.foundation.core.fields import DateTimeField, LineField, TextField
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.core.languages import name_point_lazy
from boucle.foundation.core.params import parse_int
from boucle.foundation.territories import queries as territories_queries
from boucle.foundation.territories.addresses import reader
from boucle.foundation.territories.addresses.street_rows import StreetRowsMixin, StreetsField
from boucle.foundation.territories.addresses.values import Stretch
from boucle.foundation.territories.engine import points
from boucle.foundation.territories.models import Territory

MAX_STEPS = 8
MAX_COMMUNE_CHECKBOXES = 80  # beyond this, names are entered as text
MAX_RADIUS_KM = 100
AREA_FIELDS = {
    "hazard": "hazard_zone",
    "streets": "streets",
    "circle": "point",
    "polygon": "polygon",
}  # by value of the field `to`
BULLET = re.compile(r"^(?:[-–•*]|\d{1,2}[.)])\s*")
UNNAMED_AREA = re.compile(
    r"\b(?:(?:secteur|zone|quartier|périmètre)s? (?:indiqué|concerné)e?s?|area indicated)\b(?!\s*[:(])", re.IGNORECASE
)


class PresetStepsField(forms.MultipleChoiceField):
    """Field for the preset instructions. It is displayed as required, but may be empty if custom ones are given."""

    widget = forms.CheckboxSelectMultiple

    def validate(self, value: Any) -> None:
        if value:
            super().validate(value)


class AlertForm(StreetRowsMixin, forms.Form):
    uid = FormKeyField()
    seen = SeenField(required=False)  # the draft's `written_at`
    event = forms.ChoiceField(label=gettext_lazy("Event"), widget=HazardSelect)
    headline = LineField(
        label=gettext_lazy("Title"),
        help_text=gettext_lazy("Default: the danger and the place."),
        max_length=initial_data.MAX_HEADLINE_LENGTH,
        required=False,
    )
    ready = PresetStepsField(
        label=gettext_lazy("Instructions to the public"),
        help_text=gettext_lazy("Already translated into every language."),
    )
    steps = TextField(
        label=gettext_lazy("Other instructions, one per line"),
        max_length=1000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    description = TextField(
        label=gettext_lazy("Details, for the alert page"),
        max_length=2000,
        required=False,
        widget=forms.Textarea(attrs={"rows": 3}),
    )
    languages = forms.MultipleChoiceField(
        label=gettext_lazy("Other languages"), widget=forms.CheckboxSelectMultiple, required=False
    )
    expires_at = DateTimeField(
        label=gettext_lazy("Valid until"),
        error_messages={
            "required": gettext_lazy("Enter when it expires. The alert can be extended."),
            "invalid": gettext_lazy("Enter a date and time, such as 28/11/2026 22:00."),
        },
    )
    begins_at = DateTimeField(
        label=gettext_lazy("Start"),
        help_text=gettext_lazy("Default: immediately."),
        required=False,
        error_messages={"invalid": gettext_lazy("Enter a date and time, such as 28/11/2026 22:00.")},
    )
    to = forms.ChoiceField(label=gettext_lazy("Recipients"), widget=forms.RadioSelect, required=False)
    without = forms.MultipleChoiceField(
        label=gettext_lazy("Leave out the evacuated areas"),
        help_text=gettext_lazy("Their residents keep the order to leave, and are not sent this alert."),
        widget=forms.CheckboxSelectMultiple,
        required=False,
        error_messages={"invalid_choice": gettext_lazy("An evacuation has changed meanwhile. Check this list again.")},
    )
    point = LineField(
        label=gettext_lazy("Centre of the circle"),
        help_text=name_point_lazy(gettext_lazy("An address, or a latitude and longitude: %(point)s")),
        max_length=300,
        required=False,
    )
    radius = forms.FloatField(
        label=gettext_lazy("Radius, in kilometres"), min_value=0.1, max_value=MAX_RADIUS_KM, required=False
    )
    streets = StreetsField(label=gettext_lazy("Or paste a list of streets"), help_text="")
    polygon = LineField(
        label=gettext_lazy("Drawn area"),
        help_text=name_point_lazy(gettext_lazy("Its corners, as latitude and longitude: %(corners)s")),
        max_length=6000,
        required=False,
    )
    is_silent = forms.BooleanField(
        label=gettext_lazy("Publish on the site only, without sending it to subscribers"), required=False
    )
    severity = forms.ChoiceField(label=gettext_lazy("Severity"), choices=CapSeverity.choices)
    urgency = forms.ChoiceField(label=gettext_lazy("Urgency of the instruction"), choices=CapUrgency.choices)
    certainty = forms.ChoiceField(label=gettext_lazy("Certainty"), choices=CapCertainty.choices)

    def __init__(
        self, *args: Any, place: Territory, evacuated: Mapping[str, Exclusion] | None = None, **options: Any
    ) -> None:
        super().__init__(*args, **options)
        self.place = self.address_territory = place
        self.evacuated = evacuated or {}
        first = filter(None, [self.initial.get("main_language"), *place.languages])
        self.main, *self.others = phrases.list_languages(list(dict.fromkeys(first)))
        language = initial_data.get_preset_language()
        self.set_choices("event", [("", "—"), *phrases.list_presets("events", language)])
        ends = {phrases.ALL_CLEAR, phrases.GO_HOME}
        is_end = not ends.isdisjoint(self.initial.get("ready") or ())
        steps = [step for step in phrases.list_presets("steps", language) if is_end or step[0] not in ends]
        self.set_choices("ready", steps)
        self.set_choices("languages", self.others)
        for name in ("headline", "steps", "description") if self.main[0] != settings.LANGUAGE_CODE else ():
            self.fields[name].label = f"{self.fields[name].label} ({self.main[1]})"
        for code, name in self.others:
            self.fields[f"headline_{code}"] = LineField(
                label=name, max_length=initial_data.MAX_HEADLINE_LENGTH, required=False
            )
            self.fields[f"steps_{code}"] = TextField(
                label=_("%(language)s: instructions") % {"language": name},
                max_length=1000,
                required=False,
                widget=forms.Textarea(attrs={"rows": 2}),
            )
        self.add_communes_field()
        self.set_area_choices()

    def set_area_choices(self) -> None:
        whole = _("Whole communes") if "communes" in self.fields else _("The whole commune")
        add_hazard_zone_field(self, self.place)
        labels = {
            "hazard": _("A hazard zone"),
            "streets": _("Some streets"),
            "circle": _("A circle"),
            "polygon": _("A drawn area"),
        }
        offered = {choice: name for choice, name in AREA_FIELDS.items() if name in self.fields}
        self.set_choices("to", [("all", whole), *((choice, labels[choice]) for choice in offered)])
        given = (choice for choice, name in offered.items() if self.has_value(name, self[name].value()))
        self.fields["to"].initial = next(given, "streets" if self.find_unnamed_area() else "all")
        for name in offered.values():
            self.fields[name].is_conditional = True  # type: ignore[attr-defined]  # hides “optional”
        self.set_choices("without", [(key, each["name"]) for key, each in self.evacuated.items()])
        self.fields["without"].initial = self.list_initial_exclusions()

    def has_value(self, name: str, value: Any) -> bool:
        return bool(value or (name == "streets" and self.filled_rows))

    def list_initial_exclusions(self) -> list[str]:
        """Keep an earlier version's choice. A new order to stay inside leaves out those who were told to leave."""
        if "exclusions" in self.initial:
            names = [each["name"] for each in self.initial["exclusions"]]
            return [key for key, each in self.evacuated.items() if each["name"] in names]
        ordered = responses.detect_responses([self.initial.get("headline", ""), self.initial.get("steps", "")])
        ordered.update(phrases.list_response_types(self.initial.get("ready", ())))
        is_opposite = responses.SHELTER in ordered and responses.EVACUATE not in ordered
        return [key for key in self.evacuated if is_opposite and key.startswith("alert-")]

    def split_presets(self) -> dict[str, list[Any]]:
        """Return the checkboxes of the preset instructions: "usual" for the event or already ticked, and "other"."""
        usual = {*self.list_usual_steps(), *(self["ready"].value() or ())}
        boxes = list(self["ready"])
        return {
            "usual": [each for each in boxes if each.data["value"] in usual],
            "other": [each for each in boxes if each.data["value"] not in usual],
        }

    def list_usual_steps(self) -> list[str]:
        return phrases.list_usual_steps(self["event"].value() or "")

    def set_choices(self, name: str, choices: Sequence[tuple[str, str]]) -> None:
        field = self.fields[name]
        assert isinstance(field, forms.ChoiceField)
        field.choices = choices

    def add_communes_field(self) -> None:
        communes = list(territories_queries.list_communes(self.place)[: MAX_COMMUNE_CHECKBOXES + 1])
        if len(communes) > MAX_COMMUNE_CHECKBOXES:
            self.fields["communes"] = TextField(
                label=_("Only in these communes"),
                help_text=_("Their names, separated by commas."),
                max_length=4000,
                required=False,
                widget=forms.Textarea(attrs={"rows": 2}),
            )
        elif len(communes) > 1:
            self.fields["communes"] = forms.MultipleChoiceField(
                label=_("Only in these communes"),
                choices=[(each.code, each.name) for each in communes],
                widget=forms.CheckboxSelectMultiple,
                required=False,
            )

    def list_translations(self) -> list[tuple[str, Any, Any]]:
        return [(code, self[f"headline_{code}"], self[f"steps_{code}"]) for code, _name in self.others]

    @property
    def has_option_errors(self) -> bool:
        return bool({"description", "expires_at", "begins_at", "severity", "urgency", "certainty"} & set(self.errors))

    def find_unnamed_area(self) -> re.Match[str] | None:
        """Find a phrase such as "le secteur indiqué", which makes no sense unless the alert names an area."""
        return UNNAMED_AREA.search(f"{self['headline'].value() or ''} {self['steps'].value() or ''}")

    @property
    def has_translation_errors(self) -> bool:
        return any(name.startswith(("headline_", "steps_")) for name in self.errors)

    def format_languages(self) -> str:
        chosen = self["languages"].value() or []
        return ", ".join(name for code, name in [self.main, *self.others] if code == self.main[0] or code in chosen)

    def clean(self) -> dict[str, Any]:
        data: dict[str, Any] = super().clean() or self.cleaned_data
        lines = _split_steps(data.get("steps") or "")
        if not lines and not data.get("ready") and not {"steps", "ready"} & set(self.errors):
            self.add_error("ready", _("Enter at least one instruction."))
        if len(lines) + len(data.get("ready") or ()) > MAX_STEPS:
            self.add_error("steps", _("Enter eight instructions at most."))
        self.reject_blanks()
        data.update(dict.fromkeys(initial_data.list_stale_translations(self.initial, data), ""))
        self.clean_area(data)
        if not self.errors:
            data["draft"] = self.build_draft()
        return data

    def keep_chosen_area(self, data: dict[str, Any]) -> None:
        """Ignore the area fields that the choice of recipients hides, and require the one that it shows."""
        for choice, name in AREA_FIELDS.items():
            if choice != data["to"]:
                data[name] = ""
                self.errors.pop(name, None)
            elif not self.has_value(name, data.get(name)) and name not in self.errors:
                self.add_error(name, _("Enter the area to alert."))
        if data["to"] != "circle":
            self.errors.pop("radius", None)
        if data["to"] in ("circle", "polygon", "hazard"):
            data["communes"] = []

    def clean_area(self, data: dict[str, Any]) -> None:
        if data.get("to"):
            self.keep_chosen_area(data)
        data["circle"] = None
        data["covered_communes"] = []
        if data.get("hazard_zone"):
            data["polygon"] = shapes.format_alert_polygon(shapes.load_hazard_zone(data["hazard_zone"].geometry))
        typed = data.get("streets") or ""
        data["streets"] = []
        has_streets = data.get("to") in ("", None, "streets") and self.has_value("streets", typed)
        if sum(map(bool, (data.get("point"), data.get("polygon"), has_streets))) > 1:
            self.add_error(
                "polygon" if data.get("polygon") else "point", _("Choose only one: streets, a circle or a drawn area.")
            )
        elif data.get("polygon"):
            self.validate_polygon(data)
        elif data.get("point"):
            self.validate_circle(data)
        else:
            data["covered_communes"] = self.resolve_communes(data.get("communes") or ())
            if has_streets:
                self.validate_streets(data, typed)
        if "streets" not in self.errors:
            self.reject_unnamed_area(data)

    def validate_streets(self, data: dict[str, Any], typed: str) -> None:
        data["streets"] = self.read_rows(typed, limits=data["covered_communes"], known=self.list_known_streets())
        if not data["streets"] and "streets" not in self.errors:  # it must not go to the whole commune instead
            self.add_error("streets", _("Enter the area to alert."))

    def list_known_streets(self) -> list[Stretch]:
        return [] if "communes" in self.changed_data else list(self.initial.get("stretches", ()))

    def reject_unnamed_area(self, data: dict[str, Any]) -> None:
        has_address = data.get("point") and not points.parse_point(data["point"])
        if (found := self.find_unnamed_area()) and not (
            data["streets"] or data.get("communes") or has_address or data.get("hazard_zone")
        ):
            error = _(
                "The alert says “%(words)s” but names no area. List the streets, or name the area in the text instead."
            )
            self.add_error("streets" if data.get("to") in ("", "streets") else "to", error % {"words": found[0]})

    def reject_blanks(self) -> None:
        """Reject a prepared message that still has a blank to fill in, such as "[streets]"."""
        for name, value in list(self.cleaned_data.items()):
            if name.startswith(("headline", "steps")) and (blank := re.search(r"\[[^\]]*\]", value)):
                self.add_error(name, _("Replace %(blank)s, or remove its brackets.") % {"blank": blank[0]})

    def validate_polygon(self, data: dict[str, Any]) -> None:
        try:
            polygon = areas.parse_polygon(data["polygon"])
        except ValueError:
            self.add_error(
                "polygon",
                _("An area needs from 3 to %(limit)d corners that are not in a line.") % {"limit": areas.MAX_POINTS},
            )
            return
        data["polygon"] = areas.normalize_rings(data["polygon"])
        data["covered_communes"] = territories_queries.list_communes_in_polygon(self.place, polygon)
        if not data["covered_communes"]:
            self.add_error("polygon", _("This place is outside %(place)s.") % {"place": self.place.name})

    def validate_circle(self, data: dict[str, Any]) -> None:
        point = reader.find_point(data["point"], inside=self.place)
        if data.get("communes"):
            self.add_error("point", _("Select either communes or a circle around a place."))
        elif point is None:
            self.add_error("point", _("Place not found. Enter its address with the commune, or its coordinates."))
        elif not territories_queries.contains_point(self.place, *point):
            self.add_error("point", _("This place is outside %(place)s.") % {"place": self.place.name})
        else:
            data["circle"] = areas.Circle(*point, data.get("radius") or 1)
            data["covered_communes"] = queries.list_communes_in_circle(self.place, data["circle"])

    def resolve_communes(self, value: str | Sequence[str]) -> list[Territory]:
        if not isinstance(value, str):
            return list(territories_queries.list_communes(self.place).filter(code__in=value))
        found = []
        for name in filter(None, map(text.clean_line, value.replace("\n", ",").split(","))):
            inside = [
                each for each in territories_queries.search_places(name, inside=self.place).candidates if each.is_inside
            ]
            exact = [each for each in inside if each.is_exact] or inside
            if len(exact) != 1:
                self.add_error("communes", _("Commune “%(name)s” not found.") % {"name": name})
                return []
            found.append(exact[0].territory)
        return found

    def name_area(self) -> str:
        """Return the hazard zone's name, or the address at the centre of the circle."""
        data = self.cleaned_data
        if data.get("hazard_zone"):
            return str(data["hazard_zone"].name)
        return "" if points.parse_point(data["point"]) else str(data["point"])

    def build_draft(self) -> AlertDraft:
        data = self.cleaned_data
        return AlertDraft(
            uid=data["uid"],
            texts=self.build_texts(),
            event=data["event"],
            steps=data["ready"],
            begins_at=data["begins_at"] or clock.now(),
            expires_at=data["expires_at"],
            communes=data["covered_communes"],
            circle=str(data["circle"] or ""),
            exclusions=[self.evacuated[key] for key in data["without"]],
            centre=self.name_area(),
            **{name: data[name] for name in ("urgency", "severity", "certainty", "polygon", "streets", "is_silent")},
        )

    def build_texts(self) -> list[dict[str, Any]]:
        data = self.cleaned_data
        main = self.build_text(self.main[0], data["headline"], data["steps"], data["description"])
        others = [
            self.build_text(code, data[f"headline_{code}"], data[f"steps_{code}"], "")
            for code, _name in self.others
            if code in data["languages"] or data[f"headline_{code}"] or data[f"steps_{code}"]
        ]
        for other in others:
            if data["headline"] and not data[f"headline_{other['language']}"]:
                other["lacks_headline"] = True  # the untranslated custom headline may hold an instruction
        return [main, *others]

    def build_text(self, language: str, headline: str, steps: str, description: str) -> dict[str, Any]:
        data = self.cleaned_data
        event = phrases.get_event_label(data["event"], language)
        streets = [each.label for each in data["streets"]]
        places = [self.name_area()] if data["polygon"] and self.name_area() else streets
        default = initial_data.build_default_headline(event, places, data["covered_communes"], self.place, language)
        return {
            "language": language,
            "event": event,
            "headline": headline or default,
            "description": description,
            "steps": [*phrases.list_step_labels(data["ready"], language), *_split_steps(steps)],
        }


class ApprovalForm(forms.Form):
    seen = forms.DateTimeField()  # the draft's `written_at`, to detect an edit made while the approver was reading
    override_reason = TextField(required=False)
    shelter = forms.Field(widget=forms.MultipleHiddenInput, required=False)  # full or closed, and accepted as such

    def clean_shelter(self) -> list[int]:
        return [parse_int(each, 0) for each in self.cleaned_data["shelter"] or ()]


def _split_steps(value: str) -> list[str]:
    return [line for each in value.splitlines() if (line := BULLET.sub("", text.clean_line(each)))]
