"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("watch", "0009_log_origin_and_erasure"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("LikenessKey", "SimilarityKey"),
                migrations.AlterModelTable("SimilarityKey", "watch_likenesskey"),
                migrations.RenameModel("OutsideAlert", "ExternalAlert"),
                migrations.AlterModelTable("ExternalAlert", "watch_outsidealert"),
            ],
        ),
    ]
