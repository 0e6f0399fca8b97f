import django.db.models.deletion
from django.db import migrations, models


def move_quotes(apps, schema_editor):
    alias = schema_editor.connection.alias
    quotes = apps.get_model("consultations", "Quote").objects.using(alias)
    for coding in apps.get_model("consultations", "Coding").objects.using(alias).exclude(quote=""):
        quotes.create(answer_id=coding.answer_id, coding=coding, text=coding.quote)
        for item in coding.code.items.all():
            quotes.get_or_create(answer_id=coding.answer_id, item=item, defaults={"text": coding.quote})
    if schema_editor.connection.vendor == "postgresql":
        # PostgreSQL refuses to alter a table that has deferred checks pending.
        schema_editor.connection.check_constraints()


class Migration(migrations.Migration):
    dependencies = [("consultations", "0009_passages_projects_link_key")]

    operations = [
        migrations.AlterField(
            model_name="quote",
            name="item",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="quotes",
                to="consultations.item",
            ),
        ),
        migrations.AddField(
            model_name="quote",
            name="coding",
            field=models.ForeignKey(
                blank=True,
                null=True,
                on_delete=django.db.models.deletion.CASCADE,
                related_name="quotes",
                to="consultations.coding",
            ),
        ),
        migrations.RunPython(move_quotes),
        migrations.RemoveField(model_name="coding", name="quote"),
    ]
