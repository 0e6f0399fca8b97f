"""Forms of a field survey."""

import zlib
from collections.abc import Iterable
from typing import Any

from django import forms
from django.utils.translation import gettext_lazy as _

from boucle.foundation.core import clock, text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import DateField, LineField, TextField, textarea
from boucle.foundation.core.form_keys import FormKeyField
from boucle.together.consultations.models import Interview, InterviewAnswer, Passage, Survey, SurveyQuestion, SurveySite
from boucle.together.consultations.surveys import queries

MAX_LINE_LENGTH, MAX_NOTES_LENGTH = 300, 20_000
STARTER_QUESTIONS = (
    _("Tell me about the last crisis that you went through here."),
    _("What information did you lack, and who had it?"),
    _("What did residents manage by themselves, and with which tools?"),
    _("What changed in your work or your daily life?"),
    _("Who decided, and who should have been involved?"),
)


class LinesField(TextField):
    def clean(self, value: Any) -> list[str]:
        lines = [line for line in map(text.clean_line, super().clean(value).splitlines()) if line]
        if any(len(line) > MAX_LINE_LENGTH for line in lines):
            message = _("Keep each line to %(most)d characters.")
            raise forms.ValidationError(message % {"most": MAX_LINE_LENGTH})
        return lines


class SurveyForm(forms.Form):
    title = LineField(label=_("Title"), max_length=120)
    purpose = TextField(label=_("Purpose of the survey"), max_length=2000, widget=textarea(3))
    sites = LinesField(label=_("Sites to compare"), help_text=_("One name per line."), widget=textarea(3))
    questions = LinesField(
        label=_("Survey grid"),
        help_text=_("One question per line. Leave empty to import a file."),
        required=False,
        initial=lambda: "\n".join(map(str, STARTER_QUESTIONS)),
        widget=textarea(8),
    )
    form_key = FormKeyField()


class GridForm(SurveyForm):
    def __init__(self, *, survey: Survey, **options: Any) -> None:
        super().__init__(initial={"title": survey.title, "purpose": survey.purpose, "questions": ""}, **options)
        del self.fields["form_key"]
        self.fields["questions"].help_text = _("Enter one question per line.")
        self.rows: dict[str, SurveySite | SurveyQuestion] = {}
        self._add_rows("sites", survey.sites.all(), _("Survey site"), _("Sites to add"))
        self._add_rows("questions", survey.questions.all(), _("Question"), _("Questions to add"))

    def _add_rows(self, name: str, rows: Iterable[SurveySite | SurveyQuestion], label: Any, more: Any) -> None:
        for number, row in enumerate(rows, 1):
            self.rows[f"{name}_{row.pk}"] = row
            self.fields[f"{name}_{row.pk}"] = LineField(
                label=f"{label} {number}", initial=row.text, max_length=MAX_LINE_LENGTH, required=False
            )
        field = self.fields[name] = self.fields.pop(name)  # moves it after its rows
        field.label = more
        field.required = False

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        texts = {name: data.pop(name, "") for name in self.rows}
        # A row that was not posted was added by a colleague meanwhile, not emptied.
        return data | {"reworded": {row: texts[name] for name, row in self.rows.items() if name in self.data}}


def name_answer_field(question: SurveyQuestion) -> str:
    """The name depends on the wording, so that an answer typed earlier is never filed under another question."""
    return f"answer_{question.pk}_{zlib.crc32(question.text.encode()):x}"


