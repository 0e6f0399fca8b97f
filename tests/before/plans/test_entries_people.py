"""Names and phone numbers: stored only in a contact, for the crisis staff, access logged, purged on expiry."""

from datetime import timedelta

import pytest
from django.test import Client
from django.urls import reverse

from boucle.before.plans.entries import access, types
from boucle.before.plans.models import Section
from boucle.before.town.enums import Content
from boucle.before.town.models import Role
from boucle.before.town.records.actions import editing as entries_editing
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contact, ContactReading
from boucle.foundation.lifecycle.rules import ForbiddenError
from tests.factories import accounts, plan_entries, plans

WITH_PEOPLE = [each.content for each in types.TYPES if each.has_contact]


def listing(section: Section) -> str:
    return reverse("plans:entries", args=[section.contribution.reference])


def signed_in(somebody: User) -> Client:
    client = Client()
    client.force_login(somebody)
    return client


def test_five_entry_types_have_a_contact() -> None:
    assert WITH_PEOPLE == [Content.STAKES, Content.DIRECTORY, Content.MEANS, Content.REFUGES, Content.RESERVE]


@pytest.mark.parametrize("content", WITH_PEOPLE)
def test_the_contact_is_stored_apart_from_the_section(content: Content, db: None) -> None:
    plan_entries.entry(plan_entries.section(content), contact=plan_entries.SOMEBODY)
    contact = Contact.objects.get()
    assert (contact.purpose, contact.contribution, contact.name) == (Purpose.DIRECTORY, None, "Anne Inventée")


@pytest.mark.parametrize("content", WITH_PEOPLE)
def test_a_contact_is_purged_400_days_after_their_record_is_removed_and_not_before(content: Content, db: None) -> None:
    section = plan_entries.section(content)
    entry = plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    with clock.freeze(clock.now() + timedelta(days=500)):
        assert lifecycle_actions.purge_contacts() == 0
        entries_editing.remove_entry(
            entry_set=plan_entries.find_set(entry), entry=entry, user=plans.manager(section.plan)
        )
        for days, count in ((399, 0), (402, 1)):
            with clock.freeze(clock.now() + timedelta(days=days)):
                assert lifecycle_actions.purge_contacts() == count


def test_each_page_that_shows_people_logs_an_access_for_each(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    entry = plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    plan_entries.entry(section, contact=lifecycle_actions.ContactDetails(name="Bob Inventé"), function="Presse")
    staff = accounts.referent(section.plan.territory)
    page = signed_in(staff).get(listing(section))
    assert "Anne Inventée" in page.content.decode()
    assert list(ContactReading.objects.values_list("reader", flat=True)) == [staff.pk, staff.pk]
    keeper = plans.manager(section.plan)
    page = signed_in(keeper).get(reverse("plans:entry", args=[section.contribution.reference, entry.pk]))
    assert "anne@exemple.fr" in page.content.decode()
    assert ContactReading.objects.filter(reader=keeper).count() == 1


@pytest.mark.parametrize("content", WITH_PEOPLE)
def test_others_see_no_people_and_log_no_access(content: Content, db: None) -> None:
    section = plan_entries.section(content)
    opened = {} if content == Content.DIRECTORY else {"is_open": True}
    plan_entries.entry(section, contact=plan_entries.SOMEBODY, **opened)
    for client in (Client(), signed_in(accounts.stranger())):
        page = client.get(listing(section)).content.decode()
        assert [word for word in ("Anne Inventée", "06 00 00 00 01", "anne@exemple.fr") if word in page] == []
    assert ContactReading.objects.count() == 0


def test_the_staff_page_is_never_cached(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    response = signed_in(plans.manager(section.plan)).get(listing(section))
    assert "no-store" in response["Cache-Control"]
    assert response["X-Robots-Tag"] == "noindex"


def test_exporting_people_requires_the_export_right_and_is_logged(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    with pytest.raises(ForbiddenError):
        access.export_entries(model=Role, plan=section.plan, reader=accounts.referent(section.plan.territory))
    keeper = plans.manager(section.plan)
    assert len(access.export_entries(model=Role, plan=section.plan, reader=keeper)) == 1
    assert [reading.reader for reading in ContactReading.objects.all()] == [keeper]
