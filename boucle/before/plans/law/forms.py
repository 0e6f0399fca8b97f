"""Forms to choose a plan's legal checklists, tag a section with the requirements it covers, and record milestones."""

from collections.abc import Iterator, Mapping
from dataclasses import replace
from datetime import date
from typing import Any

from django import forms
from django.core.exceptions import ValidationError
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, pgettext_lazy

from boucle.before.plans.enums import ADOPTIONS, MilestoneType
from boucle.before.plans.law import checklists
from boucle.before.plans.law.regimes import Checklist
from boucle.before.plans.models import Plan, Section
from boucle.foundation.core import formatting
from boucle.foundation.core.fields import DateField

ChecklistKey = tuple[str, date]
WHOLE, PART, NO = "whole", "part", ""
BELGIAN_MILESTONES = (MilestoneType.APPROVED, MilestoneType.MET, MilestoneType.PORTAL, MilestoneType.CALENDAR)
FRENCH_MILESTONES = (MilestoneType.SENT, MilestoneType.DICRIM, MilestoneType.MAYORS)
COVERAGE_CHOICES = (
    (NO, pgettext_lazy("point of the law", "no")),
    (PART, pgettext_lazy("point of the law", "in part")),
    (WHOLE, pgettext_lazy("point of the law", "yes")),
)


class ChecklistForm(forms.Form):
    chosen = forms.CharField(
        label=gettext_lazy("Checklist and version"),
        help_text=gettext_lazy("Each version is named by its effective date."),
        error_messages={"required": gettext_lazy("Select a checklist.")},
        widget=forms.Select,
    )

    def __init__(self, *args: Any, plan: Plan, **options: Any) -> None:
        super().__init__(*args, **options)
        widget = self.fields["chosen"].widget
        assert isinstance(widget, forms.Select)
        widget.choices = [("", ""), *_list_version_choices(plan)]

    def clean_chosen(self) -> ChecklistKey:
        code, _sign, day = self.cleaned_data["chosen"].partition(":")
        try:
            since = date.fromisoformat(day)
        except ValueError:
            raise ValidationError(_("Select a checklist and its version.")) from None
        if problem := checklists.get_checklist_error(code, since):
            raise ValidationError(problem)
        return code, since


def _list_version_choices(plan: Plan) -> Iterator[tuple[str, list[tuple[str, str]]]]:
    known = checklists.load_regimes().values()
    for regime in [each for each in known if each.country == plan.territory.country] or known:
        name = f"{regime.code.upper()} · {checklists.localize(regime.name)} ({regime.country})"
        versions = [
            (f"{regime.code}:{version.since}", f"{regime.code.upper()}, {formatting.format_date(version.since)}")
            for version in reversed(regime.versions)
        ]
        yield name, versions


class DutyForm(forms.Form):
    on = DateField(label=gettext_lazy("When"))
    note = forms.CharField(
        label=gettext_lazy("Comment"),
        help_text=gettext_lazy("Order reference, exercise name… Visible to everyone who reads the plan."),
        max_length=300,
        required=False,
    )


class MilestoneForm(DutyForm):
    type = forms.ChoiceField(label=gettext_lazy("What happened"), choices=[("", ""), *MilestoneType.choices])
    field_order = ["type"]

    def __init__(self, *args: Any, country: str, **options: Any) -> None:
        super().__init__(*args, **options)
        widget = self.fields["type"].widget
        foreign = FRENCH_MILESTONES if country == "BE" else BELGIAN_MILESTONES
        widget.choices = [each for each in widget.choices if each[0] not in (*foreign, *ADOPTIONS)]
        self.fields["type"].error_messages["required"] = _("Describe what happened.")
        self.fields["on"].error_messages.update(
            required=_("Enter the date."), invalid=_("Enter a date in the format 2027-01-21.")
        )


class PointsForm(forms.Form):
    def __init__(self, *args: Any, section: Section, **options: Any) -> None:
        super().__init__(*args, **options)
        self.section = section
        self.lists = list(_list_chosen_checklists(section.plan))
        answered = {(point.regime, point.code): PART if point.is_partial else WHOLE for point in section.points.all()}
        for code, checklist in self.lists:
            for point in checklist.points:
                self.fields[_get_point_field_name(code, point.code)] = forms.ChoiceField(
                    label=checklists.localize(point.title),
                    choices=COVERAGE_CHOICES,
                    required=False,
                    initial=answered.get((code, point.code), NO),
                )

    def list_chapters(self) -> Iterator[tuple[str, list[tuple[str, bool, list[tuple[forms.BoundField, str]]]]]]:
        """Yield (checklist name, chapters), each chapter being (title, is expanded, [(field, article)])."""
        for code, checklist in self.lists:
            chapters = []
            for chapter in checklist.chapters:
                rows = [
                    (self[_get_point_field_name(code, point.code)], point.article if point.is_numbered else "")
                    for point in chapter.points
                ]
                likely = any(point.content and point.content == self.section.content for point in chapter.points)
                is_expanded = likely or any(bound.value() or bound.errors for bound, _article in rows)
                chapters.append((checklists.localize(chapter.title), is_expanded, rows))
            yield checklists.localize(checklist.regime.name), chapters

    def get_points(self) -> Mapping[str, dict[str, bool]]:
        """Return {checklist code: {point code: is covered only in part}} for the requirements that are covered."""
        return {
            code: {
                point.code: value == PART
                for point in checklist.points
                if (value := self.cleaned_data.get(_get_point_field_name(code, point.code)))
            }
            for code, checklist in self.lists
        }


def _list_chosen_checklists(plan: Plan) -> Iterator[tuple[str, Checklist]]:
    for chosen in plan.regimes.all():
        checklist = checklists.find_checklist(chosen.code, chosen.version)
        if checklist is not None:
            yield chosen.code, replace(checklist, chapters=checklist.content_chapters)


def _get_point_field_name(regime: str, point: str) -> str:
    return f"{regime}-{point}"
