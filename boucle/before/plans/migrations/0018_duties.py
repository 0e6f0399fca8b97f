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
                    ("notice", "notice of the duty to draw up the plan"),
                    ("adopted", "adopted"),
                    ("revised", "revised as a whole"),
                    ("contacts", "contacts verified"),
                    ("exercised", "exercise, or real activation"),
                    ("debriefed", "debrief carried into the plan"),
                    ("posted", "public information posted"),
                    ("approved", "approved by the governor"),
                    ("met", "meeting of the safety unit"),
                    ("sent", "sent to the prefect and the intercommunality"),
                    ("council", "presented to the council"),
                    ("shared", "given to those who have a role"),
                    ("readable", "made available to the public"),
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
