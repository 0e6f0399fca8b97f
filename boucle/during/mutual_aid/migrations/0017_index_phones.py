import re
from itertools import accumulate
from typing import Any

from django.db import migrations


def index_phones(apps: Any, schema_editor: Any) -> None:
    people, model = apps.get_model("exchange", "RegisteredPerson").objects, apps.get_model("exchange", "RegisterPhoneKey")
    keys = {
        (pk, digits[-6:])
        for pk, written in people.values_list("pk", "phones")
        for each in written
        for digits in accumulate(re.findall(r"[0-9]+", each or ""))
        if len(digits) >= 8
    }
    model.objects.bulk_create((model(person_id=pk, key=key) for pk, key in keys), batch_size=400)


class Migration(migrations.Migration):
    dependencies = [("exchange", "0016_phone_keys")]

    operations = [migrations.RunPython(index_phones, migrations.RunPython.noop)]
