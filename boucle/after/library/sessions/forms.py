"""Forms of a live session, and of a published session's profiles."""

from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.after.library import queries
from boucle.after.library.enums import Licence
from boucle.after.library.models import Article
from boucle.foundation.core import clock
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.together.directory.forms import ProfileField

MAX_NOTICE = timedelta(days=2 * 365)
NOTE_TYPES = (
    ("lead", pgettext_lazy("note", "Lead")),
    ("fieldwork", pgettext_lazy("note", "Fieldwork")),
    ("reference", pgettext_lazy("note", "Resource")),
)


class SessionForm(forms.Form):
    title = LineField(label=_("Theme"), max_length=120)
    day = DateField(label=_("Date"), initial=clock.today)
    introduction = TextField(label=_("Opening question"), required=False, max_length=4000, widget=textarea(4))
    organiser = ProfileField(label=_("Organiser’s profile"))
    licence = forms.ChoiceField(
        label=_("Licence granted by its authors"), choices=Licence.choices[::-1], required=False
    )

    def clean_day(self) -> date:
        day: date = self.cleaned_data["day"]
        if day > clock.today() + MAX_NOTICE:
            raise forms.ValidationError(_("This date is more than two years away: check the year."))
        return day


class NewSessionForm(SessionForm):
    key = FormKeyField()


class SpeakerForm(forms.Form):
    key = FormKeyField(edits=True)
    name = LineField(label=_("First name and surname"), min_length=2, max_length=120)
    role = LineField(
        label=_("Position and organisation"),
        help_text=_("Published even without the name."),
        max_length=200,
        required=False,
    )
    agreed = forms.BooleanField(label=_("Agrees to be named, and linked to the profile below"), required=False)
    profile = ProfileField()


class NoteForm(forms.Form):
    key = FormKeyField(edits=True)
    note = TextField(label=pgettext_lazy("note", "Note"), max_length=4000, widget=textarea(3))
    variety = forms.ChoiceField(label=_("Type"), choices=NOTE_TYPES)
    part = LineField(label=_("Sub-theme"), required=False, max_length=160)

    def __init__(self, *args: Any, session: dict[str, Any], **options: Any) -> None:
        super().__init__(*args, **options)
        choices = [("", "—"), *((each["key"], each["name"]) for each in session["speakers"])]
        self.fields["by"] = forms.ChoiceField(label=pgettext_lazy("note", "Speaker"), choices=choices, required=False)
        self.fields["note"].widget.attrs["autofocus"] = not self.is_bound


class ProfilesForm(forms.Form):
    def __init__(self, *args: Any, session: Article, **options: Any) -> None:
        super().__init__(*args, **options)
        for position, speaker in enumerate(queries.list_speakers(session)):
            if speaker.name:
                self.fields[f"speaker_{position}"] = ProfileField(label=speaker.name, initial=speaker.profile)
        self.fields["organiser"] = ProfileField(label=_("Organiser’s profile"), initial=queries.find_organiser(session))

    def clean(self) -> dict[str, Any]:
        data = dict(self.cleaned_data)
        organiser = data.pop("organiser", None)
        return {
            "organiser": organiser,
            "by_position": {int(name.removeprefix("speaker_")): data[name] for name in data},
        }
