"""Adding, editing, ordering, verifying and removing entries, and their history."""

import uuid
from datetime import timedelta
from typing import Any

import pytest
from django.db import DatabaseError, transaction

from boucle.before.plans.entries import actions as entries_actions
from boucle.before.plans.entries import queries as entries_queries
from boucle.before.plans.entries import types
from boucle.before.plans.entries.sets import SectionEntries
from boucle.before.plans.enums import MilestoneType
from boucle.before.plans.models import EntryChange, Section
from boucle.before.town.enums import Content, EntryVerb, Ownership, StakeType
from boucle.before.town.models import Entry, Role
from boucle.before.town.records.actions import editing as entries_editing
from boucle.before.town.records.actions import ordering as entries_ordering
from boucle.before.town.records.actions import verification as entries_verification
from boucle.before.town.records.actions.locking import StaleEntryError
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.models import Contact, ContactReading
from boucle.foundation.lifecycle.rules import ForbiddenError, NotAllowedError
from tests.factories import accounts, plan_entries, plans

LISTS = [content for content in Content if content != Content.TEXT]


def history(of: Section) -> list[tuple[str, str]]:
    return list(of.entry_changes.order_by("id").values_list("verb", "name"))


def person(of: Section, function: str, **fields: Any) -> Entry:
    return plan_entries.entry(of, function=function, **fields)


def ranks(of: Section) -> list[tuple[str, int | None]]:
    return list(Role.objects.filter(section=of).values_list("function", "rank"))


def test_the_nine_types_are_all_there() -> None:
    assert sorted(each.content for each in types.TYPES) == sorted(LISTS)
    assert set(types.BY_CONTENT) == {content.value for content in LISTS}


@pytest.mark.parametrize("content", LISTS)
def test_an_entry_of_each_type_is_added_edited_and_removed(content: Content, db: None) -> None:
    section = plan_entries.section(content)
    keeper = plans.manager(section.plan)
    first = types.BY_CONTENT[content].key[-1 if content == Content.RISKS else 0]
    entry = plan_entries.entry(section)
    assert (entry.position, entry.version, entry.checked_on) == (1, 1, None)
    changed = entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={first: "Autre chose"}, seen=1
    )
    assert (str(changed), changed.version) == ("Autre chose", 2)
    entries_editing.remove_entry(entry_set=plan_entries.find_set(changed), entry=changed, user=keeper, seen=2)
    assert not type(entry)._default_manager.exists()
    assert [verb for verb, _name in history(section)] == ["added", "changed", "removed"]


@pytest.mark.parametrize("content", LISTS)
def test_an_entry_can_be_public_only_if_its_type_allows_it(content: Content, db: None) -> None:
    opened = {Content.RISKS, Content.STAKES, Content.REFUGES, Content.RETURN}
    assert plan_entries.entry(plan_entries.section(content)).is_open is (content in opened)


def test_a_stranger_writes_nothing(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    entry = plan_entries.entry(section)
    stranger = accounts.stranger()
    with pytest.raises(ForbiddenError):
        entries_editing.add_entry(
            entry_set=SectionEntries(section),
            user=stranger,
            fields=plan_entries.SAMPLES[Content.MEANS],
        )
    with pytest.raises(ForbiddenError):
        entries_editing.update_entry(
            entry_set=plan_entries.find_set(entry), entry=entry, user=stranger, fields={"name": "Rien"}
        )
    with pytest.raises(ForbiddenError):
        entries_ordering.move_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=stranger, is_up=True)
    with pytest.raises(ForbiddenError):
        entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=stranger)
    with pytest.raises(ForbiddenError):
        entries_verification.verify_entries(entry_set=SectionEntries(section), user=stranger)
    assert history(section) == [("added", "Groupe de 15 kVA")]


def test_the_section_owner_can_edit_it_too(db: None) -> None:
    somebody = accounts.user()
    section = plan_entries.section(Content.RETURN, keeper=somebody)
    made = entries_editing.add_entry(
        entry_set=SectionEntries(section),
        user=somebody,
        fields={"title": "Nettoyer"},
    )
    assert made.section_id == section.pk


