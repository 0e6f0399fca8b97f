"""The form that adds a hazard zone, drawn or uploaded."""

from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.town.exposure import engine
from boucle.foundation.core import tiles
from boucle.foundation.core.errors import TranslatableError
from boucle.foundation.core.fields import DocumentField, LineField
from boucle.foundation.situations.enums import Hazard
from boucle.foundation.territories.engine import outlines
from boucle.foundation.territories.models import Territory

MAX_DISTANCE_METRES = 100_000  # beyond the territory's own radius


class ZoneForm(forms.Form):
    name = LineField(label=pgettext_lazy("entry", "Name"), max_length=120)
    hazard = forms.ChoiceField(label=gettext_lazy("Hazard"), choices=Hazard.choices, initial=Hazard.FLOOD)
    file = DocumentField(
        label=gettext_lazy("GeoJSON file"),
        help_text=gettext_lazy("Instead of drawing. All its polygons form one zone."),
        required=False,
        widget=forms.FileInput(attrs={"accept": ".geojson,.json"}),
    )
    drawing = forms.CharField(required=False, widget=forms.HiddenInput)
    is_public = forms.BooleanField(label=gettext_lazy("Show it to residents"), required=False)

    def __init__(self, *args: Any, territory: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        self.territory = territory

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        file = data.pop("file", None)
        drawing = data.pop("drawing", "")
        if self.errors:
            return data
        if bool(file) == bool(drawing):
            raise forms.ValidationError(_("Either draw the zone on the map, or choose a GeoJSON file."))
        try:
            geometry = engine.parse_zone(file.read() if file else drawing.encode())
        except TranslatableError as error:
            raise forms.ValidationError(_(error.message)) from error
        if self._is_far(outlines.compute_box(geometry)):
            message = _("This zone is far from the territory. Check that longitude comes before latitude.")
            raise forms.ValidationError(message)
        return {**data, "geometry": geometry}

    def _is_far(self, box: tiles.Box) -> bool:
        lat, lon = self.territory.lat, self.territory.lon
        if lat is None or lon is None:
            return False
        nearest = min(max(lat, box.south), box.north), min(max(lon, box.west), box.east)
        return tiles.distance_metres(lat, lon, *nearest) > MAX_DISTANCE_METRES + 2 * (self.territory.radius or 0)
