"""Forms of a notebook and of its entries."""

from typing import Any

from django import forms
from django.utils.translation import gettext_lazy

from boucle.after.library.articles.forms import ArticleForm
from boucle.after.library.enums import AgeRange
from boucle.after.library.models import Notebook
from boucle.foundation.core.fields import LineField, textarea
from boucle.foundation.core.forms import ModelForm

SHEET_FIELDS = ("title", "text", "link")


class NewNotebookForm(ModelForm):
    class Meta(ModelForm.Meta):
        model = Notebook
        fields = ["title", "introduction"]
        labels = {
            "title": gettext_lazy("Notebook title"),
            "introduction": gettext_lazy("Subject and audience"),
        }
        widgets = {"introduction": textarea(5)}
        error_messages = {"title": {"required": gettext_lazy("Enter the notebook title.")}}


class NotebookForm(NewNotebookForm):
    class Meta(NewNotebookForm.Meta):
        fields = ["title", "introduction", "is_open"]
        labels = {**NewNotebookForm.Meta.labels, "is_open": gettext_lazy("Visible to the public")}


class SearchForm(forms.Form):
    q = LineField(label=gettext_lazy("Title or reference"), max_length=120)


class PlacementForm(forms.Form):
    ages = forms.MultipleChoiceField(
        label=gettext_lazy("Age of the child"),
        help_text=gettext_lazy("Tick none if it suits every age."),
        choices=AgeRange.choices,
        required=False,
        widget=forms.CheckboxSelectMultiple,
    )
    chapter = LineField(label=gettext_lazy("Chapter"), required=False, max_length=120)
    why = LineField(label=gettext_lazy("Reason for selection"), required=False, max_length=500)

    def __init__(self, *args: Any, notebook: Notebook, **options: Any) -> None:
        super().__init__(*args, **options)
        if not notebook.has_ages:
            del self.fields["ages"]


class EntryForm(PlacementForm):
    field_order = ["reference"]
    reference = LineField(
        label=gettext_lazy("Item reference"),
        max_length=20,
        error_messages={"required": gettext_lazy("Copy the reference from the item’s page.")},
    )


class SheetForm(PlacementForm):
    """An entry together with the library article that it shows."""

    field_order = SHEET_FIELDS
    title, text, link = (ArticleForm.base_fields[name] for name in SHEET_FIELDS)
    seen = forms.IntegerField(required=False, widget=forms.HiddenInput)
