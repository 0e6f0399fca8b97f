"""The question asked when a signal, a request or a task about somebody ends: how and where are they?"""

from collections.abc import Iterable, Mapping
from typing import Any

from django import forms
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy

from boucle.during.cases.actions.reports import Report
from boucle.during.cases.enums import CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.foundation.core.columns import fit
from boucle.foundation.core.fields import LineField
from boucle.foundation.core.languages import site_gettext

NO_NEWS, FALSE_ALARM = "unknown", "nobody"
SETTLED = (CaseStatus.LEFT, CaseStatus.ARRIVED, CaseStatus.WELL, CaseStatus.HOSPITAL, CaseStatus.DECEASED)


class OutcomeForm(forms.Form):
    """One case's part of a larger form. A missing or unreadable answer is no news, which is the safe side."""

    status = forms.ChoiceField(label=gettext_lazy("How are they?"))
    place = LineField(
        label=gettext_lazy("Where they are, or are going"),
        required=False,
        widget=forms.TextInput(attrs={"maxlength": 200}),
    )
    seen_at = forms.DateTimeField(widget=forms.HiddenInput, required=False)

    def __init__(self, data: Any = None, *, case: Case, prefix: str = "", may_dismiss: bool = False) -> None:
        initial = {"seen_at": case.status_at.isoformat() if case.status_at else ""}
        if case.status in SETTLED:
            initial |= {"status": case.status, "place": case.place}
        super().__init__(data, prefix=f"{prefix}case{case.pk}", initial=initial)
        self.case = case
        # Under an order to leave, being well at home settles nothing.
        offered = [each for each in SETTLED if each != CaseStatus.WELL or not case.is_evacuating]
        choices = [("", "—"), *((each.value, str(each.label)) for each in offered), (NO_NEWS, _("No news of them"))]
        if may_dismiss:
            choices.append((FALSE_ALARM, _("False alarm: nobody was in danger")))
        field = self.fields["status"]
        assert isinstance(field, forms.ChoiceField)
        field.choices = choices

    def keep_answers(self, posted: Mapping[str, Any]) -> None:
        """Show what was posted again, but with today's `seen_at`, as the page now shows today's status."""
        for name in ("status", "place"):
            if self.add_prefix(name) in posted:
                self.initial[name] = posted[self.add_prefix(name)]

    @property
    def answer(self) -> str:
        self.is_valid()
        return str(self.cleaned_data.get("status", NO_NEWS))

    def build_report(self, source: StatusSource = StatusSource.STAFF, **author: Any) -> Report | None:
        """Return what the answer adds to their history, if anything. A search that found nobody sets no status."""
        answer = self.answer
        place = fit(Case, "place", self.cleaned_data.get("place", ""))
        if self.cleaned_data.get("status") == NO_NEWS:
            return Report(source=source, place=place, details=site_gettext("No news of them") + ".", **author)
        if answer not in SETTLED:
            return None
        if (answer, place) == (self.case.status, self.case.place):
            return None
        seen_at = self.cleaned_data.get("seen_at")
        return Report(source=source, status=answer, place=place, seen_at=seen_at, **author)


def bind_outcomes(data: Mapping[str, Any], cases: Iterable[Case], prefix: str = "") -> list[OutcomeForm]:
    return [OutcomeForm(data, case=case, prefix=prefix, may_dismiss=True) for case in cases]
