"""Give existing requests a deadline, and bring what is still open to the attention of staff."""

from datetime import date, datetime, time, timedelta

from django.db import migrations
from django.db.models import F, Q
from django.utils import timezone


def fill(apps, schema_editor):
    def rows(name, app="exchange"):
        return apps.get_model(app, name).objects.using(schema_editor.connection.alias)

    for need in rows("Need").select_related("contribution"):
        created = need.text_changed_at = need.contribution.created_at
        match = rows("Match").filter(need=need, standing="agreed").first()
        if match and match.confirmed_at:
            need.due_at = match.confirmed_at + timedelta(days=29)
        elif need.due_on:
            need.due_at = timezone.make_aware(datetime.combine(need.due_on, time(18)))
        else:
            need.due_at = match.agreed_at + timedelta(days=3) if match else created + timedelta(days=1)
        if need.ended_at is None:
            need.attention_at = created
            rows("Contact", "lifecycle").filter(contribution=need.pk).update(keep_until=date.max)
        need.save()
    reported = rows("Match").filter(Q(is_reported=True) | Q(keeps_apart=True))
    reported.update(reported_at=F("proposed_at"))
    suspects = reported.exclude(reported_by_helper=True).values("offer")
    contacts = rows("Contact", "lifecycle").filter(contribution__in=suspects)
    same_person = (
        Q(pk__in=suspects)
        | Q(contribution__contacts__email__in=contacts.exclude(email="").values("email"))
        | Q(contribution__contacts__phone__in=contacts.exclude(phone="").values("phone"))
    )
    rows("Offer").filter(same_person).update(suspended_at=timezone.now())
    # Proposals still in the queue quote the request before any consent.
    letters = apps.get_model("exchange", "Notification")._meta.get_field("letter").related_model.objects
    for letter in letters.using(schema_editor.connection.alias).filter(template="help", sent_at=None):
        if letter.context.get("event") == "asked" and letter.once.pop("words", None):
            letter.save(update_fields=["once"])
    for callee in rows("Callee").select_related("contact"):
        callee.phones = [callee.contact.phone] if callee.contact.phone else []
        callee.unanswered = callee.calls if callee.outcome == "again" else 0
        if callee.outcome in ("visit", "emergency") or callee.unanswered >= 3:
            callee.attention_at = min(callee.due_at, timezone.now())
        callee.save()
    rows("Contact", "lifecycle").filter(pk__in=rows("Callee").values("contact")).update(keep_until=date.max)


class Migration(migrations.Migration):
    dependencies = [("exchange", "0007_safety")]
    operations = [migrations.RunPython(fill, migrations.RunPython.noop)]
