from django.conf import settings
from django.db import migrations, models


class Migration(migrations.Migration):
    dependencies = [
        ("plans", "0017_weather_and_belgian_gauges"),
        migrations.swappable_dependency(settings.AUTH_USER_MODEL),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name="milestone",
            name="milestone_type_known",
        ),
        migrations.AddField(
            model_name="milestone",
            name="is_confirmed",
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AlterField(
            model_name="milestone",
            name="type",
            field=models.CharField(
                choices=[
                    ("notice", "notice that a plan is required"),
                    ("adopted", "adoption of the plan"),
                    ("revised", "full revision"),
                    ("contacts", "check of the contacts"),
                    ("exercised", "exercise or real activation"),
                    ("debriefed", "update after a debrief"),
                    ("posted", "public information campaign or notice"),
                    ("approved", "approval by the governor"),
                    ("met", "meeting of the safety committee"),
                    ("sent", "submission to the prefect and the intermunicipal authority"),
                    ("council", "presentation to the council"),
                    ("shared", "distribution to those who have a role"),
                    ("readable", "release to the public"),
                    ("dicrim", "DICRIM attached to the plan"),
                    ("residents", "exercise with residents"),
                    ("evaluated", "evaluation of the plan"),
                    ("posters", "safety instructions displayed"),
                    ("portal", "shared on the national security portal"),
                    ("calendar", "calendar of exercises drawn up"),
                ],
                max_length=9,
            ),
        ),
        migrations.AddConstraint(
            model_name="milestone",
            constraint=models.CheckConstraint(
                condition=models.Q(
                    (
                        "type__in",
                        [
                            "notice",
                            "adopted",
                            "revised",
                            "contacts",
                            "exercised",
                            "debriefed",
                            "posted",
                            "approved",
                            "met",
                            "sent",
                            "council",
                            "shared",
                            "readable",
                            "dicrim",
                            "residents",
                            "evaluated",
                            "posters",
                            "portal",
                            "calendar",
                        ],
                    )
                ),
                name="milestone_type_known",
                violation_error_message="Unknown date type.",
            ),
        ),
    ]
