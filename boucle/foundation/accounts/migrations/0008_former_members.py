"""Take from members who were removed earlier what they still own. Outside facilitators keep their work."""

from django.db import migrations
from django.db.models import Q


def release_former_members(apps, schema_editor):
    def rows(label):
        return apps.get_model(label).objects

    within = rows("territories.Within")
    for user in rows("accounts.User").values_list("pk", flat=True):
        held = rows("accounts.Scope").filter(user=user).values("territory")
        places = rows("territories.Territory").exclude(pk__in=within.filter(outside__in=held).values("inside"))
        # Only a consultation's team creates accounts without a scope, so any other such account has lost its own.
        if held.exists() or rows("consultations.Coder").filter(user=user).exists():
            joined = rows("accounts.Invitation").filter(accepted_by=user).values("territory")
            decided = rows("lifecycle.Transition").filter(actor=user, role__in=("referent", "coordinator"))
            places = places.filter(
                Q(pk__in=within.filter(outside__in=joined).values("inside"))
                | Q(pk__in=decided.values("contribution__territory"))
            )
        _release(rows, user, places.values("pk"))


def _release(rows, user, places):
    here = {"contribution__territory__in": places}
    rows("plans.Section").filter(keeper=user, **here).update(keeper=None)
    workshops, consultations = rows("workshops.Workshop").filter(**here), rows("consultations.Consultation").filter(**here)
    workshops.filter(facilitator=user).update(facilitator=None)
    workshops.model.cofacilitators.through.objects.filter(user=user, workshop__in=workshops).delete()
    consultations.filter(facilitator=user).update(facilitator=None)
    rows("consultations.Coder").filter(user=user, consultation__in=consultations).delete()
    tasks = rows("tasks.Task").filter(owner=user, territory__in=places)
    tasks.filter(role="", ended_at=None).update(role="Coordination")  # an open task needs an owner or a role
    tasks.update(owner=None)
    rows("exchange.Need").filter(owner=user, **here).update(owner=None)
    rows("exchange.Callee").filter(owner=user, campaign__territory__in=places).update(owner=None)
    written = rows("lifecycle.Contribution").filter(author=user, territory__in=places)
    written.exclude(kind__in=("actor", "testimony", "offer")).update(author=None)
    rows("accounts.Invitation").filter(invited_by=user, accepted_at=None, territory__in=places).delete()


class Migration(migrations.Migration):
    dependencies = [
        ("accounts", "0007_access"),
        ("consultations", "0012_withdraw_paper_imports"),
        ("exchange", "0019_notifier"),
        ("lifecycle", "0010_contact_details"),
        ("plans", "0017_weather_and_belgian_gauges"),
        ("tasks", "0006_refused"),
        ("workshops", "0005_mark_cast_at"),
    ]

    operations = [migrations.RunPython(release_former_members, migrations.RunPython.noop)]
