"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("library", "0010_notes_of_references"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Sheet", "Article"),
                migrations.AlterModelTable("Article", "library_sheet"),
            ],
        ),
    ]
