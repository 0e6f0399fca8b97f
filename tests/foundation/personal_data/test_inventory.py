"""The inventory is complete, and its matching rules hold."""

import pytest
from django.apps import apps
from django.db import models

from boucle.foundation.core import stored_labels
from boucle.foundation.core.identity import Identity
from boucle.foundation.lifecycle.registry import PERIODIC_TASKS
from boucle.foundation.personal_data import engine, queries, registry

TEXT_FIELDS = (
    models.CharField,
    models.TextField,
    models.JSONField,
    models.BinaryField,
    models.FileField,
    models.GenericIPAddressField,
)


def details(name="", phone="", email="", address=""):
    return engine.Details(Identity(name, phone, email, "FR"), address)


def test_every_text_column_is_declared_personal_or_not():
    fields = {
        (stored_labels.get_label(model), each.name): each for model in apps.get_models() for each in model._meta.fields
    }
    personal = {
        (each.model, name) for each in registry.TABLES.values() for name in f"{each.personal} {each.text}".split()
    }
    impersonal = {(model, name) for model, names in registry.IMPERSONAL.items() for name in names.split()}
    needed = {key for key, field in fields.items() if isinstance(field, TEXT_FIELDS) and not field.choices}
    assert needed - personal - impersonal == set(), "declare these in their package's data_inventory.py"
    assert (personal | impersonal) - set(fields) == personal & impersonal == set()


def test_every_declared_path_and_hold_can_be_queried(db):
    keys = [f"{key}:1" for key in registry.ACTIVITY_OF]
    assert queries.find_holds(keys) == queries.find_kept(keys) == {}
    assert not any(rows.exists() for role in registry.ROLES.values() for rows in queries.select_related(role, [1]))


def test_the_worker_runs_every_purge_unless_the_clock_has_jumped():
    assert all(PERIODIC_TASKS[name].is_irreversible for name in registry.PURGES)
    names = list(PERIODIC_TASKS)
    assert names.index("expired records") < names.index("contacts purge")


@pytest.mark.parametrize(
    ("text", "masked"),
    [
        ("Voir LE GOFF Helene ce soir", "Voir [---] ce soir"),
        ("Mme Le Goff rappelle", "[---] rappelle"),
        ("au +33 (0)6 39 98 00 12, vite", "au [---], vite"),
        ("06.39.98.00.12 / 0639980013", "[---] / 0639980013"),
        ("à HLG@exemple.fr.", "à [---]."),
        ("au 12, rue des Lilas", "au [---]"),
        ("au 112 rue des Lilas, Hélène Martin, ahlg@exemple.fr", None),
    ],
)
def test_a_person_is_masked_however_they_are_written(text, masked):
    person = details("Hélène Le Goff", "06 39 98 00 12", "hlg@exemple.fr", "12 rue des Lilas, 69500 Bron")
    assert engine.build_terms([person]).mask(text) == (masked or text)


@pytest.mark.parametrize(
    ("records", "groups"),
    [
        ([("Léa Roux", "0639980012"), ("ROUX Lea", "+33639980012"), ("", "06 39 98 00 12")], [[0, 1, 2]]),
        ([("Léa Roux", "0639980012"), ("Léa Roux", "0639980013"), ("Léa Roux",)], [[0], [1], [2]]),
        ([("Léa Roux", "0465710001"), ("Paul Roux", "0465710001"), ("", "0465710001")], [[0], [1], [2]]),
        ([("Léa Roux", "0639980012"), ("", "", "l@r.fr"), ("Léa", "0639980012", "l@r.fr")], [[0, 1, 2]]),
    ],
)
def test_neither_a_name_nor_a_shared_phone_makes_two_people_one(records, groups):
    assert sorted(map(sorted, engine.group_people([details(*each) for each in records]))) == groups