def test_the_same_form_creates_one_entry(db: None) -> None:
    section = plan_entries.section(Content.REFUGES)
    sent: dict[str, Any] = {
        "entry_set": SectionEntries(section),
        "user": plans.manager(section.plan),
        "fields": plan_entries.SAMPLES[Content.REFUGES],
        "contact": plan_entries.SOMEBODY,
        "form_key": uuid.uuid4(),
    }
    assert entries_editing.add_entry(**sent) == entries_editing.add_entry(**sent)
    assert (Contact.objects.count(), EntryChange.objects.count()) == (1, 1)


def test_a_section_rejects_entries_of_another_type(db: None) -> None:
    section = plan_entries.section(Content.RISKS)
    with pytest.raises(NotAllowedError, match="Cette section contient"):
        SectionEntries(section, Content.STAKES)


def test_a_stale_form_is_rejected(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    entry, keeper = plan_entries.entry(section), plans.manager(section.plan)
    entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={"service": "Travaux"}, seen=1
    )
    with pytest.raises(StaleEntryError, match="depuis que vous l’avez ouverte"):
        entries_editing.update_entry(
            entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={"service": "Voirie"}, seen=1
        )
    with pytest.raises(StaleEntryError):
        entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, seen=1)
    entry.refresh_from_db()
    assert types.BY_CONTENT["return"].model.objects.values_list("service", flat=True)[0] == "Travaux"


def test_an_unchanged_entry_writes_nothing(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    entry = plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    same = entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry),
        entry=entry,
        user=plans.manager(section.plan),
        fields=plan_entries.SAMPLES[Content.DIRECTORY],
        contact=plan_entries.SOMEBODY,
    )
    assert (same.version, EntryChange.objects.count()) == (1, 1)


def test_the_history_records_changes_and_the_last_text_of_removed_entries(db: None) -> None:
    section = plan_entries.section(Content.MEANS)
    entry, keeper = plan_entries.entry(section), plans.manager(section.plan)
    entry = entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={"quantity": 3, "ownership": "pooled"}
    )
    entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
    removed, changed, added = section.entry_changes.all()
    assert (added.by, added.changed) == (keeper, {})
    assert changed.changed == {
        "quantity": ["2", "3"],
        "ownership": [str(Ownership.OWN.label), str(Ownership.POOLED.label)],
    }
    assert (removed.name, removed.changed["quantity"], removed.by) == ("Groupe de 15 kVA", ["3"], keeper)


