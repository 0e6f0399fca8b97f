"""The demo plan: seeded fully; its pages open for a visitor and its coordinator, and leak nothing."""

from collections import Counter
from datetime import timedelta
from html import unescape

import pytest
from django.db.models import F
from django.urls import reverse

from boucle.before.dominos.models import Attachment, Computed
from boucle.before.dominos.models.computed import Stage
from boucle.before.dominos.sections import panel as sections_panel
from boucle.before.plans.activation import queries as activation_queries
from boucle.before.plans.entries import types
from boucle.before.plans.enums import Mark, NoteResolution
from boucle.before.plans.law import coverage, deadlines
from boucle.before.plans.law.engine import Verdict
from boucle.before.plans.models import Activation, Note, Plan, Section, StaffText
from boucle.before.plans.sections import tree
from boucle.before.town.enums import Content
from boucle.demo import liege_basin, plans
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle.enums import LinkType, Purpose, State
from boucle.foundation.lifecycle.models import Contact, Contribution, Link
from boucle.foundation.situations.enums import Nature
from boucle.foundation.tasks.enums import TaskStatus
from boucle.foundation.tasks.models import Task
from tests.factories import plan_pages as plan_pages_factories

pytestmark = pytest.mark.django_db


@pytest.fixture
def plan(demo: None, db: None) -> Plan:
    return liege_basin.get_plan()


def coordinator() -> User:
    return liege_basin.COORDINATOR.get_user()


def section(plan: Plan, title: str) -> Section:
    return liege_basin.get_section(plan, title)


def test_nineteen_sections_match_the_reference_page(plan: Plan) -> None:
    found = tree.build_tree(plan, is_staff=True)
    assert found.counts == {Mark.CURRENT: 16, Mark.DRAFT: 3}
    assert [node.number for node in found.roots] == ["1", "2", "3", "4", "5", "6"]
    assert plan.sections.filter(contribution__state=State.ARCHIVED).count() == 1
    assert set(plan.sections.values_list("content", flat=True)) == set(Content)


def test_legal_coverage_and_planning_approaches_show_realistic_progress(plan: Plan) -> None:
    assert [each.counts for each in coverage.list_coverage(plan)] == [
        {Verdict.COVERED: 24, Verdict.PARTIAL: 7, Verdict.UNREVIEWED: 0, Verdict.MISSING: 0}
    ]
    due = next(one.due_on for one in deadlines.list_legal_deadlines(plan) if one.code == "contacts")
    assert due is not None
    assert clock.today() < due <= clock.today() + timedelta(days=14)
    assert plan.model == "strategic"
    assert set(Counter(plan.placements.values_list("model", flat=True)).values()) == {plans.approaches.PEOPLE}


def test_notes_cover_every_outcome(plan: Plan) -> None:
    notes = Note.objects.filter(section__plan=plan)
    states = notes.values_list("contribution__state", "resolution")
    assert Counter(states) == Counter(
        [
            (State.PROPOSED, NoteResolution.WAITING),
            (State.PUBLISHED, NoteResolution.WAITING),
            (State.PUBLISHED, NoteResolution.ANSWERED),
            (State.PUBLISHED, NoteResolution.TAKEN),
            (State.PUBLISHED, NoteResolution.DECLINED),
        ]
    )
    assert notes.get(resolution=NoteResolution.TAKEN).taken_into == section(plan, liege_basin.WATER_SECTION)
    assert notes.filter(resolution=NoteResolution.WAITING).exclude(proposed="").count() == 1


def test_a_run_with_computed_measures_and_a_consultation_are_joined_to_sections(plan: Plan) -> None:
    assert Computed.objects.get(is_whole=False, stage=Stage.DONE).schedule.slug == liege_basin.SCHEDULE_SLUG
    panel = sections_panel.build_panel(section(plan, liege_basin.WATER_SECTION))
    assert panel is not None
    (run,) = panel.context["runs"]
    assert run.risks
    assert len(run.measures) > 1
    assert all(spared is not None for _measure, spared, _when in run.measures)
    check_consultation(plan)


def check_consultation(plan: Plan) -> None:
    row = Contribution.objects.get(title=liege_basin.QUESTION)
    link = Link.objects.get(source=row)
    assert (row.state, link.target, link.type) == (
        State.PUBLISHED,
        section(plan, liege_basin.SHELTERS_SECTION).contribution,
        LinkType.CHANGES,
    )


