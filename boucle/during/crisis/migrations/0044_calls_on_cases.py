"""Leave to each case what alert calls and a crisis's welfare calls also held. Its history already has their calls."""

from django.db import migrations, models
from django.db.models import OuterRef, Q, Subquery


def fill(apps, schema_editor):
    def select(label):
        return apps.get_model(label).objects.using(schema_editor.connection.alias)

    sent_at = select("watch.PublicAlert").filter(pk=OuterRef("alert")).values("sent_at")
    select("watch.AlertCall").filter(is_reached=False).update(due_since=Subquery(sent_at))
    # An ended campaign keeps its outcomes. `follow_crises` hands the others back, with what their case lacks.
    is_worrying = Q(outcome__in=("again", "visit", "emergency")) | Q(unanswered__gt=0)
    is_over = Q(campaign__ended_at__isnull=False) | Q(case__situation__closed_at__isnull=False)
    callees = select("exchange.Callee").exclude(case__status__in=("help", "missing", "transport"))
    callees.filter(is_worrying | is_over).update(case=None)


class Migration(migrations.Migration):
    dependencies = [("watch", "0043_replaced_stays"), ("exchange", "0022_cases")]
    operations = [
        migrations.AddField("alertcall", "due_since", models.DateTimeField(blank=True, null=True)),
        migrations.RunPython(fill, migrations.RunPython.noop),
    ]
