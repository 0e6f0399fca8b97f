"""Helpers that `test_entries_import_form.py` shares with other tests."""

from django.urls import reverse

from tests.factories import plan_entries, plans


def preview(client, content, text):
    section = plan_entries.section(content)
    client.force_login(plans.manager(section.plan))
    address = reverse("plans:entries_import", args=[section.contribution.reference])
    return address, client.post(address, {"pasted": text})
