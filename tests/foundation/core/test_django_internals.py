"""The private parts of Django that Boucle relies on still behave as it expects."""

import inspect
import runpy
import subprocess
import sys

import pytest
from django import forms
from django.apps import apps
from django.contrib import messages
from django.contrib.auth.middleware import AuthenticationMiddleware
from django.contrib.messages.middleware import MessageMiddleware
from django.core.cache.backends.db import DatabaseCache
from django.db import connection, connections, models, transaction
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.state import ProjectState
from django.http import HttpResponse
from django.template import Context, Template
from django.utils.translation import trans_real

from boucle.foundation.core import clock, django_internals
from boucle.foundation.live.models import Channel
from boucle.foundation.server.schema import IncrementalState


def test_the_user_is_known_only_once_loaded(rf):
    request = rf.get("/")
    request.session = {}
    AuthenticationMiddleware(HttpResponse).process_request(request)
    assert django_internals.get_loaded_user(request) is None
    assert request.user.is_anonymous and django_internals.get_loaded_user(request).is_anonymous


def test_a_block_without_a_savepoint_is_counted(db):
    outside = django_internals.count_atomic_blocks(connection)
    with transaction.atomic(savepoint=False):
        assert django_internals.count_atomic_blocks(connection) == outside + 1


@pytest.mark.django_db(transaction=True)
def test_a_callback_runs_in_the_outermost_transaction_before_it_commits(monkeypatch):
    calls = []
    connection.ensure_connection()  # the first connection installs the product's own callback
    monkeypatch.setattr(connections["default"], "commit", connection.commit)  # through the proxy, it is not put back
    django_internals.run_before_commit(connections["default"], lambda: calls.append(connection.get_autocommit()))
    with transaction.atomic():
        with transaction.atomic():
            transaction.on_commit(lambda: calls.append("committed"))
        assert calls == []
    assert calls == [False, "committed"]


def test_compiled_values_are_converted_as_the_orm_does(db):
    Channel.objects.create(name="room")
    rows = Channel.objects.values_list("name", models.Value(clock.now()), models.Exists(Channel.objects.all()))
    sql, parameters, convert = django_internals.compile_queryset(rows)
    with connection.cursor() as cursor:
        cursor.execute(sql, parameters)
        assert [tuple(row) for row in convert(cursor.fetchall())] == list(rows)


def test_captured_messages_stay_apart(rf):
    request = rf.get("/")
    request.session = {}
    MessageMiddleware(HttpResponse).process_request(request)
    messages.info(request, "before")
    with django_internals.capture_messages(request) as captured:
        messages.info(request, "inside")
    assert [str(each) for each in (*captured, *messages.get_messages(request))] == ["inside", "before"]


def test_a_failed_csrf_check_lets_the_request_through(rf):
    failures = []
    check = django_internals.LenientCsrfCheck(HttpResponse)
    check.on_failure = lambda request, reason: failures.append(reason)
    assert check.process_view(rf.post("/"), HttpResponse, (), {}) is None
    assert len(failures) == 1


def test_caches(tmp_path):
    assert django_internals.get_cache_table(DatabaseCache("counters", {})) == "counters"
    cache = django_internals.OccasionalCull(tmp_path, {"OPTIONS": {"MAX_ENTRIES": 1, "CULL_FREQUENCY": 0}})
    cache.is_cull_due = lambda: False
    cache.set_many({"a": 1, "b": 2})
    assert cache.get("a") == 1
    cache.is_cull_due = lambda: True
    cache.set("c", 3)
    assert cache.get("a") is None


def test_a_model_form_leaves_its_instance():
    class Form(django_internals.UnchangedInstance, forms.ModelForm):
        class Meta:
            model = Channel
            fields = ["name"]

    form = Form({"name": "new"}, instance=Channel(name="old"))
    assert form.is_valid() and form.instance.name == "old"


def test_a_step_runs_after_the_fields():
    class Form(django_internals.AfterFieldsForm):
        name = forms.CharField()

        def after_fields(self):
            del self.errors["name"]

    assert Form({}).is_valid()


def test_swappable_names_stay_cached_while_migrations_render_models():
    field = models.ForeignKey("accounts.User", models.CASCADE)
    with django_internals.caching_swappable_names():
        for _ in range(2):
            ProjectState().apps.clear_cache()
            assert field.swappable_setting == "AUTH_USER_MODEL"
        assert apps.get_swappable_settings_name.cache_info().hits == 1


def test_migration_states_have_the_methods_that_are_overridden():
    assert "with_applied_migrations" in inspect.signature(MigrationExecutor._create_project_state).parameters
    overridden = {name for name, value in vars(IncrementalState).items() if callable(value) and name[0] != "_"}
    assert overridden <= vars(ProjectState).keys()


def test_merged_catalogues_translate_as_djangos_own(monkeypatch):
    merged = trans_real.DjangoTranslation("fr")._catalog
    unpatched = runpy.run_path(trans_real.__file__, run_name="django.utils.translation.unpatched")
    monkeypatch.setattr(trans_real, "TranslationCatalog", unpatched["TranslationCatalog"])
    apart = trans_real.DjangoTranslation("fr")._catalog
    assert len(merged._catalogs) < len(apart._catalogs) / 4  # or Django merges them by itself now
    keys = set(apart.keys())
    assert {key: merged[key] for key in keys} == {key: apart[key] for key in keys}
    plurals = [(key[0], count) for key in keys if isinstance(key, tuple) for count in (0, 1, 2, 1_000_000)]
    assert [merged.plural(*each) for each in plurals] == [apart.plural(*each) for each in plurals]


def test_catalogue_loaded_while_the_site_starts_is_merged_too():
    script = (
        "import django; django.setup()\n"
        "from django.utils.translation import trans_real\n"
        "print(len(trans_real.translation('fr')._catalog._catalogs))"
    )
    assert int(subprocess.check_output([sys.executable, "-c", script])) < 10


def test_a_block_inside_a_component_keeps_its_inherited_content() -> None:
    parent = Template("{% post_form csrf=False %}{% block fields %}nom{% endblock %}{% endpost_form %}")
    child = Template("{% extends parent %}{% block fields %}{{ block.super }}, rue{% endblock %}")
    assert "nom, rue" in child.render(Context({"parent": parent}))
