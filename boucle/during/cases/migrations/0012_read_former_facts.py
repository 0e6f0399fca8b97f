"""Fill the new columns from the keys and sentences that held their facts. No emergency ends."""

from datetime import timedelta

from django.db import migrations
from django.db.models import F, Q, Value
from django.db.models.functions import StrIndex, Substr

from boucle.during.cases.migrations._former_facts import NO_NAME, read_callback, read_concerned, read_key

STAY_LIFETIME = timedelta(days=3)


def select(apps, schema_editor, label):
    return apps.get_model(label).objects.using(schema_editor.connection.alias)


def read_keys(apps, schema_editor):
    cases = select(apps, schema_editor, "cases.Case")
    cases.filter(key__contains=":").update(origin=Substr("key", 1, StrIndex("key", Value(":")) - 1))
    cases.filter(origin="").update(origin="staff")
    special = Q(key__startswith="message:sms:") | Q(origin="subscriber") | Q(key__contains=":purged:")
    for pk, key in list(cases.filter(special).values_list("pk", "key")):
        cases.filter(pk=pk).update(**read_key(key))


def read_sentences(apps, schema_editor):
    updates = select(apps, schema_editor, "cases.StatusUpdate")
    for pk, note in list(updates.filter(note__contains=":").values_list("pk", "note")):
        if callback := read_callback(note):
            updates.filter(pk=pk).update(callback=callback)
    messages = select(apps, schema_editor, "watch.Message")
    messages.filter(is_urgent=True, signal__is_guessed=True).update(is_guessed=True)
    from_forms = messages.filter(origin__in=("resident", "phone", "field"), text__contains=":")
    for pk, text in list(from_forms.values_list("pk", "text")):
        concerned = read_concerned(text)
        if any(concerned.values()):
            messages.filter(pk=pk).update(**concerned)
    select(apps, schema_editor, "lifecycle.Contact").filter(name=NO_NAME).update(name="")


def date_stays(apps, schema_editor):
    """The worker computes these cases again when the date comes, and so lets a forgotten shelter's stays lapse."""
    cases = select(apps, schema_editor, "cases.Case").filter(situation__closed_at=None)
    evacuating = select(apps, schema_editor, "watch.Zone").filter(kind="evacuated", ended_at=None).values("room")
    sheltered = cases.filter(status="arrived", source="shelter", expires_at=None).exclude(situation__in=evacuating)
    sheltered.update(expires_at=F("status_at") + STAY_LIFETIME)


class Migration(migrations.Migration):
    dependencies = [("cases", "0011_facts_in_columns")]

    operations = [
        migrations.RunPython(step, migrations.RunPython.noop) for step in (read_keys, read_sentences, date_stays)
    ]
