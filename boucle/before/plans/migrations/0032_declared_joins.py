from django.db import migrations, models


def declare_join(name, field, record):
    yield migrations.CreateModel(
        name,
        fields=[
            ("id", models.BigAutoField(auto_created=True, primary_key=True, serialize=False, verbose_name="ID")),
            ("section", models.ForeignKey("plans.section", models.CASCADE, related_name="+")),
            (record, models.ForeignKey(f"town.{record}", models.CASCADE, related_name="+")),
        ],
        options={"db_table": f"plans_section_{field}", "unique_together": {("section", record)}},
    )
    listed = models.ManyToManyField(
        f"town.{record}", through=f"plans.{name}", related_name="sections", related_query_name="section", blank=True
    )
    yield migrations.AlterField("section", field, listed)


class Migration(migrations.Migration):
    dependencies = [("plans", "0031_facts_from_text")]

    operations = [
        migrations.SeparateDatabaseAndState(
            state_operations=[
                *declare_join("ListedSite", "stakes", "stake"),
                *declare_join("ListedRole", "persons", "person"),
                *declare_join("ListedEquipment", "means", "means"),
            ]
        )
    ]
