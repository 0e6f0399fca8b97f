from django.db import migrations, models


def keep_operating(apps, schema_editor):
    """Until now, the right to see also wrote in the crisis room: its holders keep the column's default."""
    for name in ("Scope", "Invitation"):
        apps.get_model("accounts", name).objects.filter(can_see=False).update(can_operate=False)


class Migration(migrations.Migration):

    dependencies = [
        ('accounts', '0006_invitation_name'),
        ('situations', '0005_instruction_translations'),
        ('territories', '0006_dataset_loads'),
    ]

    operations = [
        migrations.RemoveConstraint(
            model_name='scope',
            name='scope_sees_what_it_acts_on',
        ),
        migrations.AddField(
            model_name='invitation',
            name='can_operate',
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AddField(
            model_name='scope',
            name='can_operate',
            field=models.BooleanField(db_default=True, default=True),
        ),
        migrations.AddField(
            model_name='user',
            name='access_ended_at',
            field=models.DateTimeField(blank=True, null=True),
        ),
        migrations.AddField(
            model_name='user',
            name='is_observer',
            field=models.BooleanField(db_default=False, default=False),
        ),
        migrations.RunPython(keep_operating, migrations.RunPython.noop),
        migrations.AddConstraint(
            model_name='scope',
            constraint=models.CheckConstraint(condition=models.Q(('can_see', True), models.Q(('can_decide', False), ('can_edit', False), ('can_export', False), ('can_operate', False)), _connector='OR'), name='scope_sees_what_it_acts_on', violation_error_message='To operate, decide, edit or export, you also need the right to see.'),
        ),
    ]
