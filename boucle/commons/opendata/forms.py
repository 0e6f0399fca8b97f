"""Import forms: upload a file, then map its columns, categories and places."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.commons.opendata.actions.runs import ImportChoices
from boucle.commons.opendata.enums import Stage
from boucle.commons.opendata.models import ImportRun
from boucle.commons.opendata.queries import imports
from boucle.commons.opendata.queries.communes import LEADING_CODE, CommuneResolver
from boucle.foundation.core.languages import get_country
from boucle.foundation.files import forms as files_forms
from boucle.foundation.situations import queries as situations_queries
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

MAX_UPLOAD_BYTES = 50 * 1024 * 1024
LICENCES = (
    ("etalab-2.0", gettext_lazy("Licence Ouverte 2.0")),
    ("ODbL-1.0", "ODbL 1.0 (OpenStreetMap)"),
    ("CC-BY-4.0", "CC BY 4.0"),
    ("CC0-1.0", "CC0 1.0"),
)


class UploadForm(forms.Form):
    file = files_forms.SpreadsheetField(
        max_bytes=MAX_UPLOAD_BYTES,
        label=gettext_lazy("File"),
        help_text=gettext_lazy("A spreadsheet (xlsx, xls, ods), CSV, GeoJSON, KML or a JSON list. At most 50 MB."),
        widget=forms.FileInput(attrs={"accept": f"{files_forms.SPREADSHEET_EXTENSIONS},.json,.geojson,.kml,.kmz,.zip"}),
        required=False,
        error_messages={"too_large": gettext_lazy("The file is larger than 50 MB: split it.")},
    )
    url = forms.CharField(
        label=gettext_lazy("Or the URL of a partner’s file"),
        help_text=gettext_lazy("It can then be followed: Boucle imports it again when it changes."),
        required=False,
        max_length=900,
        widget=forms.URLInput,
    )
    situation = forms.ModelChoiceField(
        label=gettext_lazy("Related situation"),
        queryset=Situation.objects.none(),
        required=False,
        empty_label=gettext_lazy("None: permanent listings"),
    )
    kind = forms.ChoiceField(label=gettext_lazy("Listing type"))
    sheet = forms.CharField(
        label=gettext_lazy("Sheet of the workbook"),
        help_text=gettext_lazy("Left empty, the sheet that looks most like a list is read."),
        required=False,
        max_length=100,
    )

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        active = situations_queries.list_active_situations(territory)
        situation = self.fields["situation"]
        kind = self.fields["kind"]
        assert isinstance(situation, forms.ModelChoiceField)
        assert isinstance(kind, forms.ChoiceField)
        situation.queryset = Situation.objects.filter(pk__in=[each.pk for each in active])
        situation.initial = active[0].pk if active else None
        kind.choices = [(each.code, each.plural) for each in imports.list_importable_kinds()]

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        if not cleaned.get("file") and not cleaned.get("url") and not self.errors:
            self.add_error("file", _("Choose the file to import."))
        return cleaned


class MappingForm(files_forms.ColumnMappingForm):
    source = forms.CharField(
        label=gettext_lazy("Data source"),
        help_text=gettext_lazy(
            "Shown on every listing. Reuse the same name so that rows already imported are recognised."
        ),
        max_length=200,
    )
    licence = forms.ChoiceField(
        label=gettext_lazy("Licence of the data"), choices=LICENCES, initial=lambda: get_country().licence.code
    )
    default_theme = forms.ChoiceField(
        label=gettext_lazy("Theme of this list"),
        help_text=gettext_lazy("It replaces the guessed themes."),
        required=False,
    )
    publishes = forms.BooleanField(
        label=gettext_lazy("Publish immediately: I have checked this data"),
        help_text=gettext_lazy("Otherwise the rows go to the referents, like any proposal."),
        required=False,
    )
    publishes_personal_data = forms.BooleanField(
        label=gettext_lazy("Also publish the personal details listed by the trial: these people have agreed"),
        help_text=gettext_lazy("Otherwise these rows go to the referents."),
        required=False,
    )
    confirms_columns = forms.BooleanField(
        label=gettext_lazy("Several columns give a place: I have chosen the right ones"),
        help_text=gettext_lazy("Otherwise these rows go to the referents."),
        required=False,
    )
    hours = forms.TypedChoiceField(
        label=gettext_lazy("Download the file again"),
        help_text=gettext_lazy("New and changed rows are imported with these choices. Removed rows are flagged."),
        choices=[
            (24, gettext_lazy("Every day")),
            (1, gettext_lazy("Every hour")),
            (168, gettext_lazy("Every week")),
            (0, gettext_lazy("Never")),
        ],
        coerce=int,
    )

    def __init__(self, *args: Any, run: ImportRun, is_disputed: bool = True, **options: Any) -> None:
        mapping = {column: run.mapping.get(column, "") for column in run.columns}
        targets = {"": _("left out, never shown"), **imports.get_column_targets(run.kind)}
        super().__init__(*args, mapping=mapping, targets=targets, **options)
        self.run = run
        if run.stage != Stage.DRY_RUN_DONE or not run.rows.filter(has_personal_data=True).exists():
            # This option is offered only once the personal data has been previewed.
            del self.fields["publishes_personal_data"]
        if not run.rivals or not is_disputed:
            del self.fields["confirms_columns"]
        if run.followed is None:
            del self.fields["hours"]
        elif run.stage != Stage.READ:
            self.fields["hours"].initial = run.followed.hours
        for name in ("source", "licence", "default_theme", "publishes"):
            self.fields[name].initial = getattr(run, name)
        self.categories = [category for category in run.themes if category]  # `default_theme` covers the other rows
        themes = _list_theme_choices(run.situation)
        self.guessed = imports.list_guessed_themes(run)
        for index, category in enumerate(self.categories):
            self.fields[f"theme_{index}"] = forms.ChoiceField(
                label=category,
                help_text=_("guessed, to be checked") if category in self.guessed else "",
                choices=themes,
                required=False,
                initial=run.themes[category],
            )
        self.places = list(run.places)
        resolver = CommuneResolver(run.territory, {})
        for index, place_name in enumerate(self.places):
            self.fields[f"place_{index}"] = forms.CharField(
                label=place_name, required=False, max_length=120, initial=run.places[place_name]
            )
            if LEADING_CODE.fullmatch(place_name) and (both := resolver.resolve("", place_name).options):
                offered = [(each.label, each.label) for each in both if each.is_inside]
                self.fields[f"place_{index}"].widget = forms.Select(choices=[("", _("A referent decides")), *offered])
        default = self.fields["default_theme"]
        assert isinstance(default, forms.ChoiceField)
        default.choices = [("", _("Guess it for each row, or else reject the row")), *themes[1:]]

    def theme_fields(self) -> list[forms.BoundField]:
        return [self[f"theme_{index}"] for index, _category in enumerate(self.categories)]

    def place_fields(self) -> list[forms.BoundField]:
        return [self[f"place_{index}"] for index, _name in enumerate(self.places)]

    def clean(self) -> dict[str, Any]:
        cleaned: dict[str, Any] = super().clean() or self.cleaned_data
        titles = {"title"} if "title" in self.run.mapping.values() else {"title", "theme"}  # a list may have no names
        if titles.isdisjoint(self.get_mapping().values()):
            raise forms.ValidationError(_("Select the column that contains the title."))
        is_previewed = all(self.run.mapping.get(column, "") == target for column, target in self.get_mapping().items())
        if cleaned.get("publishes_personal_data") and "go" in self.data and not is_previewed:
            self.add_error("publishes_personal_data", _("The columns have changed: run the trial again first."))
        return cleaned

    def get_import_choices(self) -> ImportChoices:
        cleaned = self.cleaned_data
        themes = {category: cleaned[f"theme_{index}"] for index, category in enumerate(self.categories)}
        if cleaned["default_theme"] not in ("", self.run.default_theme):
            themes |= {category: "" for category in self.guessed if themes[category] == self.run.themes[category]}
        return ImportChoices(
            columns=self.get_mapping(),
            themes=themes,
            places={place_name: cleaned[f"place_{index}"].strip() for index, place_name in enumerate(self.places)},
            default_theme=cleaned["default_theme"],
            source=cleaned["source"],
            licence=cleaned["licence"],
            confirms_columns=cleaned.get("confirms_columns", not self.run.rivals),
            publishes=cleaned["publishes"],
            publishes_personal_data=cleaned.get("publishes_personal_data", False),
        )


def _list_theme_choices(situation: Situation | None) -> list[tuple[str, str]]:
    offered = situations_queries.build_theme_choices(situations_queries.list_offered_themes(situation), indent="– ")
    return [("", _("the theme of this list")), *offered]
