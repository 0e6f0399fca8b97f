"""Forms of a live session, and of a published session's profiles."""

from collections.abc import Sequence
from datetime import date, timedelta
from typing import Any

from django import forms
from django.utils.html import format_html, format_html_join
from django.utils.safestring import SafeString
from django.utils.translation import gettext_lazy as _
from django.utils.translation import pgettext_lazy

from boucle.after.library import queries
from boucle.after.library.enums import ArticleType, Licence
from boucle.after.library.models import Article, Draft
from boucle.after.library.sessions import synthesis
from boucle.foundation.core import clock
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.foundation.territories.models import Territory
from boucle.together.directory.forms import ProfileField

MAX_NOTICE = timedelta(days=2 * 365)
NOTE_TYPES = (
    ("lead", pgettext_lazy("note", "Lead")),
    ("fieldwork", pgettext_lazy("note", "Fieldwork")),
    ("question", pgettext_lazy("note", "Question for researchers")),
    ("reference", pgettext_lazy("note", "Resource")),
)


class TopicInput(forms.TextInput):
    """Suggests the themes in use, so that sessions share them."""

    def __init__(self, topics: Sequence[str]) -> None:
        super().__init__({"autocomplete": "off"})
        self.topics = topics

    def render(self, name: str, value: Any, attrs: Any = None, renderer: Any = None) -> SafeString:
        field = super().render(name, value, {**(attrs or {}), "list": f"{name}-topics"}, renderer)
        options = format_html_join("", '<option value="{}">', ((each,) for each in self.topics))
        return format_html('{}<datalist id="{}-topics">{}</datalist>', field, name, options)


def _build_topic_field(topics: Sequence[str], label: Any, help_text: Any = "", initial: str = "") -> LineField:
    return LineField(
        label=label, help_text=help_text, initial=initial, required=False, max_length=120, widget=TopicInput(topics)
    )


class SessionForm(forms.Form):
    field_order = ("title", "topic")
    title = LineField(label=_("Title"), max_length=120)
    day = DateField(label=_("Date"), initial=clock.today)
    introduction = TextField(label=_("Opening question"), required=False, max_length=4000, widget=textarea(4))
    organiser = ProfileField(label=_("Organiser’s profile"))
    licence = forms.ChoiceField(
        label=_("Licence granted by its authors"), choices=Licence.choices[::-1], required=False
    )

    def __init__(self, *args: Any, place: Territory, **options: Any) -> None:
        super().__init__(*args, **options)
        hint = _("The synthesis gathers the sessions that share it. Empty: the title.")
        self.fields["topic"] = _build_topic_field(synthesis.list_topics(place), _("Research theme"), hint)
        self.order_fields(self.field_order)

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

    def __init__(self, *args: Any, draft: Draft, **options: Any) -> None:
        super().__init__(*args, **options)
        session = draft.found["sessions"][0]
        self.fields["topic"] = _build_topic_field(
            synthesis.list_topics(draft.territory), _("Theme, if not the session’s")
        )
        choices = [("", "—"), *((each["key"], each["name"]) for each in session["speakers"])]
        self.fields["by"] = forms.ChoiceField(label=pgettext_lazy("note", "Speaker"), choices=choices, required=False)
        self.fields["note"].widget.attrs["autofocus"] = not self.is_bound


class TopicsForm(forms.Form):
    """An article's theme. A session also has one field for each sub-theme of its notes."""

    def __init__(self, *args: Any, article: Article, **options: Any) -> None:
        super().__init__(*args, **options)
        topics = synthesis.list_topics(article.contribution.territory)
        self.classified = {"topic": [article]}
        self.fields["topic"] = _build_topic_field(topics, _("Research theme"), initial=article.topic)
        by_part: dict[str, list[Article]] = {}
        for each in article.parts.exclude(part="").exclude(type=ArticleType.SESSION).order_by("position", "pk"):
            by_part.setdefault(each.part, []).append(each)
        for part, notes in by_part.items():
            name = f"part_{notes[0].pk}"
            self.classified[name] = notes
            self.fields[name] = _build_topic_field(topics, part, _("Empty: the session’s theme."), notes[0].topic)

    def clean(self) -> dict[str, Any]:
        changed = (name for name in self.changed_data if name in self.cleaned_data)
        return {"topics": {each: self.cleaned_data[name] for name in changed for each in self.classified[name]}}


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
