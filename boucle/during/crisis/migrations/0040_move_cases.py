"""The list of people passes to the commune's cases, under the same ids.

Rows that two open crises made from one record are linked afterwards, by the worker.
"""

from django.core.management.color import no_style
from django.db import migrations
from django.db.models import OuterRef, Subquery


def copy_table(connection, old, new, sources):
    """`sources` gives the SQL of the columns that are not copied under their own name."""
    quote = connection.ops.quote_name
    kept = {field.column for field in old._meta.concrete_fields} & {field.column for field in new._meta.concrete_fields}
    columns = {name: f"former.{quote(name)}" for name in sorted(kept)} | sources
    with connection.cursor() as cursor:
        cursor.execute(
            f"INSERT INTO {new._meta.db_table} ({', '.join(map(quote, columns))}) "
            f"SELECT {', '.join(columns.values())} FROM {old._meta.db_table} former"
        )
        for statement in connection.ops.sequence_reset_sql(no_style(), [new]):
            cursor.execute(statement)


def move_cases(apps, schema_editor):
    connection = schema_editor.connection

    def select(label):
        return apps.get_model(label).objects.using(connection.alias)

    def refer(label, rows, column="pk"):
        select(label).update(case=Subquery(rows.values(column)[:1]))

    parties = select("watch.Party").order_by("pk")
    territory = "(SELECT territory_id FROM situations_situation WHERE id = former.situation_id)"
    copy_table(connection, parties.model, apps.get_model("cases.Case"), {"territory_id": territory, "lent": "''"})
    updates = select("watch.StatusUpdate").order_by("pk")
    copy_table(connection, updates.model, apps.get_model("cases.StatusUpdate"), {"case_id": "former.party_id"})
    refer("watch.Household", parties.filter(stay=OuterRef("pk")))
    refer("exchange.Need", updates.filter(need=OuterRef("pk")), "party")
    for room in set(select("watch.AlertCall").values_list("alert__room", flat=True)):
        listed = parties.filter(situation=room, subscriber=OuterRef("subscriber")).values("pk")[:1]
        select("watch.AlertCall").filter(alert__room=room).update(case=Subquery(listed))
    for campaign in select("exchange.Campaign").exclude(situation=None):
        listed = parties.filter(situation=campaign.situation_id, contact=OuterRef("contact")).values("pk")[:1]
        select("exchange.Callee").filter(campaign=campaign).update(case=Subquery(listed))


class Migration(migrations.Migration):
    dependencies = [("watch", "0039_cases"), ("exchange", "0022_cases")]
    operations = [migrations.RunPython(move_cases)]
