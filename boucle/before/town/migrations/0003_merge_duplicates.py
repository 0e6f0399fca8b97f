"""Give each entry to its plan's territory, and merge exact duplicates. What is only similar is left for staff to check."""

import re
from datetime import date

from django.db import migrations
from django.utils import timezone

RELATIONS = {"Risk": "risks", "Stake": "stakes", "Person": "persons", "Means": "means", "Refuge": "refuges", "Reserve": "reserves"}
HELD = ("Person", "Stake", "Means", "Refuge", "Reserve")
ACTIVE_STATES = ("proposed", "returned", "published")
NOT_COMPARED = {"id", "former_section_id", "position", "checked_on", "added_on", "version", "form_key"}


def list_references(model):
    return [each for each in model._meta.get_fields(include_hidden=True) if each.auto_created and not each.concrete and not each.many_to_many]


def select_referring(relation, row):
    return relation.related_model._base_manager.filter(**{relation.field.name: row.pk})


def assign_owners(apps):
    for name, relation in RELATIONS.items():
        model = apps.get_model("town", name)
        sections = apps.get_model("plans", "Section").objects.filter(pk__in=model.objects.values("former_section"))
        for section in sections.select_related("plan", "contribution").order_by("pk"):
            rows = model.objects.filter(former_section=section.pk)
            rows.update(
                town=section.plan.territory_id,
                added_on=timezone.localdate(section.contribution.created_at),
                is_retired=section.contribution.state not in ACTIVE_STATES,
            )
            getattr(section, relation).add(*rows.order_by("pk").values_list("pk", flat=True))
            apps.get_model("town", "Register").objects.get_or_create(town_id=section.plan.territory_id)


def merge_contacts(apps):
    Contact, Holder = apps.get_model("lifecycle", "Contact"), apps.get_model("town", "Holder")
    references = [each for each in list_references(Contact) if each.related_model is not Holder]
    first, holders = {}, {}
    for name in HELD:
        for row in apps.get_model("town", name).objects.exclude(contact=None).select_related("contact").order_by("pk"):
            contact = row.contact
            numbers = tuple(re.sub(r"\D", "", each)[-9:] for each in contact.phone.split(","))
            key = (row.town_id, " ".join(contact.name.casefold().split()), numbers, contact.email.casefold())
            kept = first.setdefault(key, contact) if contact.name else contact
            if kept != contact and not any(select_referring(each, contact).exists() for each in references if each.one_to_one):
                for relation in references:
                    select_referring(relation, contact).update(**{relation.field.name: kept.pk})
                Contact.objects.filter(pk=contact.pk).delete()
                contact = kept
            holder = holders.setdefault(contact.pk, Holder(town_id=row.town_id, contact_id=contact.pk, added_on=row.added_on))
            holder.checked_on = max(filter(None, (holder.checked_on, row.checked_on)), default=None)
            if not row.is_retired:
                Contact.objects.filter(pk=contact.pk).update(keep_until=date.max)
    Holder.objects.bulk_create(holders.values())


def merge_records(apps, name):
    """Merge the rows that different plans repeat. A row that a crisis has used stays, with its id."""
    model = apps.get_model("town", name)
    columns = [each.attname for each in model._meta.concrete_fields if each.attname not in NOT_COMPARED]
    used_by = [each for each in list_references(model) if each.related_model._meta.app_label not in ("plans", "town")]
    first, plans = {}, {}
    for pk in list(model.objects.order_by("pk").values_list("pk", flat=True)):
        row = model.objects.select_related("former_section").get(pk=pk)  # its principal may just have been merged
        kept = first.setdefault(tuple(getattr(row, each) for each in columns), row)
        listing = plans.setdefault(kept.pk, {kept.former_section.plan_id})
        if row.former_section.plan_id in listing or any(select_referring(each, row).exists() for each in used_by):
            continue
        listing.add(row.former_section.plan_id)
        getattr(row.former_section, RELATIONS[name]).add(kept)
        kept.checked_on = max(filter(None, (kept.checked_on, row.checked_on)), default=None)
        kept.save(update_fields=["checked_on"])
        if name == "Person":
            model.objects.filter(stands_in_for=row).update(stands_in_for=kept)
        row.delete()


def forwards(apps, schema_editor):
    assign_owners(apps)
    merge_contacts(apps)
    for name in RELATIONS:
        merge_records(apps, name)


class Migration(migrations.Migration):
    dependencies = [("town", "0002_owners")]
    operations = [migrations.RunPython(forwards)]
