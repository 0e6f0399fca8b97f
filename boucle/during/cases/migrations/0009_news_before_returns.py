"""The return used to put evacuees back to "to warn". Give them their last news again, and note who is still to tell."""

from django.db import migrations
from django.db.models import Q

ASKED = ("to_warn", "warned")


def restore_news(apps, schema_editor):
    cases = apps.get_model("cases", "Case").objects.using(schema_editor.connection.alias)
    updates = apps.get_model("cases", "StatusUpdate").objects.using(schema_editor.connection.alias)
    returned = cases.filter(instruction="return", merged_into=None, zone__ended_at__isnull=False, since__isnull=False)
    for case in returned.exclude(kind="address").select_related("zone"):
        rows = cases.filter(Q(pk=case.pk) | Q(merged_into=case))
        history = updates.filter(case__in=rows).exclude(status="").order_by("at", "pk")
        reset = history.filter(status="to_warn", source="order", seen_at=None, at=case.since)
        news = history.filter(at__lte=case.since).exclude(pk__in=reset).last()
        later = history.filter(at__gt=case.since)
        has_left = news is not None and news.status in ("left", "arrived") and news.at >= case.zone.created_at
        if case.status not in ASKED or not has_left or not reset or later.exclude(status="warned"):
            continue
        reset.update(status="", is_notified=False)
        is_notified = later.update(status="", is_notified=True)
        rows.update(
            since=case.zone.created_at,
            status=news.status,
            status_at=news.at,
            source=news.source,
            place=news.place,
            counts=news.counts or case.counts,
            is_to_notify=not is_notified,
        )


class Migration(migrations.Migration):
    dependencies = [("cases", "0008_returns")]

    operations = [migrations.RunPython(restore_news, migrations.RunPython.noop)]
