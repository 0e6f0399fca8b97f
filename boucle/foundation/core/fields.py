"""Shared form fields and widgets. Text fields strip NUL, bidi control characters and surrounding whitespace."""

from datetime import UTC, datetime
from typing import Any

from django import forms
from django.core.files import File
from django.utils import dateparse, timezone
from django.utils.translation import gettext as _

from boucle.foundation.core import clock, images, params, phones, text


def textarea(rows: int) -> forms.Textarea:
    return forms.Textarea(attrs={"rows": rows})


class DateField(forms.DateField):
    widget = forms.DateInput(attrs={"type": "date"}, format="%Y-%m-%d")


class DateTimeField(forms.DateTimeField):
    """A datetime field that accepts the repeated hour at the end of summer time. Django's field rejects that hour.

    An ambiguous time is read as its next occurrence or, with `is_past`, as its most recent occurrence.
    """

    widget = forms.DateTimeInput(attrs={"type": "datetime-local"}, format="%Y-%m-%dT%H:%M")

    def __init__(self, *, is_past: bool = False, **options: Any) -> None:
        super().__init__(**options)
        self.is_past = is_past

    def to_python(self, value: Any) -> datetime | None:
        try:
            return super().to_python(value)
        except forms.ValidationError as error:
            naive = dateparse.parse_datetime(str(value).strip()) if error.code == "ambiguous_timezone" else None
            if naive is None:
                raise
            zone = timezone.get_current_timezone()
            first, second = (naive.replace(tzinfo=zone, fold=fold).astimezone(UTC) for fold in (0, 1))
            if first > second:  # the hour that is skipped in spring
                raise
            return second if (second if self.is_past else first) <= clock.now() else first


class LineField(forms.CharField):
    def to_python(self, value: Any) -> str:
        return text.clean_line(super().to_python(value) or "")


class TextField(forms.CharField):
    widget = forms.Textarea

    def to_python(self, value: Any) -> str:
        return text.clean(super().to_python(value) or "")


class FlagField(forms.Field):
    """Whether a button was pressed or a box ticked, whatever its value."""

    def to_python(self, value: Any) -> bool:
        return value is not None


class IdField(forms.Field):
    """A row's id or a version number: 0, which matches no row, if it is malformed, and None if it was not posted."""

    def to_python(self, value: Any) -> int | None:
        return None if value is None else params.parse_int(value, 0)


class ListField(forms.Field):
    """The values of the ticked boxes. The view matches them with what it offered."""

    widget = forms.MultipleHiddenInput

    def to_python(self, value: Any) -> list[str]:
        return [text.clean_line(each) for each in value or ()]


class EmailField(forms.EmailField):
    def to_python(self, value: Any) -> str:
        return text.clean_email(super().to_python(value) or "")


class URLField(forms.URLField):
    def __init__(self, **options: Any) -> None:
        super().__init__(assume_scheme="https", **options)

    def to_python(self, value: Any) -> str:
        return super().to_python(text.clean_line(value or "")) or ""


class PhoneField(LineField):
    """Validates one or more phone numbers and returns them as written. An unchanged initial value is accepted.

    A number without a calling code is assumed to be in the country given by the form's `phone_country` attribute. The
    default is France or Belgium. With `allows_short`, also accept short numbers such as 112 or 3114.
    """

    widget = forms.TextInput(attrs={"type": "tel"})
    bound: forms.BoundField | None = None

    def __init__(self, *, allows_short: bool = False, max_length: int = 30, **options: Any) -> None:
        super().__init__(max_length=max_length, **options)
        self.allows_short = allows_short

    def get_bound_field(self, form: forms.BaseForm, field_name: str) -> forms.BoundField:
        self.bound = super().get_bound_field(form, field_name)  # each form has its own copy of the field
        return self.bound

    def validate(self, value: str) -> None:
        super().validate(value)
        if not value or (self.bound is not None and value == self.to_python(self.bound.initial)):
            return
        country = "" if self.bound is None else getattr(self.bound.form, "phone_country", "")
        if phones.is_acceptable(value, country, allows_short=self.allows_short):
            return
        if any(map(str.isdigit, value)):
            message = _("This number is incomplete or has too many digits. If it is foreign, add its country code.")
        else:
            message = _("Enter a phone number, in digits.")
        raise forms.ValidationError(message, code="invalid")


class UncheckedPhoneField(LineField):
    """A phone field without validation, so that staff on a call can save an incomplete number."""

    widget = forms.TextInput(attrs={"type": "tel"})

    def __init__(self, **options: Any) -> None:
        super().__init__(max_length=100, **options)


class ImageField(forms.FileField):
    """File field that returns the image re-encoded without metadata, or None."""

    widget = forms.FileInput(attrs={"accept": "image/jpeg,image/png,image/webp"})

    def __init__(self, *, max_side: int = images.MAX_SIDE_PIXELS, **options: Any) -> None:
        super().__init__(**options)
        self.max_side = max_side

    def clean(self, data: Any, initial: Any = None) -> images.EncodedImage | None:
        file: File[bytes] | None = super().clean(data, initial)
        if not file:
            return None
        try:
            return images.reencode(file, self.max_side)
        except images.ImageError as error:
            raise forms.ValidationError(_(error.message)) from error


class DocumentField(forms.FileField):
    MAX_MEGABYTES = 30

    def validate(self, value: Any) -> None:
        super().validate(value)
        if value and value.size > self.MAX_MEGABYTES * 1_000_000:
            message = _("This file is larger than %(limit)s MB. Compress its images, or split it.")
            raise forms.ValidationError(message, "too_large", {"limit": self.MAX_MEGABYTES})
