"""A form that is sent twice saves once, and other content under the same key is never dropped."""

from uuid import uuid4

import pytest
from django import forms
from django.core.files.uploadedfile import SimpleUploadedFile
from django.http import QueryDict

from boucle.foundation.core.form_keys import FormKeyField

KEY = uuid4()


class NoteForm(forms.Form):
    form_key = FormKeyField()


def clean(query, key=KEY, **files):
    form = NoteForm(QueryDict(f"form_key={key}&{query}"), files)
    assert form.is_valid()
    return form.cleaned_data["form_key"]


def test_the_same_answers_have_one_key():
    assert clean("a=1&b=2&csrfmiddlewaretoken=x") == clean("b=2&a=1&c=&csrfmiddlewaretoken=y&proof=z")


def test_other_answers_buttons_files_or_pages_have_other_keys():
    photos = [SimpleUploadedFile("image.jpg", content) for content in (b"a", b"ab")]
    keys = [clean("a=1"), clean("a=2"), clean("a=2&a=1"), clean("a=1&do=close"), clean("a=1", uuid4())]
    keys += [clean("a=1", photo=photo) for photo in photos]
    assert len(set(keys)) == len(keys)


@pytest.mark.parametrize("key", ["", "damaged"])
def test_a_form_without_a_usable_key_is_saved_each_time(key):
    assert clean("a=1", key) != clean("a=1", key)


def test_a_form_that_is_shown_again_keeps_the_key_of_its_page():
    assert str(KEY) in str(NoteForm({"form_key": str(KEY), "a": "1"}))
