from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("watch", "0057_confined_shelters"),
        ("recovery", "0005_no_copies"),
        ("cases", "0009_news_before_returns"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.AlterModelTable("household", "watch_household"),
                migrations.RenameModel("Household", "Stay"),
            ]
        )
    ]