def test_removal_is_idempotent(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    entry, keeper = plan_entries.entry(section), plans.manager(section.plan)
    entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
    entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
    assert [verb for verb, _name in history(section)] == ["added", "removed"]


def test_an_entry_removed_meanwhile_cannot_be_edited(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    entry, keeper = plan_entries.entry(section), plans.manager(section.plan)
    entries_editing.remove_entry(
        entry_set=SectionEntries(section), entry=type(entry)._default_manager.get(), user=keeper
    )
    with pytest.raises(NotAllowedError, match="retirée entre-temps"):
        entries_editing.update_entry(
            entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={"title": "Encore"}
        )


def test_the_history_cannot_be_rewritten_nor_deleted(db: None) -> None:
    plan_entries.entry(plan_entries.section(Content.RETURN))
    with pytest.raises(DatabaseError, match="append-only"), transaction.atomic():
        EntryChange.objects.update(name="Autre")
    with pytest.raises(DatabaseError, match="append-only"), transaction.atomic():
        EntryChange.objects.all().delete()
    EntryChange.objects.update(by=None)
    assert EntryChange.objects.get().name == "Analyser l’eau"


def test_the_history_never_contains_personal_data(db: None) -> None:
    section = plan_entries.section(Content.STAKES)
    keeper = plans.manager(section.plan)
    entry = plan_entries.entry(
        section, contact=plan_entries.SOMEBODY, name="Monsieur SECRET", variety=StakeType.VULNERABLE, is_open=False
    )
    entry = entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={"address": "12 rue SECRÈTE"}
    )
    other = plan_entries.SOMEBODY.__class__(name="Bob SECRET")
    entry = entries_editing.update_entry(
        entry_set=plan_entries.find_set(entry), entry=entry, user=keeper, fields={}, contact=other
    )
    entries_editing.remove_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
    stored = str(list(section.entry_changes.values_list("name", "changed")))
    assert "SECR" not in stored.upper()
    assert "Anne" not in stored
    assert [set(change.changed) for change in section.entry_changes.order_by("id")][1:3] == [{"address"}, {"contact"}]


def test_whoever_is_given_a_rank_takes_the_place_and_the_others_follow(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    person(section, "Bourgmestre", rank=1)
    person(section, "Échevine", rank=2)
    person(section, "Planification", rank=1)
    person(section, "Presse")
    assert ranks(section) == [("Planification", 1), ("Bourgmestre", 2), ("Échevine", 3), ("Presse", None)]
    keeper = plans.manager(section.plan)
    entries_editing.remove_entry(
        entry_set=plan_entries.find_set(Role.objects.get(function="Bourgmestre")),
        entry=Role.objects.get(function="Bourgmestre"),
        user=keeper,
    )
    assert ranks(section) == [("Planification", 1), ("Échevine", 2), ("Presse", None)]
    entries_editing.update_entry(
        entry_set=plan_entries.find_set(Role.objects.get(function="Presse")),
        entry=Role.objects.get(function="Presse"),
        user=keeper,
        fields={"rank": 9},
    )
    assert ranks(section)[-1] == ("Presse", 3)


def test_entries_move_one_place_and_stop_at_the_ends(db: None) -> None:
    section = plan_entries.section(Content.RETURN)
    keeper = plans.manager(section.plan)
    one, two, three = (plan_entries.entry(section, title=title) for title in ("Un", "Deux", "Trois"))
    assert (
        entries_ordering.move_entry(entry_set=plan_entries.find_set(three), entry=three, user=keeper, is_up=True)
        is True
    )
    assert (
        entries_ordering.move_entry(entry_set=plan_entries.find_set(one), entry=one, user=keeper, is_up=True) is False
    )
    assert [str(each) for each in type(one)._default_manager.filter(section=section)] == ["Un", "Trois", "Deux"]
    called = plan_entries.section(Content.DIRECTORY, of=section.plan)
    first, _second = person(called, "Première", rank=1), person(called, "Seconde", rank=2)
    entries_ordering.move_entry(entry_set=plan_entries.find_set(first), entry=first, user=keeper, is_up=False)
    assert ranks(called) == [("Seconde", 1), ("Première", 2)]
    assert two.position == 2


def test_a_verification_is_recorded_once_a_day_and_confirms_the_holder(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    keeper = plans.manager(section.plan)
    entry = plan_entries.entry(section, contact=plan_entries.SOMEBODY)
    with clock.freeze(clock.now() + timedelta(days=100)):
        entries_verification.verify_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
        entries_verification.verify_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
        entry.refresh_from_db()
        assert entry.checked_on == clock.today()
        assert Contact.objects.get().holder.checked_on == clock.today()
    assert [verb for verb, _name in history(section)] == [EntryVerb.ADDED, EntryVerb.CHECKED]


def test_a_fully_checked_directory_can_be_recorded_as_verified(db: None) -> None:
    section = plan_entries.section(Content.DIRECTORY)
    plan, keeper = section.plan, plans.manager(section.plan)
    entry, _other = person(section, "Bourgmestre", rank=1), person(section, "Presse")
    entries_verification.verify_entry(entry_set=plan_entries.find_set(entry), entry=entry, user=keeper)
    assert entries_queries.find_unrecorded_verification(plan) is None
    with pytest.raises(NotAllowedError, match="pas encore été vérifiées"):
        entries_actions.add_contacts_verified_milestone(plan=plan, user=keeper)
    assert entries_verification.verify_entries(entry_set=SectionEntries(section), user=keeper) == 1
    assert entries_queries.find_unrecorded_verification(plan) == clock.today()
    made = entries_actions.add_contacts_verified_milestone(plan=plan, user=keeper)
    assert (made.type, made.on) == (MilestoneType.CONTACTS, clock.today())
    assert entries_queries.find_unrecorded_verification(plan) is None
    with clock.freeze(clock.now() + timedelta(days=60)):
        assert entries_queries.find_verification_date(plan) is None


def test_only_a_plan_manager_can_mark_its_contacts_as_verified(db: None) -> None:
    somebody = accounts.user()
    section = plan_entries.section(Content.DIRECTORY, keeper=somebody)
    plan_entries.entry(section)
    entries_verification.verify_entries(entry_set=SectionEntries(section), user=somebody)
    with pytest.raises(ForbiddenError):
        entries_actions.add_contacts_verified_milestone(plan=section.plan, user=somebody)


def test_no_access_is_logged_when_nobody_is_named(db: None) -> None:
    plan_entries.entry(plan_entries.section(Content.DIRECTORY))
    assert ContactReading.objects.count() == 0
