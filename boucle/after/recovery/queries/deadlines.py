"""A recovery's deadlines: the law of its place applied to its dates, unless the commune corrected one."""

from collections.abc import Iterator, Mapping
from dataclasses import dataclass
from datetime import date

from django.db.models import Min
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.after.recovery.engine import Regime, Rule, load_regimes
from boucle.after.recovery.enums import Decision
from boucle.after.recovery.models import Correction, Recognition, Recovery, VictimFile
from boucle.during.crisis.enums import ZoneKind
from boucle.during.crisis.models import Zone
from boucle.foundation.core import clock, formatting
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.territories.models import Territory, Within

NEAR_DAYS = 14


@dataclass(frozen=True)
class Deadline:
    code: str  # the rule's key, then the id of its recognition
    rule: Rule
    computed_on: date
    recognition: Recognition | None
    correction: Correction

    @property
    def title(self) -> str:
        return localize(self.rule.title)

    @property
    def due_on(self) -> date:
        return self.correction.due_on or self.computed_on

    @property
    def days_left(self) -> int:
        return (self.due_on - clock.today()).days

    @property
    def is_for_residents(self) -> bool:
        return self.rule.origin in Decision.values

    @property
    def is_done(self) -> bool:
        if self.is_for_residents:
            return False
        request = self.recognition or Recognition()
        return bool(request.sent_on or request.decision or self.correction.is_done)

    @property
    def was_sent_late(self) -> bool:
        sent_on = self.recognition.sent_on if self.recognition else None
        return self.is_done and sent_on is not None and sent_on > self.due_on

    @property
    def is_pressing(self) -> bool:
        return self.is_to_meet and self.days_left <= NEAR_DAYS

    @property
    def is_to_meet(self) -> bool:
        return not self.is_for_residents and not self.is_done

    @property
    def date_label(self) -> str:
        day = formatting.format_date(self.due_on)
        is_sure = self.rule.is_confirmed or self.correction.due_on
        return day if is_sure else _("%(day)s (to be confirmed)") % {"day": day}

    @property
    def sentence(self) -> str:
        values = {"what": self.title, "day": self.date_label}
        if self.days_left < 0:
            return _("%(what)s: the deadline was %(day)s.") % values
        return _("%(what)s: by %(day)s.") % values


@dataclass(frozen=True)
class Standing:
    """Where the recognition of one phenomenon stands."""

    recognition: Recognition
    regime: Regime
    deadlines: list[Deadline]  # the residents'

    @property
    def is_excluded(self) -> bool:
        return self.recognition.phenomenon in self.regime.excluded

    @property
    def step(self) -> int:
        if self.recognition.decision:
            return 3
        return 2 if self.recognition.sent_on else 1

    @property
    def status(self) -> str:
        request = self.recognition
        values = {
            "status": localize(self.regime.status) or _("natural disaster"),
            "day": formatting.format_date(request.published_on or request.sent_on),
        }
        if request.decision == Decision.GRANTED:
            return _("Recognised as a %(status)s (published on %(day)s).") % values
        if request.decision == Decision.REFUSED:
            return _("Not recognised as a %(status)s (decision made public on %(day)s).") % values
        if self.is_excluded:
            return _("Not covered as a %(status)s: ordinary insurance applies.") % values
        if request.sent_on:
            return _("Recognition as a %(status)s was requested on %(day)s.") % values
        return _("No request for recognition as a %(status)s is recorded yet.") % values

    @property
    def warnings(self) -> list[str]:
        """What staff must know before they file the request."""
        if self.is_excluded or self.recognition.decision:
            return []
        found = [f"{_('Boucle sends nothing to the authorities.')} {localize(self.regime.channel)}".strip()]
        if self.recognition.phenomenon not in self.regime.covered:
            found.append(_("This phenomenon may not be covered: ask the authority to confirm."))
        years = {timezone.localdate(each).year for each in self.recognition.period}
        if len(years) > 1 and self.regime.needs_one_year:
            found.append(_("A period across two years is refused: file one request for each year."))
        return found

    @property
    def advice(self) -> str:
        sentences = [each.sentence for each in self.deadlines]
        if self.recognition.decision and not sentences:
            return _("Ask your insurer and the town hall what to do next.")
        return " ".join(sentences)

    @property
    def message(self) -> str:
        recovery = self.recognition.recovery
        day = formatting.format_date(self.recognition.period[0])
        return f"{recovery.territory.name}. {self.recognition}, {day}. {self.status} {self.advice}"


def localize(texts: Mapping[str, str]) -> str:
    return texts.get(get_language_code(), "")


def find_regime(commune: Territory) -> Regime:
    around = {commune.country, *Within.objects.filter(inside=commune).values_list("outside__code", flat=True)}
    return next((regime for code, regime in load_regimes().items() if code in around), Regime())


def list_deadlines(recovery: Recovery) -> list[Deadline]:
    regime = find_regime(recovery.territory)
    corrections = {each.code: each for each in recovery.corrections.all()}
    recognitions = list(recovery.recognitions.all())
    found = []
    for rule in regime.rules:
        for origin, recognition in _iter_origins(rule, recovery, recognitions):
            if recognition and recognition.phenomenon in regime.excluded:
                continue
            code = f"{rule.key}-{recognition.pk}" if recognition else rule.key
            correction = corrections.get(code) or Correction(recovery=recovery, code=code)
            found.append(Deadline(code, rule, rule.compute_last_day(origin), recognition, correction))
    return sorted(found, key=lambda each: (each.is_done, each.due_on))


def list_standings(recovery: Recovery) -> list[Standing]:
    regime = find_regime(recovery.territory)
    public = [each for each in list_deadlines(recovery) if each.is_for_residents]
    return [
        Standing(recognition, regime, [each for each in public if each.recognition == recognition])
        for recognition in recovery.recognitions.all()
    ]


def list_own_standings(file: VictimFile) -> list[Standing]:
    return [each for each in list_standings(file.recovery) if file.recognition_id in (None, each.recognition.pk)]


def _iter_origins(
    rule: Rule, recovery: Recovery, recognitions: list[Recognition]
) -> Iterator[tuple[date, Recognition | None]]:
    if rule.origin == "event" and recognitions:  # the grant is for natural events only
        yield timezone.localdate(recovery.starts_at), None
    if rule.origin == "evacuation":
        orders = Zone.objects.filter(room=recovery.situation_id, kind=ZoneKind.EVACUATED)
        if first := orders.aggregate(at=Min("created_at"))["at"]:
            yield timezone.localdate(first), None
    for each in recognitions:
        start, end = each.period
        if rule.origin == "phenomenon":
            yield timezone.localdate(end if each.phenomenon in rule.from_end else start), each
        elif rule.origin == each.decision and each.published_on:
            yield each.published_on, each
