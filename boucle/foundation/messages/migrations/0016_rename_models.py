"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("outgoing", "0015_free_template"),
        ("plans", "0008_recipients_of_running"),
        ("exchange", "0011_circle_need"),
        ("watch", "0009_log_origin_and_erasure"),
        ("consultations", "0007_letters_with_links"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            database_operations=[
                # Django names the columns of a many-to-many table after its models.
                migrations.RunSQL(
                    "ALTER TABLE watch_escalation_emails RENAME COLUMN letter_id TO outgoingemail_id",
                    "ALTER TABLE watch_escalation_emails RENAME COLUMN outgoingemail_id TO letter_id",
                ),
            ],
            state_operations=[
                migrations.RenameModel("Letter", "OutgoingEmail"),
                migrations.AlterModelTable("OutgoingEmail", "outgoing_letter"),
            ],
        ),
    ]