class InterviewForm(forms.Form):
    held_on = DateField(label=_("Date of the interview"), initial=clock.today)
    name = LineField(
        label=_("Person interviewed"),
        help_text=_("This field stays private. Answers are exported as typed."),
        max_length=80,
        required=False,
    )
    role = LineField(label=_("Occupation or organisation"), max_length=120, required=False)
    has_consent = forms.BooleanField(
        label=_("The person agrees to their answers being used in the synthesis"), required=False
    )
    may_quote = forms.BooleanField(label=_("They also agree to be quoted anonymously"), required=False)
    consent_proof = LineField(
        label=_("How consent was given"),
        help_text=_("Required with consent: signed form, oral agreement…"),
        max_length=200,
        required=False,
    )
    version = forms.IntegerField(widget=forms.HiddenInput, initial=0)
    form_key = FormKeyField(per_row=True)  # names the interview, whose version detects other content

    def __init__(self, *, survey: Survey, interview: Interview | None, **options: Any) -> None:
        super().__init__(**options)
        self.fields["site"] = forms.ModelChoiceField(
            survey.sites.all(), label=_("Survey site"), widget=forms.RadioSelect
        )
        self.questions = {name_answer_field(question): question for question in survey.questions.all()}
        for name, question in self.questions.items():
            self.fields[name] = TextField(
                label=question.text, max_length=MAX_NOTES_LENGTH, required=False, widget=textarea(4)
            )
        # The grid may have changed while this interview waited on a phone.
        self.orphans = [name for name in self.data if name.startswith("answer_") and name not in self.questions]
        for name in self.orphans:
            self.fields[name] = TextField(label=_("Former question"), required=False, widget=textarea(4))
        self.order_fields(["site", "held_on", "name", "role", *self.questions, *self.orphans])
        if interview:
            stored = interview.answers.select_related("question")
            answers = {name_answer_field(answer.question): answer.text for answer in stored}
            self.initial = {**forms.model_to_dict(interview), **answers, "has_consent": bool(interview.consent_at)}

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        if data["may_quote"] and not data["has_consent"]:
            self.add_error("has_consent", _("A quote also needs this consent."))
        elif data["has_consent"] and not data.get("consent_proof"):
            self.add_error("consent_proof", _("Say how consent was given."))
        for name in self.orphans:
            if data.pop(name, ""):
                self.add_error(name, _("This question was reworded or removed. Move its answer, or delete it."))
        answers = {question: data.pop(name, "") for name, question in self.questions.items()}
        return data | {"answers": answers}


class CodingForm(forms.Form):
    """A passage and a code for each answer. Every button saves them all."""

    def __init__(self, *, interview: Interview, **options: Any) -> None:
        super().__init__(**options)
        self.answers = list(interview.answers.select_related("question").prefetch_related("passages"))
        for answer in self.answers:
            self.fields[f"passage_{answer.pk}"] = LineField(label=_("Passage"), max_length=2000, required=False)
            self.fields[f"position_{answer.pk}"] = forms.IntegerField(
                min_value=0, required=False, widget=forms.HiddenInput
            )
            self.fields[f"code_{answer.pk}"] = LineField(
                label=_("Code, new or existing"),
                max_length=120,
                required=False,
                widget=forms.TextInput({"list": "codes"}),
            )

    def rows(
        self,
    ) -> list[tuple[InterviewAnswer, list[tuple[str, bool]], forms.BoundField, forms.BoundField, forms.BoundField]]:
        return [
            (
                each,
                queries.split_answer(each),
                self[f"passage_{each.pk}"],
                self[f"position_{each.pk}"],
                self[f"code_{each.pk}"],
            )
            for each in self.answers
        ]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        rows = [(each, data.get(f"code_{each.pk}"), data.get(f"passage_{each.pk}")) for each in self.answers]
        return {
            "codings": [(answer, code, passage) for answer, code, passage in rows if code or passage],
            "positions": {each: data.get(f"position_{each.pk}") for each in self.answers},
        }


class PassageForm(forms.Form):
    code = LineField(label=_("Code"), max_length=120)
    renames_all = forms.BooleanField(label=_("Rename or merge this code in every interview"), required=False)
    is_quoted = forms.BooleanField(label=_("Quote this passage in the synthesis"), required=False)
    quote = LineField(label=_("Anonymised text"), max_length=600, required=False, widget=textarea(3))

    def __init__(self, *, passage: Passage, **options: Any) -> None:
        initial = {
            "code": passage.code,
            "is_quoted": bool(passage.quote),
            "quote": passage.quote or fit(Passage, "quote", passage.excerpt),
        }
        super().__init__(initial=initial, **options)
        if not passage.answer.interview.may_quote:
            del self.fields["is_quoted"], self.fields["quote"]

    def clean(self) -> dict[str, Any]:
        data = self.cleaned_data
        return data if data.pop("is_quoted", False) else data | {"quote": ""}


class SynthesisForm(forms.Form):
    synthesis = TextField(
        label=_("What the sites share, and what sets them apart"), max_length=20_000, required=False, widget=textarea(8)
    )
    is_public = forms.BooleanField(label=_("Publish this text, the counts and the chosen quotes"), required=False)