def test_one_exercise_has_its_debrief_and_one_is_open(plan: Plan) -> None:
    today, past = Activation.objects.filter(scenario__plan=plan, plays_alone=False)
    assert {today.situation.nature, past.situation.nature} == {Nature.EXERCISE}
    assert (today.ended_at, past.situation.is_closed, past.debrief.is_open) == (None, True, True)
    assert (today.played.count(), past.played.count()) == (1, 4)
    standings = Counter(Task.objects.filter(situation=past.situation).values_list("status", flat=True))
    assert standings == {TaskStatus.DONE: 9, TaskStatus.DROPPED: 2}
    done = Task.objects.filter(situation=past.situation, status=TaskStatus.DONE)
    assert list(done.filter(ended_at__gt=F("due_at")).values_list("title", flat=True)) == [
        "Changer le texte des trois panneaux lumineux"
    ]
    changed = [str(one.section) for one in activation_queries.list_changed_sections(plan, past, today)]
    assert sorted(changed) == [liege_basin.WATER_SECTION, liege_basin.SHELTERS_SECTION, "Moyens propres"]


def test_the_next_exercise_is_foreseen_with_its_scenario(plan: Plan) -> None:
    assert list(plan.exercises.values_list("title", "scenario__name", "is_open")) == [
        ("La citerne et la ronde, un soir sans prévenir", "Délestage annoncé", True)
    ]


def list_public_urls(plan: Plan) -> list[str]:
    published = plan.sections.filter(contribution__state=State.PUBLISHED)
    notes = Note.objects.filter(contribution__state=State.PUBLISHED)
    past = Activation.objects.get(scenario__plan=plan, situation__closed_at__isnull=False)
    run = Attachment.objects.select_related("schedule__inventory").get().schedule
    return [
        f"/t/{plan.shared_with.get().slug}/plans/",
        f"/plans/{plan.slug}/",
        *(f"/s/{row.contribution.reference}/" for row in published),
        *(f"/s/{row.contribution.reference}/versions/" for row in published),
        *(f"/n/{row.contribution.reference}/" for row in notes),
        *(f"/plans/{plan.slug}/{part}/" for part in ("law", "ways")),
        reverse("plans:debrief", args=[past.pk]),
        reverse("dominos:run", args=[run.inventory.slug, run.slug]),
    ]


def list_private_strings(plan: Plan) -> list[str]:
    """List what the public must never see: people, phone numbers, private entries, drafts, staff texts."""
    people = Contact.objects.filter(purpose=Purpose.DIRECTORY).values_list("name", "phone")
    lines = [
        str(row)
        for each in types.TYPES
        if not each.is_never_public
        for row in each.model._default_manager.filter(section__plan=plan, is_open=False)
    ]
    drafts = plan.sections.filter(contribution__state=State.PROPOSED).values_list("contribution__title", flat=True)
    staff = StaffText.objects.values_list("text", flat=True)
    return [*(word for pair in people for word in pair if word), *lines, *drafts, *(text[:30] for text in staff)]


def test_a_visitor_reads_every_page_and_nothing_private(plan: Plan) -> None:
    client = plan_pages_factories.client_for()
    closed = list_private_strings(plan)
    assert len(closed) > 40
    for address in list_public_urls(plan):
        html = unescape(plan_pages_factories.page(client, address))
        assert [word for word in closed if word in html] == [], address


def test_its_coordinator_reads_every_page(plan: Plan) -> None:
    client = plan_pages_factories.client_for(coordinator())
    today = Activation.objects.get(scenario__plan=plan, ended_at=None, plays_alone=False)
    drafts = plan.sections.filter(contribution__state=State.PROPOSED)
    work = [
        f"/t/{plan.territory.slug}/plans/work/",
        *(f"/s/{row.contribution.reference}/" for row in drafts),
        *(f"/plans/{plan.slug}/{part}/" for part in ("scenarios", "notes")),
        *(reverse(f"plans:{name}", args=[today.pk]) for name in ("board", "conduct")),
    ]
    for address in (*list_public_urls(plan), *work):
        is_simulation = address.startswith("/dominos/")  # staff are sent to their own version
        assert client.get(address, follow=is_simulation).status_code == 200, address


def test_the_manager_ticks_a_task_of_the_open_board(plan: Plan) -> None:
    keeper = liege_basin.REFERENT.get_user()
    activation = Activation.objects.get(scenario__plan=plan, ended_at=None, plays_alone=False)
    html = plan_pages_factories.page(
        plan_pages_factories.client_for(keeper), reverse("plans:board", args=[activation.pk])
    )
    finished = reverse("plans:board", args=[activation.pk]) + "?show=finished"
    html += plan_pages_factories.page(plan_pages_factories.client_for(keeper), finished)
    rows = Task.objects.filter(situation=activation.situation)
    assert [row.title for row in rows if row.title not in unescape(html)] == []
    standings = Counter(rows.values_list("status", flat=True))
    assert standings == {TaskStatus.TO_DO: 7, TaskStatus.UNDER_WAY: 2, TaskStatus.DONE: 2}


def test_a_visitor_cannot_open_the_board(plan: Plan) -> None:
    address = reverse(
        "plans:board", args=[Activation.objects.get(scenario__plan=plan, ended_at=None, plays_alone=False).pk]
    )
    assert plan_pages_factories.client_for().get(address).status_code in (302, 403)
