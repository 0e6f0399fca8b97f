"""Door teams, the roles of field members and those of tasks sent from a signal become one team per name and crisis."""

import secrets
import unicodedata

from django.db import migrations


def fold(value):
    letters = unicodedata.normalize("NFKD", value.lower().replace("œ", "oe").replace("æ", "ae").replace("ß", "ss"))
    return "".join(char for char in letters if not unicodedata.combining(char))


def generate_secret():
    return secrets.token_urlsafe(32)


def gather_teams(apps, schema_editor):
    alias = schema_editor.connection.alias
    teams = apps.get_model("watch", "Team").objects.using(alias)
    kept = {}
    for team in teams.order_by("pk"):
        first = kept.setdefault((team.situation_id, fold(team.name)), team)
        if first != team:
            first.streets = sorted({*first.streets, *team.streets})
            first.link_key = first.link_key or (team.link_key and generate_secret())
            first.save(update_fields=["streets", "link_key"])
            teams.filter(pk=team.pk).update(streets=[], merged_into=first)

    def get_team(situation_id, name):
        key = situation_id, fold(name)
        if key not in kept:
            kept[key] = teams.create(situation_id=situation_id, name=name)
        if not kept[key].link_key:
            kept[key].link_key = generate_secret()
            kept[key].save(update_fields=["link_key"])
        return kept[key]

    for member in apps.get_model("watch", "TeamMember").objects.using(alias).order_by("pk"):
        member.team = get_team(member.room_id, member.role)
        member.save(update_fields=["team"])
    signals = apps.get_model("watch", "Signal").objects.using(alias).filter(room__situation__closed_at=None)
    sent = signals.filter(tasks__isnull=False, tasks__ended_at=None, tasks__owner=None, tasks__entrusted=None)
    for room_id, room_roles, role in sent.values_list("room", "room__roles", "tasks__role"):
        if role and fold(role) not in map(fold, room_roles):
            get_team(room_id, role)


class Migration(migrations.Migration):
    dependencies = [("watch", "0047_teams")]

    operations = [migrations.RunPython(gather_teams, migrations.RunPython.noop)]
