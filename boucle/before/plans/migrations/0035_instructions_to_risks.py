"""Give each risk the instructions that its town had rewritten, in its leaflet or else in its approved plan."""

import re
import zlib

from django.db import migrations
from django.db.models import Q

OWN_ADVICE = re.compile(r"(?m)^\*\*([^*\n]+)\.\*\* (.+)$")
SENTENCE_END = re.compile(r"(?<=\w\w[.!]) (?=[A-ZÀ-Ý])")
BLANK = re.compile(r"\[à compléter[^\]\n]*\]?")
# The CRC-32 of each model paragraph of the last release, in both countries.
MODEL_SUMS = """
    0477aac0 11131d6d 17545e2b 185d695c 1cc8cee1 1dc3891d 2f0d812f 3128909a 35c0daeb 3fdc2145 4401b24e 571db04a
    6c89e20c 7929462c 7ae8f408 7b71f0a2 7c848eb9 8d066ce2 9882828f a76b9f03 ac54a529 b34a2f4f ba861d09 bcf6782f
    bfc320d1 c8a6cb99 cf3c0022 dc229d4a e1f618a8 ec210a33 ef0f8178 ef7a7b5b f33550d2 fa962f22 fab3f913
""".split()


def carry_over(apps, schema_editor):
    def select(label):
        return apps.get_model(label).objects.using(schema_editor.connection.alias)

    is_approved = Q(contribution__state="published") | Q(reviewed_on__isnull=False)
    sections = select("plans.Section").filter(is_approved, contribution__state__in=("proposed", "returned", "published"))
    rows = sections.exclude(hazard__in=("", "other")).order_by("-pk")
    for town, hazard, text in rows.values_list("plan__territory", "hazard", "contribution__text"):
        advice = dict(OWN_ADVICE.findall(text)).get("Consignes à la population", "").strip()
        if advice and f"{zlib.crc32(advice.encode()):08x}" not in MODEL_SUMS:
            give(select, town, Q(hazard=hazard), advice)
    for leaflet in select("plans.Leaflet"):
        hazards = dict(select("town.Risk").filter(town=leaflet.town_id).values_list("label", "hazard"))
        for found in (each for each in OWN_ADVICE.finditer(leaflet.text) if each[1] in hazards):
            hazard = hazards[found[1]]
            give(select, leaflet.town_id, Q(label=found[1]) if hazard == "other" else Q(hazard=hazard), found[2])
            leaflet.text = leaflet.text.replace(found[0], "")
        leaflet.save(update_fields=["text"])


def give(select, town, which, advice):
    """The prepared messages of its hazard may say the opposite, so they are to review."""
    risks = select("town.Risk").filter(which, town=town)
    if (lines := "\n".join(SENTENCE_END.split(BLANK.sub("", advice).strip()))) and risks.update(instructions=lines):
        hazards = list(risks.exclude(hazard="other").values_list("hazard", flat=True))
        select("plans.Message").filter(section__plan__territory=town, hazard__in=hazards).update(needs_review=True)


class Migration(migrations.Migration):
    dependencies = [("plans", "0034_risk_sheets"), ("town", "0015_risk_sheets")]

    operations = [migrations.RunPython(carry_over, migrations.RunPython.noop)]
