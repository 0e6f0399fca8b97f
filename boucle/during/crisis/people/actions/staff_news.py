"""Save what a member answers for a caller, or for the author of a message."""

from collections.abc import Callable
from dataclasses import dataclass, field, replace
from datetime import datetime

from django.db import transaction
from django.db.models import Q, QuerySet

from boucle.during.cases import engine, queries
from boucle.during.cases.actions import left_behind, links, mentions, picks, reports
from boucle.during.cases.enums import CaseKind, CaseOrigin, CaseStatus, StatusSource
from boucle.during.cases.models import Case
from boucle.during.crisis import actions, rules
from boucle.during.crisis.enums import Origin
from boucle.during.crisis.models import Message, Room, Signal
from boucle.during.crisis.orders.actions import residents
from boucle.during.crisis.people import senders
from boucle.during.crisis.people.actions import comparisons, new_cases, splits
from boucle.during.crisis.people.actions.intake import Saved, submit_request
from boucle.during.crisis.people.answers import Answers, What
from boucle.during.crisis.queries import is_exercise
from boucle.during.crisis.signals.actions import attention, calls, ingest, triage
from boucle.during.mutual_aid.models import Need
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, person_names, phones
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.lifecycle.models import Contact


@dataclass(frozen=True, kw_only=True)
class StaffDesk:
    room: Room
    user: User
    role: str = ""
    origin: Origin = Origin.PHONE
    caller_name: str = ""
    pick: picks.Pick = field(default_factory=picks.Pick)
    answered: Message | None = None  # the SMS or the report that the member has read
    must_leave: bool = False  # according to the public alerts
    is_logged: bool = False
    follow_request: Callable[[str], str] | None = None

    def __post_init__(self) -> None:
        rules.check_operate(self.room, self.user)

    @transaction.atomic
    def save_case(self, answers: Answers) -> Saved:
        if self.caller_name:
            caller = site_gettext("Caller: %(name)s.") % {"name": self.caller_name}
            answers = replace(answers, details=f"{answers.details} {caller}".strip())
        row = self._list_people(answers, CaseOrigin.STAFF, answers.key, self.answered)
        self._end_answered(answers)
        return Saved(case=row)

    @transaction.atomic
    def save_request(self, answers: Answers) -> Saved:
        if is_exercise(self.room):  # no real volunteer must be asked
            return self.save_message(answers)
        situation = self.room.situation
        proposal = submit_request(answers, situation, user=self.user, is_by_agent=True, follow=self.follow_request)
        need = proposal.contribution.need
        if (picked := self._find_picked()) and need.case:
            links.link(case=picked, other=need.case)
        elif picked:
            Need.objects.filter(pk=need.pk).update(case=picked)
        self._end_answered(answers)
        return Saved(proposal=proposal)

    @transaction.atomic
    def save_message(self, answers: Answers) -> Saved:
        actions.lock_room(self.room)
        if repeated := self.room.messages.filter(origin=self.origin, external_id=str(answers.key)).first():
            return Saved(message=repeated, case=repeated.case)
        is_listed = answers.lists_people or self._find_picked() is not None
        message = self._ingest(answers, is_listed=is_listed)
        if is_listed:
            row = self._list_people(answers, CaseOrigin.MESSAGE, f"{self.origin}:{answers.key}", message)
            case = Case.objects.get(pk=row.root_id)
            unplaced = Signal.objects.filter(pk=message.signal_id, place="", lat=None)
            unplaced.update(place=fit(Signal, "place", case.full_address), lat=case.lat, lon=case.lon)
        if self.answered:
            attention.mark_understood(self.answered)
            Signal.objects.filter(pk=message.signal_id).update(reading=answers.category, is_sorted=True)
        attention.mark_typed(message)
        if self.is_logged:
            calls.log_message(message=message, user=self.user, role=self.role, is_urgent=message.is_urgent)
        return Saved(message=message, case=message.case)

    def _ingest(self, answers: Answers, *, is_listed: bool) -> Message:
        name = fit(Contact, "name", answers.name if answers.is_own else self.caller_name)
        draft = ingest.MessageDraft(
            text=answers.write_message(),
            name="" if is_listed else answers.name,
            size=None if is_listed else answers.size,
            own_words=answers.note,
            origin=self.origin,
            said_at=clock.acted_at(),
            external_id=str(answers.key),
            author=answers.phone if any(map(str.isdigit, answers.phone)) else name,
            place=answers.location.words,
            location=answers.location,
            contact=calls.create_sender_contact(self.room, name=name, phone=answers.phone),
            is_urgent=answers.what == What.DANGER,
            entered_by=self.user,
            category=answers.category,
            signal_id=self.answered.signal_id if self.answered else None,
        )
        return ingest.ingest_messages(room=self.room, drafts=[draft])[0]

    def _find_picked(self) -> Case | None:
        """A pick that is not on the list counts as none."""
        known = queries.select_known(self.room.situation).filter(queries.IS_NAMED)
        return queries.select_roots(known.filter(pk=self.pick.case_id)).first() if self.pick.case_id else None

    def _list_people(self, answers: Answers, origin: CaseOrigin, reference: object, message: Message | None) -> Case:
        """Add the call's own row, so that a wrong pick can be undone, and return it."""
        picked = self._find_picked() or self._add_sender(answers)
        draft = self._describe(answers, picked)
        row, is_new = new_cases.add_row(situation=self.room.situation, draft=draft, origin=origin, reference=reference)
        if not is_new:
            return row
        seen = {self.pick.seen_at, *self._adopt_alarms(row, picked, answers)}
        for each in filter(None, [message, self.answered]):
            each.case = each.case or row
            each.save(update_fields=["case"])
        report = self._build_report(answers, picked or row)
        if picked and splits.is_about_some(picked, answers.size, report.status):
            self._follow_apart(row, picked, report)
            return row
        case = links.link(case=picked, other=row) if picked else Case.objects.get(pk=row.root_id)
        if report.status or report.note or report.details or report.callback:
            case = reports.record(
                case=row, report=replace(report, seen_at=case.status_at if case.status_at in seen else None)
            )
        picks.drop_answered_questions(row, self.pick)
        if not (picked or answers.status) and (sure := comparisons.find_sure(Case.objects.get(pk=case.pk))):
            links.link(case=sure, other=row)
        left_behind.join(case=row)
        row.refresh_from_db()
        self._ask_about_caller(row, answers)
        return row

    def _add_sender(self, answers: Answers) -> Case | None:
        """List the sender of the answered SMS, if the town has them on file and the answers are about them."""
        found = senders.list_senders(self.answered) if self.answered and answers.is_own else []
        own = [each for each in found if each.pk is None and person_names.is_same(each.name, answers.name)]
        return new_cases.add_rows(situation=self.room.situation, rows=own)[0] if own else None

    def _adopt_alarms(self, row: Case, picked: Case | None, answers: Answers) -> set[datetime]:
        """The alarms of the answered conversation were about these people. Return their dates, as they were seen."""
        said = Case.objects.filter(mentions.IS_MENTION, messages__in=self._select_conversation())
        seen = set()
        for pk in list(said.values_list("pk", flat=True)):
            former = Case.objects.get(pk=pk)
            root = Case.objects.get(pk=former.root_id)
            is_answered = self.answered is not None and pk == self.answered.case_id
            if root.name and root.pk not in (row.root_id, self.pick.case_id):
                if not is_answered:
                    continue
                mentions.disown(row=former)
            elif not root.name and answers.is_own is False:
                Case.objects.filter(queries.match_group(root)).update(phones="")
            if root != picked:
                links.link(case=row, other=former)
                row.refresh_from_db()
            seen |= set(former.updates.filter(queries.IN_EMERGENCY).values_list("at", flat=True))
        return seen

    def _select_conversation(self) -> QuerySet[Message]:
        """Select the answered message, and the earlier SMS of its sender in its signal."""
        if self.answered is None:
            return Message.objects.none()
        is_earlier = Q(origin=Origin.SMS, author=self.answered.author, pk__lt=self.answered.pk)
        return self.answered.signal.messages.filter(Q(pk=self.answered.pk) | is_earlier)

    def _describe(self, answers: Answers, picked: Case | None) -> new_cases.CaseDraft:
        """A caller who speaks for themselves need not repeat what the town has on file."""
        if picked:
            return replace(answers.draft, kind=CaseKind.HOUSEHOLD)  # linked persons would add up
        number = phones.to_e164(answers.phone, answers.place.country)
        if answers.name or answers.location.words or not (answers.is_own and number):
            return answers.draft
        known = residents.find_on_file(self.room.situation, number)
        return replace(answers.draft, name=known.name).with_address(known.location) if known else answers.draft

    def _ask_about_caller(self, row: Case, answers: Answers) -> None:
        """An entry without a name may be whoever has the caller's number."""
        if answers.is_own is None and not answers.name:
            users = queries.list_with_phone(row.situation, phones.list_numbers(answers.phone, answers.place.country))
            caller = next((each for each in users if each.pk not in (row.root_id, *self.pick.refused_ids)), None)
            Case.objects.filter(pk=row.root_id, name="", similar_to=None).update(similar_to=caller)

    def _build_report(self, answers: Answers, case: Case) -> reports.Report:
        is_away = answers.what == What.SAFE and case.is_lifted  # "safe" does not say that they are home again
        must_leave = case.is_evacuating or is_away or self.must_leave
        source = StatusSource.STAFF if answers.status or self.origin == Origin.FIELD else StatusSource.CALL
        report = replace(answers.build_report(source, must_leave=must_leave), user=self.user)
        is_known = report.status in engine.SAFE and case.source == StatusSource.SHELTER and case.status == "arrived"
        is_no_news = report.status == CaseStatus.TO_WARN and case.status_at is not None
        return replace(report, status="") if is_known or is_no_news else report

    def _follow_apart(self, row: Case, picked: Case, report: reports.Report) -> None:
        """If the household cannot be split, staff are asked about the new entry."""
        part = reports.record(case=row, report=report)
        if not splits.follow_apart(case=picked, part=part, user=self.user):
            Case.objects.filter(pk=part.pk).update(similar_to=picked)

    @site_language()
    def _end_answered(self, answers: Answers) -> None:
        """The case or the request is now what staff handle, unless the signal holds anything else."""
        if self.answered is None:
            return
        signal = self.answered.signal
        signal.room = actions.lock_room(self.room)
        conversation = list(self._select_conversation())
        for message in conversation:
            attention.mark_understood(message)
        if signal.is_open and signal.messages_count == len(conversation) and not signal.tasks.open().exists():
            triage.save_end(signal, user=self.user, role=self.role, outcome=str(What(answers.what).label))
