"""Database constraints of sections, notes, measures and placements."""

from typing import Any

import pytest
from django.db import IntegrityError, transaction

from boucle.before.plans.models import Measure, Note, Placement, Point, Section, StaffText
from boucle.foundation.core import clock
from tests.factories import plan_pages, plans

pytestmark = pytest.mark.django_db


def assert_rejected(constraint: str, write: Any) -> None:
    with pytest.raises(IntegrityError, match=constraint), transaction.atomic():
        write()


def test_a_section_is_not_its_own_parent_and_has_valid_choices_and_review_period() -> None:
    section = plans.section()
    rows = Section.objects.filter(pk=section.pk)
    assert_rejected("section_not_below_itself", lambda: rows.update(parent=section))
    for field in ("phase", "hazard", "discipline", "content"):
        assert_rejected("section_words_known", lambda field=field: rows.update(**{field: "rien"}))
    for months in (0, 61):
        assert_rejected("section_reviewed", lambda months=months: rows.update(review_months=months))


def test_a_point_and_a_staff_text_version_are_unique() -> None:
    section = plans.section()
    point = {"section": section, "regime": "pcs", "code": "1.1"}
    Point.objects.create(**point)
    assert_rejected("(section_point_once|regime)", lambda: Point.objects.create(**point))
    version = {"section": section, "number": 1, "written_at": clock.now()}
    StaffText.objects.create(**version)
    assert_rejected("(staff_text_once|number)", lambda: StaffText.objects.create(**version))


@pytest.mark.parametrize("missing", ["title", "role"])
def test_a_measure_requires_a_title_and_a_role(missing: str) -> None:
    fields = {"title": "Amener le groupe", "role": "Travaux", missing: ""}
    assert_rejected("measure_said_whose", lambda: Measure.objects.create(section=plans.section(), **fields))


@pytest.mark.parametrize(
    ("constraint", "fields"),
    [
        ("note_answered_dated", {"resolution": "answered", "answer": "Oui."}),
        ("note_answered_dated", {"resolution": "waiting", "answered_at": clock.now()}),
        ("note_answer_said", {"resolution": "declined", "answered_at": clock.now(), "answer": ""}),
        ("note_change_written", {"type": "change", "proposed": ""}),
        ("note_words_known", {"speaker": "robot"}),
        ("note_words_known", {"type": "rien"}),
    ],
)
def test_an_answered_note_requires_a_date_and_a_text(constraint: str, fields: dict[str, Any]) -> None:
    note = plan_pages.note(plans.section())
    assert_rejected(constraint, lambda: Note.objects.filter(pk=note.pk).update(**fields))


def test_a_placement_is_unique_per_person_and_approach_and_within_the_axes() -> None:
    place = {"plan": plans.plan(), "model": "lab", "participant_hash": "a" * 64, "day": clock.today(), "x": 0, "y": 0}
    Placement.objects.create(**place)
    assert_rejected("(placement_once|voice_hash)", lambda: Placement.objects.create(**place))
    for point in ({"x": 101}, {"x": -101}, {"y": 101}, {"y": -101}):
        assert_rejected(
            "placement_on_axes", lambda point=point: Placement.objects.create(**place | {"model": "", **point})
        )
