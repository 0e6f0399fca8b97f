"""Rename models in Python only: their tables keep their released names."""

from django.db import migrations


class Migration(migrations.Migration):
    dependencies = [
        ("consultations", "0007_letters_with_links"),
    ]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                migrations.RenameModel("Voice", "Participant"),
                migrations.AlterModelTable("Participant", "consultations_voice"),
                migrations.RenameModel("VoicePass", "ParticipantPass"),
                migrations.AlterModelTable("ParticipantPass", "consultations_voicepass"),
                migrations.RenameModel("Sheet", "Ballot"),
                migrations.AlterModelTable("Ballot", "consultations_sheet"),
                migrations.RenameModel("Shown", "ShownFeedback"),
                migrations.AlterModelTable("ShownFeedback", "consultations_shown"),
                migrations.RenameModel("Asked", "RoundItem"),
                migrations.AlterModelTable("RoundItem", "consultations_asked"),
            ],
        ),
    ]
