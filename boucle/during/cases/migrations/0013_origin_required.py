"""Apart from the data migration, because PostgreSQL does not alter a table whose rows its transaction has changed."""

from django.db import migrations, models


class Migration(migrations.Migration):

    dependencies = [('cases', '0012_read_former_facts')]

    operations = [
        migrations.AddConstraint(
            model_name='case',
            constraint=models.CheckConstraint(condition=models.Q(('origin', ''), _negated=True), name='case_has_origin', violation_error_message='Say what put this entry on the list.'),
        ),
    ]
