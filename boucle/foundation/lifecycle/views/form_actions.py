"""Run an action from a view, turning its errors into form errors or flash messages."""

from collections.abc import Callable
from typing import Any

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.http import HttpRequest, QueryDict

from boucle.foundation.core import shortcuts
from boucle.foundation.lifecycle.rules import NotAllowedError, StaleError

STATUS_INVALID, STATUS_CONFLICT = 422, 409
get_form_status = shortcuts.get_form_status  # defined in `core`, because `accounts` cannot import this package


def get_post_data(request: HttpRequest) -> QueryDict | None:
    return request.POST if request.method == "POST" else None


def run_form_action(form: Any, action: Callable[[], object]) -> bool:
    """Run the action if the form is valid, and return whether it succeeded.

    The action's errors are added to the form.
    """
    if not form.is_valid():
        return False
    try:
        action()
    except NotAllowedError as error:
        form.status = STATUS_CONFLICT if isinstance(error, StaleError) else STATUS_INVALID
        form.add_error(None, str(error))
        return False
    except ValidationError as error:
        form.add_error(None, error.messages)
        return False
    return True


def run_with_message(request: HttpRequest, success_message: str, action: Callable[[], object]) -> bool:
    """Run an action without a form, flash its success or error message, and return whether it succeeded."""
    try:
        action()
    except NotAllowedError as error:
        messages.error(request, str(error))
        return False
    except ValidationError as error:
        messages.error(request, " ".join(error.messages))
        return False
    if success_message:
        messages.success(request, success_message)
    return True
