"""An activation that is running during the upgrade gets its recipients from the emails it queued."""

from django.db import migrations


def add_recipients(apps, schema_editor):
    Letter, Task = apps.get_model("outgoing", "Letter"), apps.get_model("tasks", "Task")
    Person, Reserve = apps.get_model("plans", "Person"), apps.get_model("plans", "Reserve")
    for activation in apps.get_model("plans", "Activation").objects.filter(ended_at=None):
        for email in Letter.objects.filter(dedupe__startswith=f"activated:{activation.pk}:").order_by("id"):
            fields = {"email_id": email.pk, "user_id": email.user_id, "contact_id": email.contact_id}
            if email.contact_id:
                tasks = Task.objects.filter(situation=activation.situation_id, entrusted__contact=email.contact_id)
                fields["roles"] = sorted(set(tasks.values_list("role", flat=True)))
                if person := Person.objects.filter(contact=email.contact_id).first():
                    fields.update(function=person.function, service_phone=person.public_phone)
                elif reserve := Reserve.objects.filter(contact=email.contact_id).first():
                    fields.update(function=reserve.name)
            activation.recipients.create(**fields)


class Migration(migrations.Migration):
    dependencies = [("plans", "0007_recipients"), ("tasks", "0003_entrusted")]

    operations = [migrations.RunPython(add_recipients, migrations.RunPython.noop)]
