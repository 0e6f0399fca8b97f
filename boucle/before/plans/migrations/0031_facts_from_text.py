"""Make records of what released plans kept as text: the DICRIM, meeting places and a group's duty line.

No plan's text changes, and nothing private becomes public.
"""

import re

from django.db import migrations
from django.db.models import Max

ACTIVE = ("proposed", "returned", "published")
LINE = r"(?im)^[-* ]*(?:{})[*\xa0\u202f ]*:[* ]*(\S.*)$"
PLACES = {
    "post": "lieu de réunion|poste de commandement|centre de crise|meeting place",
    "fallback": "(?:lieu|site) de repli|fallback location",
}
DUTY_LINES = {"Astreinte intercommunale": "numéro à appeler, à toute heure", "Duty line": "number to call, at any hour"}


def convert(apps, schema_editor):
    alias = schema_editor.connection.alias
    plans = apps.get_model("plans", "Plan").objects.using(alias)
    for plan in sorted(plans.order_by("pk"), key=lambda each: each.opened_at is None):
        sections = sorted(plan.sections.filter(contribution__state__in=ACTIVE), key=locate)
        is_dicrim = [each.code for each in plan.regimes.all()] == ["dicrim"]
        # A DICRIM that has other lists than a leaflet's stays a plan.
        if is_dicrim and all(each.content in ("text", "risks", "refuges") for each in sections):
            make_leaflet(apps, alias, plan, sections)
            continue
        plans.filter(pk=plan.pk).update(reread_on=find_last_reading(plan, sections))
        make_records(apps, alias, plan, sections)
    recipients = apps.get_model("plans", "Recipient").objects.using(alias)
    recipients.filter(contact=None).exclude(user=None).exclude(function="").update(hides_name=True)


def locate(section):
    return [*(locate(section.parent) if section.parent else ()), (section.position, section.pk)]


def find_last_reading(plan, sections):
    """The whole plan is as old as its oldest approval, unless it was adopted since."""
    approvals = [each.contribution.verified_at.date() if each.contribution.verified_at else each.reviewed_on for each in sections]
    adoption = plan.milestones.filter(type__in=("adopted", "revised")).aggregate(on=Max("on"))["on"]
    return max(filter(None, [adoption, min(filter(None, approvals), default=None)]), default=None)


def make_leaflet(apps, alias, plan, sections):
    published = [each for each in sections if plan.opened_at and each.contribution.state == "published"]
    text = "\n\n".join(f"## {each.contribution.title}\n\n{each.contribution.text}" for each in published or sections)
    fields = {"text": text, "former_plan": plan, "is_public": bool(published), "is_limited": bool(published)}
    apps.get_model("plans", "Leaflet").objects.using(alias).get_or_create(town_id=plan.territory_id, defaults=fields)


def make_records(apps, alias, plan, sections):
    texts = []
    for section in sections:
        texts += [section.contribution.text, *section.staff_texts.order_by("-number").values_list("text", flat=True)[:1]]
    lists = {each.content: each for each in reversed(sections)}
    common = {"town_id": plan.territory_id, "is_open": False}
    stakes = apps.get_model("town", "Stake").objects.using(alias)
    people = apps.get_model("town", "Person").objects.using(alias)
    for kind, label in PLACES.items():
        if place := find_value(label, texts):
            stake, _is_new = stakes.get_or_create(variety=kind, name=place[:160], address=place[:200], **common)
            if "stakes" in lists:
                lists["stakes"].stakes.add(stake)
    for function, label in DUTY_LINES.items():
        phone = find_value(label, texts)
        if re.fullmatch(r"[\d\s+./-]{8,30}", phone) and not people.filter(function=function, **common).exists():
            line = people.create(function=function, public_phone=phone, **common)
            if "directory" in lists:
                lists["directory"].persons.add(line)


def find_value(label, texts):
    values = (each.strip() for each in re.findall(LINE.format(label), "\n".join(texts)))
    return next((each for each in values if not each.startswith(("[à compléter", "voir «"))), "")


class Migration(migrations.Migration):
    dependencies = [("plans", "0030_leaflets"), ("town", "0010_accounts_and_posts")]

    operations = [migrations.RunPython(convert, migrations.RunPython.noop)]
