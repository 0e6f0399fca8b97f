"""What Boucle uses of Django's private API. `test_django_internals.py` fails when Django changes one of them."""

import copy
import functools
from collections.abc import Callable, Iterator, Sequence
from contextlib import contextmanager
from typing import Any

from django import forms
from django.apps import apps
from django.contrib.messages.storage.base import BaseStorage
from django.core.cache.backends.filebased import FileBasedCache
from django.http import HttpRequest
from django.middleware.csrf import CsrfViewMiddleware
from django.template import library
from django.utils.translation.trans_real import TranslationCatalog


def get_loaded_user(request: HttpRequest) -> Any:
    """Return the user if something has already read `request.user`, or else None."""
    return getattr(request, "_cached_user", None)


def count_atomic_blocks(connection: Any) -> int:
    return len(connection.atomic_blocks)


def run_before_commit(connection: Any, callback: Callable[[], None]) -> None:
    """Call back as each outermost atomic block ends well, still in its transaction. Django has only `on_commit`."""

    def commit() -> None:
        callback()
        type(connection).commit(connection)

    vars(connection)["commit"] = commit


def compile_queryset(queryset: Any) -> tuple[str, tuple[Any, ...], Callable[[Sequence[Any]], list[Any]]]:
    """Return a queryset's SQL, its parameters, and a function that turns the SQL's rows into the queryset's results."""
    compiler = queryset.query.get_compiler(queryset.db)
    sql, parameters = compiler.as_sql()
    converters = compiler.get_converters([column for column, _sql, _alias in compiler.select[: compiler.col_count]])
    compiler.get_converters = lambda _columns: converters

    def read(rows: Sequence[Any]) -> list[Any]:
        if not rows:
            return []
        replay = copy.copy(compiler)  # threads share the original
        replay.execute_sql = lambda *_args, **_options: [[row[: compiler.col_count] for row in rows]]
        results = queryset.all()
        results.query.get_compiler = lambda *_args, **_options: replay
        return list(results)

    return sql, parameters, read


def merge_translation_catalogs() -> None:
    """Merge successive catalogues that have the same plural rule, so that a message is not looked up in each app's.

    Django means to do so, but compares a function with a code object.
    """

    def update(catalog: Any, translations: Any) -> None:
        if translations.plural.__code__ != catalog._plurals[0].__code__:
            catalog._catalogs.insert(0, {})
            catalog._plurals.insert(0, translations.plural)
        catalog._catalogs[0].update(translations._catalog)

    TranslationCatalog.update = update  # type: ignore[method-assign, assignment]  # Django has no hook for this


def get_cache_table(cache: Any) -> str:
    return str(cache._table)


def load_applied_state(executor: Any) -> Any:
    return executor._create_project_state(with_applied_migrations=True)


@contextmanager
def caching_swappable_names() -> Iterator[None]:
    """Give the site's registry its own cache of swappable models.

    Django shares one among all registries, and empties it each time that a migration renders a model.
    """
    vars(apps)["get_swappable_settings_name"] = functools.cache(apps.get_swappable_settings_name)
    try:
        yield
    finally:
        vars(apps).pop("get_swappable_settings_name", None)


class _UnsavedMessages(BaseStorage):
    def _get(self, *args: Any, **kwargs: Any) -> tuple[list[Any], bool]:
        return [], True


@contextmanager
def capture_messages(request: Any) -> Iterator[BaseStorage]:
    """Hide the stored flash messages from a block, and collect those that it adds."""
    stored = request._messages
    request._messages = _UnsavedMessages(request)
    try:
        yield request._messages
    finally:
        request._messages = stored


class LenientCsrfCheck(CsrfViewMiddleware):
    """Calls `on_failure` instead of refusing the request."""

    def on_failure(self, request: HttpRequest, reason: str) -> None:
        """Override this to record the failure."""

    def _reject(self, request: HttpRequest, reason: str) -> None:
        self.on_failure(request, reason)


class OccasionalCull(FileBasedCache):
    def is_cull_due(self) -> bool:
        return True

    def _cull(self) -> None:
        if self.is_cull_due():
            super()._cull()  # type: ignore[misc]  # absent from the stubs


class UnchangedInstance:
    """A mixin for a ModelForm that leaves its instance as it is."""

    def _post_clean(self) -> None:
        pass


class AfterFieldsForm(forms.Form):
    """Calls `after_fields` between the validation of the fields and `clean`."""

    def after_fields(self) -> None:
        """Override this to correct `errors` and `cleaned_data`."""

    def _clean_fields(self) -> None:
        super()._clean_fields()  # type: ignore[misc]  # absent from the stubs
        self.after_fields()


def expose_nested_blocks() -> None:
    """Django overlooks a `{% block %}` inside a `simple_block_tag`, so that its `{{ block.super }}` is empty."""
    library.SimpleBlockNode.child_nodelists = ("nodelist",)
