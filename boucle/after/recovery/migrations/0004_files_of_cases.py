"""Move each file's name, phone and address to a case, and each surveyed address to one of its crisis's doors."""

import re
import unicodedata
from uuid import NAMESPACE_OID, uuid5

import phonenumbers
from django.db import migrations

COLUMNS = ("address_parts", "lat", "lon")
OVERSEAS = {"971": "GP", "972": "MQ", "973": "GF", "974": "RE", "976": "YT"}


def move_households(apps, schema_editor):
    alias = schema_editor.connection.alias
    files = apps.get_model("recovery", "File").objects.using(alias)
    cases = apps.get_model("cases", "Case").objects.using(alias)
    files.filter(address_key__startswith="erased:").update(counts_building=True)
    # Nothing says who added a photo. A household that sent some still sees them, unless its file holds another's.
    senders = files.filter(notes__is_from_household=True, merged=None)
    apps.get_model("recovery", "Photo").objects.using(alias).filter(file__in=senders).update(is_from_household=True)
    for file in files.exclude(contact=None).select_related("contact", "recovery__territory", "case__continued_as"):
        contact = file.contact
        listed = file.case and (file.case.continued_as or file.case)
        numbers = read_numbers(contact.phone, file.recovery.territory)
        shown = listed and (listed.merged_into or listed)
        is_copy = shown and (shown.name, shown.phones, shown.address) == (contact.name, numbers, contact.street)
        file.case = listed if is_copy else create_case(cases, file, numbers)
        file.save(update_fields=["case"])
        contact.name = contact.phone = contact.street = ""
        contact.address_parts = contact.lat = contact.lon = None
        contact.save()
        if listed and not is_copy and ":purged:" not in listed.key:
            keep_link(files, file, listed)


def create_case(cases, file, numbers):
    contact = file.contact
    folded = unicodedata.normalize("NFKD", contact.name.casefold()).encode("ascii", "ignore").decode()
    return cases.create(
        situation_id=file.recovery.situation_id,
        territory_id=file.recovery.territory_id,
        key=f"file:{file.form_key}",
        kind="victim",
        name=contact.name,
        name_key=" ".join(sorted(re.findall(r"\w+", folded))) or contact.name,
        phones=numbers,
        address=contact.street,
        **{name: getattr(contact, name) for name in COLUMNS},
    )


def keep_link(files, file, listed):
    """The file and the crisis name this household differently. Both are kept, as after a merge."""
    former = file.contact
    contact = type(former).objects.using(files.db).create(
        purpose=former.purpose, consent_at=former.consent_at, keep_until=former.keep_until
    )
    files.create(
        recovery=file.recovery,
        case=listed,
        contact=contact,
        damage="uninhabitable" if listed.is_displaced else "",
        merged_into=file,
        undo={"changes": {}, "parts": [], "is_linked": False},
        form_key=uuid5(NAMESPACE_OID, f"listed {file.form_key}"),
        opened_at=file.opened_at,
    )


def read_numbers(written, commune):
    """One number a line, in E.164. What is not simply a number is kept as written."""
    numbers = []
    for part in filter(None, map(str.strip, written.split(","))):
        found = list(phonenumbers.PhoneNumberMatcher(part, OVERSEAS.get(commune.code[:3], commune.country)))
        is_plain = len(found) == 1 and found[0].raw_string == part
        numbers.append(phonenumbers.format_number(found[0].number, phonenumbers.PhoneNumberFormat.E164) if is_plain else part)
    return "\n".join(numbers)


def move_doors(apps, schema_editor):
    alias = schema_editor.connection.alias
    cases = apps.get_model("cases", "Case").objects.using(alias)
    for visit in apps.get_model("recovery", "Door").objects.using(alias).select_related("recovery"):
        place = {name: getattr(visit, name) for name in ("address", "street", "number", *COLUMNS)}
        visit.door, _is_new = cases.get_or_create(
            situation_id=visit.recovery.situation_id,
            territory_id=visit.recovery.territory_id,
            key=f"address:{visit.address}",
            defaults={"kind": "address", "instruction": "return", "size": 0, "headcount": 0, **place},
        )
        visit.save(update_fields=["door"])


class Migration(migrations.Migration):
    dependencies = [("recovery", "0003_merges_and_visits")]

    operations = [migrations.RunPython(move_households), migrations.RunPython(move_doors)]
