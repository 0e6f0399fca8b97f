"""Run an action from a view, turning its errors into form errors or flash messages."""

from collections.abc import Callable, Mapping
from typing import Any, TypeVar

from django.contrib import messages
from django.core.exceptions import ValidationError
from django.forms import BaseForm
from django.http import HttpRequest, HttpResponse, HttpResponseRedirect, QueryDict
from django.shortcuts import render

from boucle.foundation.core import shortcuts
from boucle.foundation.lifecycle.rules import NotAllowedError, StaleError

STATUS_INVALID, STATUS_CONFLICT = 422, 409
get_form_status = shortcuts.get_form_status  # defined in `core`, because `accounts` cannot import this package

Result = TypeVar("Result")


def get_post_data(request: HttpRequest) -> QueryDict | None:
    return request.POST if request.method == "POST" else None


def form_page(
    request: HttpRequest,
    form_class: Callable[..., BaseForm],
    *,
    title: Any,
    save: Callable[[dict[str, Any]], Result],
    next_url: str | Callable[[Result], str],
    success: Any = "",
    form_options: Mapping[str, Any] | None = None,
    template: str = "site/form.html",
    **context: Any,
) -> HttpResponse:
    """Show a form. Once it is valid, call `save` with its cleaned data, flash `success` and redirect.

    `next_url` may be a function of `save`'s result. The errors that `save` raises are shown on the form. The
    template reads `lede`, `submit_label`, `cancel_url` and `guards_enter` from `context`.
    """
    data = {"data": request.POST, "files": request.FILES} if request.method == "POST" else {}
    form = form_class(**data, **(form_options or {}))
    results: list[Result] = []
    if not run_form_action(form, lambda: results.append(save(form.cleaned_data))):
        return render(request, template, {"form": form, "title": title, **context}, status=get_form_status(form))
    if success:
        messages.success(request, success)
    return HttpResponseRedirect(next_url(results[0]) if callable(next_url) else next_url)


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
