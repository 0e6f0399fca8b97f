"""Run an action from a view, turning its errors into form errors or flash messages."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest

from boucle.foundation.core import form_pages
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.form_pages import Result, Saved

# Defined in `core`, because `accounts` cannot import this package.
STATUS_INVALID, STATUS_CONFLICT = form_pages.STATUS_INVALID, form_pages.STATUS_CONFLICT
form_page = form_pages.form_page
run_form_action = form_pages.run_form_action
get_post_data = form_pages.get_post_data
get_form_status = form_pages.get_form_status


def clean_or_refuse(form: BaseForm) -> dict[str, Any]:
    """Return the cleaned data of a form that is not shown again, or raise its errors as NotAllowedError."""
    if not form.is_valid():
        raise NotAllowedError(" ".join(str(error) for errors in form.errors.values() for error in errors))
    return form.cleaned_data


def run_with_message(request: HttpRequest, success_message: str, action: Callable[[], Result]) -> Saved[Result] | None:
    """Run an action without a form, and flash its success or error message. Return None unless it succeeded."""
    try:
        result = action()
    except NotAllowedError as error:
        messages.error(request, str(error))
        return None
    except ValidationError as error:
        messages.error(request, " ".join(error.messages))
        return None
    if success_message:
        messages.success(request, success_message)
    return Saved(result)
