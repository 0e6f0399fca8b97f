"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("search", "0005_searchers"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Shelf", "IndexRow"),
                migrations.AlterModelTable("IndexRow", "search_shelf"),
            ],
        ),
    ]
