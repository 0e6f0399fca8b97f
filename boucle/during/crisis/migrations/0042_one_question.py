"""The desk's unanswered questions pass to the cases."""

from django.db import migrations


def move_questions(apps, schema_editor):
    alias = schema_editor.connection.alias
    stays = apps.get_model("watch.Household").objects.using(alias).exclude(similar_to=None)
    cases = apps.get_model("cases.Case").objects.using(alias)
    paths = ("case", "case__merged_into", "similar_to__case", "similar_to__case__merged_into")
    for own, own_root, other, other_root in stays.values_list(*paths):
        asking, lookalike = own_root or own, other_root or other
        if asking and lookalike and asking != lookalike:
            cases.filter(pk=asking, similar_to=None).update(similar_to=lookalike)
    stays.update(similar_to=None)


class Migration(migrations.Migration):
    dependencies = [("watch", "0041_without_parties")]
    operations = [migrations.RunPython(move_questions)]
