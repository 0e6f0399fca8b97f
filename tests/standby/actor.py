"""Work in the crisis room of one side, through the actions. An operation yields what it was told is saved."""

import base64
import random
import uuid
from contextlib import nullcontext
from dataclasses import replace
from datetime import timedelta
from pathlib import Path

from django.conf import settings
from django.db import connection, transaction
from django.db.models import Count, Value
from django.db.models.functions import Concat
from django.test import Client

from boucle.during.cases.actions import reports as people
from boucle.during.cases.enums import StatusSource
from boucle.during.cases.models import Case, StatusUpdate
from boucle.during.cases.queries import match_listed
from boucle.during.crisis.alerts.actions import publication
from boucle.during.crisis.enums import Origin, ZoneKind
from boucle.during.crisis.log.actions import annotations, entries
from boucle.during.crisis.maps import actions as maps_actions
from boucle.during.crisis.models import Message, Room, Shelter, Signal
from boucle.during.crisis.people.actions import intake, placing, staff_news
from boucle.during.crisis.people.answers import Answers, What
from boucle.during.crisis.reports import engine, sections
from boucle.during.crisis.reports.actions import drafts, signatures
from boucle.during.crisis.shelters.actions import opening, register
from boucle.during.crisis.signals import routing
from boucle.during.crisis.signals.actions import ingest, membership, triage
from boucle.during.crisis.signals.reporting import actions as reporting
from boucle.during.crisis.teams.actions import resources
from boucle.during.crisis.teams.stocks import list_stocks
from boucle.during.crisis.workspace.actions import start
from boucle.during.crisis.workspace.queries import find_same_crisis
from boucle.during.mutual_aid.calls import actions as calls
from boucle.during.mutual_aid.enums import Outcome
from boucle.during.mutual_aid.models import Callee, RegisteredPerson
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, stored_labels
from boucle.foundation.core.attachments import Attachment
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import queries as lifecycle_queries
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.open_items.models import Item
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.server.actions import sequences
from boucle.foundation.server.backups import dump, restore
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation
from boucle.foundation.sms.models import OutgoingSms
from boucle.foundation.tasks import actions as tasks
from boucle.foundation.tasks.models import Task
from boucle.foundation.territories.addresses import reader
from boucle.standby.journals import changes, comparison
from boucle.standby.journals.actions import conflicts, receive
from boucle.standby.laptop import state
from boucle.standby.models import Conflict, StandbyError
from boucle.standby.pairing import actions as pairing
from tests.during.crisis.alerts.alerts_helpers import draft as alert_draft
from tests.during.crisis.alerts.subscribers.helpers import subscribe
from tests.factories import addresses, contributions, mutual_aid, open_items, rooms, stored_addresses

SUBSCRIBERS = ("+33639980001", "+33639980002")
STREETS = ("Rue des Tanneurs", "Avenue des Tanneurs", "Rue du Moulin", "Rue des Canaris")
HOUSES = [
    (str(number), "", street, "69500", "69029", "Bron", 45.733 + at * 0.002, 4.913 + number * 0.0002)
    for at, street in enumerate(STREETS)
    for number in (3, 7, 12)
]
# As people write them. The last two are ambiguous and unknown.
ADDRESSES = (
    "3 rue du Moulin",
    "r. du moulin 3",
    "7, RUE DU MOULIN 69500 Bron",
    "12 av des Tanneurs",
    "7 Tanneurs",
    "4 clos Perdu",
)


def select_fact(label, filters):
    """The filter `listed_by` names a crisis that has the row's case on its list, whichever room is in charge of it."""
    filters = dict(filters)
    listed = [match_listed(filters.pop("listed_by"), "case__")] if "listed_by" in filters else []
    return stored_labels.get_model(label).objects.filter(*listed, **filters)


class Actor:
    def __init__(self):
        self.random = random.Random()

    def set_up(self):
        contributions.theme(), contributions.theme("hebergement")
        crew = rooms.crew()
        addresses.load(HOUSES)
        User.objects.filter(pk=crew.mayor.pk).update(is_staff=True, password="a hash that stays at home")
        for number in SUBSCRIBERS:
            subscribe(crew, number)
        contact = Contact.objects.create(
            purpose="directory", name="Odile", consent_at=clock.now(), keep_until="2999-01-01"
        )
        place = crew.room.situation.territory
        RegisteredPerson.objects.create(
            territory=place, contact=contact, phones=["0465710001"], confirmed_on=clock.today()
        )
        return crew.mayor.pk

    def create_code(self):
        return pairing.create_pairing_code()

    def create_session(self):
        client = Client()
        client.force_login(User.objects.get(name="Mayor"))
        return client.cookies[settings.SESSION_COOKIE_NAME].value

    def select(self, label, column, filters):
        return list(stored_labels.get_model(label).objects.filter(**filters).values_list(column, flat=True))

    def update(self, label, filters, values):
        return stored_labels.get_model(label).objects.filter(**filters).update(**values)

    def create(self, label, values):
        return stored_labels.get_model(label).objects.create(**values).pk

    def delete(self, label, filters):
        return columns.delete(stored_labels.get_model(label).objects.filter(**filters))

    def erase(self, label, filters):
        return columns.delete(stored_labels.get_model(label).objects.filter(**filters))

    def blank(self, label, filters):
        return columns.blank(stored_labels.get_model(label).objects.filter(**filters))

    def set_next_id(self, label, pk):
        sequences.advance_sequence(stored_labels.get_model(label), at_least=pk - 1)

    def back_up(self):
        dump.create_backup(target=Path(settings.DATA) / "nightly.tar.gz")

    def restore(self):
        restore.restore_backup(source=Path(settings.DATA) / "nightly.tar.gz")

    def keep_present(self, facts):
        return [fact for fact in facts if select_fact(*fact[1:]).exists()]

    def operate(self, name, room, mark, minutes):
        """Run an operation with a clock that is wrong by `minutes`; no fact is returned if it is refused."""
        self.random.seed(mark)
        with state.hold_mode() if state.is_laptop() else nullcontext() as laptop:
            if laptop and laptop.mode != state.Mode.ACTIVE:
                return []
            self.room = Room.objects.filter(pk=room).first() or Room.objects.last()
            self.place, self.user = self.room.situation.territory, User.objects.get(name="Mayor")
            self.now, self.common = clock.now() + timedelta(minutes=minutes), {"room": self.room, "user": self.user}
            try:
                with clock.freeze(self.now), transaction.atomic():
                    return [[mark, *fact] for fact in getattr(self, name)(mark)]
            except NotAllowedError:
                return []

    def pick(self, rows):
        if not (rows := list(rows.order_by("pk"))):
            raise NotAllowedError("nothing to act on")
        return self.random.choice(rows)

    def pick_address(self):
        return reader.read_address(self.random.choice(ADDRESSES), self.place)

    def start_crisis(self, mark):
        same = find_same_crisis(self.place, Nature.REAL, None, "")
        draft = start.CrisisDraft(mark.partition(" ")[0], Nature.REAL, uuid.uuid4(), distinct_from=same and same.pk)
        situation = start.start_crisis(territory=self.place, user=self.user, draft=draft)
        yield "situations.Situation", {"pk": situation.pk, "form_key": draft.form_key, "activated_by": self.user.pk}

    def write_line(self, mark):
        draft = entries.EntryDraft(mark, files=[Attachment(f"{mark}.txt", "text/plain", b"\x00\xff" + mark.encode())])
        entries.create_entry(draft=draft, **self.common)
        yield "watch.LogEntry", {"text": mark, "written_by": self.user.pk, "written_at": self.now}
        yield "watch.LogFile", {"name": f"{mark}.txt", "entry__text": mark}

    def strike_line(self, mark):
        entry = self.pick(self.room.entries.filter(strike=None, files__isnull=False))
        annotations.strike_entry(entry=entry, user=self.user, role="", reason=mark)
        yield "watch.Strike", {"reason": mark, "entry__uid": entry.uid, "by": self.user.pk, "at": self.now}

    def create_task(self, mark):
        draft = tasks.TaskDraft(title=mark, role="Logistique")
        tasks.create_task(territory=self.place, draft=draft, by=self.user, situation=self.room.situation)
        yield "tasks.Task", {"title": mark, "created_by": self.user.pk, "created_at": self.now}

    def finish_task(self, mark):
        tasks.finish_task(task=self.pick_task(), by=self.user, evidence=mark)
        yield "tasks.Task", {"evidence": mark, "status": "done"}

    def drop_task(self, mark):
        tasks.drop_task(task=self.pick_task(), by=self.user, reason=mark)
        yield "tasks.Task", {"reason": mark, "status": "dropped"}

    def pick_task(self):
        return self.pick(Task.objects.filter(situation=self.room.pk, ended_at=None))

    def take_call(self, mark):
        text = f"La cave est inondée au 12 rue des Tanneurs, près de la boulangerie, {mark}"
        ingest.ingest_messages(room=self.room, drafts=[ingest.MessageDraft(text, Origin.RESIDENT)])
        yield "watch.Message", {"text": text, "received_at": self.now}

    def take_news(self, mark):
        home = self.pick_address()
        what = self.random.choice([What.DANGER, What.TRANSPORT, What.MISSING, What.SAFE])
        answers = Answers(key=uuid.uuid4(), place=self.place, what=what, location=home, name=mark, size=2)
        intake.take_answers(answers=answers, desk=staff_news.StaffDesk(**self.common))
        yield "cases.Case", {"name": mark, "address": home.words}

    def place_household(self, mark):
        cases = self.room.situation.held_cases.filter(name__contains="repère", merged_into=None).exclude(address="")
        case = self.pick(cases.exclude(address_parts__has_key="is_confirmed"))
        house = reader.read_address(f"7 {self.random.choice(STREETS)}", self.place)
        placing.place_case(case=case, chosen=house, user=self.user)
        yield "cases.Case", {"name": case.name, "address_parts__house": house.key, "continued_as": None}

    def end_signal(self, mark):
        signal = self.pick(self.room.signals.filter(ended_at=None, merged_into=None))
        triage.end_signal(signal=signal, user=self.user, outcome=mark)
        yield "watch.LogEntry", {"text__contains": mark, "written_by": self.user.pk}

    def merge_signals(self, mark):
        signals = self.room.signals.filter(merged_into=None)
        membership.merge_signals(signal=self.pick(signals), other=self.pick(signals), user=self.user)
        return []

    def report_as_resident(self, mark):
        content = {"title": "Pont", "text": f"Le pont bouge {mark}", "territory": self.place.code}
        details = {"photo": None, "contact": lifecycle.ContactDetails(name=mark), "author": "", "follow": str}
        made = reporting.submit_observation(
            route=routing.find_route(self.place, {}, []), content=content, **details
        ).contribution
        yield (
            "watch.Message",
            {"contribution__reference": made.reference, "contribution__secret_hash": made.secret_hash},
        )

    def ask_for_help(self, mark):
        mutual_aid.need(self.place, mark)
        yield "exchange.Need", {"contribution__text": mark, "contribution__contacts__name": "Odile"}

    def open_shelter(self, mark):
        draft = opening.ShelterDraft(mark, "12 r. des Canaris", capacity=4)
        opening.open_shelter(draft=draft, form_key=uuid.uuid4(), **self.common)
        yield "watch.Shelter", {"name": mark, "opened_at": self.now, "fiche__state": "published"}

    def shelter_the_same_family(self, mark):
        draft = opening.ShelterDraft("Gymnase du Port", capacity=50)
        shelter = opening.open_shelter(draft=draft, form_key=uuid.uuid4(), **self.common)[0]
        households = [register.HouseholdDraft("Marie Cadic", 2), register.HouseholdDraft(mark, 2)]
        register.check_in(shelter=shelter, user=self.user, drafts=households, form_key=uuid.uuid4())
        yield "watch.Household", {"name": mark, "shelter__name": draft.name}

    def check_in(self, mark):
        home = self.pick_address()
        households = [register.HouseholdDraft(mark, 2, address=home.words)]
        register.check_in(
            shelter=self.pick(self.room.shelters), user=self.user, drafts=households, form_key=uuid.uuid4()
        )
        yield "watch.Household", {"name": mark, "arrived_at": self.now, "address": home.words}

    def commit_resource(self, mark):
        resources.add_resource(name=mark, quantity=2, is_team=False, form_key=uuid.uuid4(), **self.common)
        draft = resources.CommitmentDraft(1, uuid.uuid4(), place=mark)
        resources.commit(stock=self.random.choice(list_stocks(self.room)), draft=draft, **self.common)
        yield "watch.Commitment", {"place": mark, "since": self.now}

    def close_road(self, mark):
        maps_actions.create_zone(
            draft=maps_actions.ZoneDraft(uuid.uuid4(), ZoneKind.ROAD, mark, [mark]), is_public=True, **self.common
        )
        yield "watch.Zone", {"title__contains": mark, "notice__contribution__published_at": self.now}

    def end_zone(self, mark):
        zone = self.pick(self.room.zones.filter(ended_at=None))
        maps_actions.end_zone(zone=zone, user=self.user)
        yield "watch.Zone", {"uid": zone.uid, "ended_at__isnull": False}

    def start_calls(self, mark):
        people, situation = RegisteredPerson.objects.all(), self.room.situation
        calls.start_campaign(
            territory=self.place, user=self.user, name=mark, script="", people=people, situation=situation
        )
        yield "exchange.Callee", {"campaign__name": mark}

    def record_call(self, mark):
        callee = self.pick(Callee.objects.filter(campaign__situation=self.room.pk))
        calls.record_call(
            callee=callee, outcome=self.random.choice([Outcome.FINE, Outcome.VISIT]), heard=mark, user=self.user
        )
        yield "cases.StatusUpdate", {"note": mark, "user": self.user.pk, "at": self.now}

    def evacuate(self, mark):
        draft = maps_actions.ZoneDraft(uuid.uuid4(), ZoneKind.EVACUATED, mark, [f"rue {mark}", "rue du Moulin"])
        maps_actions.create_zone(draft=draft, is_public=False, **self.common)
        yield "cases.Case", {"address": f"rue {mark}"}

    def report_status(self, mark):
        case = self.pick(self.room.situation.held_cases.exclude(kind="address"))
        status = self.random.choice(["left", "refuses", "warned"])
        report = people.Report(source=StatusSource.DOOR, status=status, place=mark, seen_at=case.status_at)
        people.record(case=case, report=report)
        yield "cases.StatusUpdate", {"place": mark, "status": status, "at": self.now, "listed_by": self.room.pk}

    def send_alert(self, mark):
        draft = replace(alert_draft(hours=6, headline=mark), begins_at=self.now - timedelta(hours=3))
        alert = publication.create_alert(draft=draft, **self.common)
        publication.approve_alert(alert=alert, user=self.user, override_reason=mark)
        yield "watch.PublicAlert", {"override_reason": mark, "approved_by": self.user.pk, "sent_at__isnull": False}

    def sign_report(self, mark):
        line = entries.create_entry(draft=entries.EntryDraft(f"Cité {mark}"), **self.common)
        report = drafts.get_or_create_draft(**self.common)
        name, section = next(iter(sections.load_texts(report).items()))
        edit = drafts.SectionEdit(f"{mark} (ligne {line.number})", engine.hash_text(section.text))
        drafts.update_draft(report=report, user=self.user, draft=drafts.ReportDraft({name: edit}, is_ready=True))
        report.refresh_from_db()
        signatures.sign_report(report=report, user=self.user, version=report.version, override_reason=mark)
        yield "watch.SituationReport", {"override_reason": mark, "signed_at": self.now}

    def correct_first_message(self, mark):
        Message.objects.filter(pk=1).update(text=Concat("text", Value(" Elle ne répond plus.")))
        return []

    def draft_alert(self, mark):
        alert = publication.create_alert(draft=alert_draft(hours=6, headline="Fuite de gaz"), **self.common)
        alert.communes.set([self.place])
        return []

    def approve_draft(self, mark):
        publication.approve_alert(alert=self.room.alerts.get(sent_at=None), user=self.user, override_reason=mark)
        yield "watch.PublicAlert", {"override_reason": mark, "communes": self.place.pk}

    def discard_draft(self, mark):
        publication.discard_alert(alert=self.room.alerts.get(sent_at=None), user=self.user)
        return []

    def give_order(self, mark):
        self._approve_order(mark, ["rue Haute"])
        return []

    def order_a_street(self, mark):
        """To leave, or to stay in: the two sides may give one street opposite orders."""
        step, street = self.random.choice(["leave", "inside"]), self.random.choice(["rue du Moulin", "rue Haute"])
        draft = alert_draft(hours=6, steps=[step], streets=[street], is_silent=True)
        alert = publication.create_alert(draft=draft, **self.common)
        publication.approve_alert(alert=alert, user=self.user, override_reason=mark)
        has_its_order = {"zone__isnull": False} if step == "leave" else {}  # only an evacuation has a zone
        yield "watch.PublicAlert", {"override_reason": mark, **has_its_order}

    def widen_order(self, mark):
        self._approve_order(mark, ["rue Haute", "rue Basse"], self.room.alerts.get(zone__isnull=False))
        return []

    def end_order(self, mark):
        maps_actions.end_zone(zone=self.room.zones.get(hazard="flood"), user=self.user)
        return []

    def _approve_order(self, mark, streets, follows=None):
        draft = alert_draft(hours=6, steps=["leave"], streets=streets, is_silent=True)
        alert = publication.create_alert(draft=draft, follows=follows, **self.common)
        publication.approve_alert(alert=alert, user=self.user, override_reason=mark)

    def call_first(self, mark):
        outcome = Outcome.EMERGENCY if state.is_laptop() else Outcome.FINE
        calls.record_call(callee=Callee.objects.get(pk=1), outcome=outcome, heard=mark, user=self.user)
        yield "cases.StatusUpdate", {"note": mark}

    def write_lines(self, mark):
        for number in range(int(mark.split()[-1])):
            entries.create_entry(draft=entries.EntryDraft(f"{mark} {number}"), **self.common)
        yield "watch.LogEntry", {"text": f"{mark} {number}"}

    def list_violations(self, facts, first_room):
        """Return what is neither on the site exactly once nor in a conflict, and every broken invariant."""
        held = str(list(Conflict.objects.filter(settled_at=None).values_list("changes", flat=True)))
        facts = [fact for fact in facts if not self.is_placed_otherwise(fact, facts)]
        counts = [(mark, label, select_fact(label, filters).count()) for mark, label, filters in facts]
        wrong = [each for each in counts if each[2] != 1 and not (each[2] == 0 and each[0] in held)]
        households = {mark for mark, label, filters in facts if label == "cases.Case" and filters.get("name") == mark}
        wrong += [("household in a conflict", *each) for each in counts if each[0] in households and not each[2]]
        wrong += lifecycle_queries.iter_broken_histories(Contribution.objects.filter(situation__gte=first_room))
        for room in Room.objects.filter(pk__gte=first_room):
            wrong += self.list_room_violations(room)
        wrong += self.list_wrong_items()
        wrong += self.list_wrong_addresses()
        lines = StatusUpdate.objects.filter(place__contains="repère").values_list("case", "place", "status", "at")
        return wrong + [("doubled", *each) for each in lines.annotate(count=Count("pk")).filter(count__gt=1)]

    def is_placed_otherwise(self, fact, facts):
        """If both sides place one household, only one answer is kept."""
        placings = [each for each in facts if "address_parts__house" in each[2]]
        rivals = [each for each in placings if each != fact and each[2]["name"] == fact[2].get("name")]
        return fact in placings and bool(self.keep_present(rivals))

    def list_wrong_items(self):
        return [("wrong open item", key) for key in open_items.list_differences_under_lock()]

    def list_wrong_addresses(self):
        households = Case.objects.filter(merged_into=None).exclude(kind="address").exclude(door="")
        households = households.exclude(pk__in=Case.objects.exclude(merged_into=None).values("merged_into"))
        doors = [("wrong door", each.name, each.door) for each in households if each.door != each.location.house_key]
        return doors + [("wrong address", each) for each in stored_addresses.list_differences()]

    def count_items(self):
        return Item.objects.count()

    def list_address_keys(self):
        return stored_addresses.list_keys()

    def list_room_violations(self, room):
        if sorted(room.entries.values_list("number", flat=True)) != list(range(1, room.last_line + 1)):
            yield "gap in the log", room.pk
        reports = room.reports.exclude(number=None).order_by("number")
        if [report.number for report in reports] != list(range(1, room.last_report + 1)):
            yield "gap in the reports", room.pk
        for report in reports:
            number = room.entries.get(text=f"Cité {report.override_reason}").number
            if f"{report.override_reason} (ligne {number})" not in str(report.sentences):
                yield "wrong citation", report.override_reason
        for shelter in Shelter.objects.filter(room=room):
            if shelter.occupancy != 2 * shelter.households.count() or shelter.is_full != (
                "complet" in shelter.fiche.title
            ):
                yield "wrong occupancy", shelter.name, shelter.fiche.title
        for signal in Signal.objects.filter(room=room, merged_into=None):
            if signal.messages_count != signal.messages.count():
                yield "wrong count of messages", signal.pk
        hidden = Message.objects.filter(room=room, is_unread=True).exclude(
            signal__ended_at=None, signal__merged_into=None
        )
        yield from (("buried", text) for text in hidden.values_list("text", flat=True))

    def settle_conflicts(self, seed):
        """Settle each conflict at random, and return how many there were."""
        self.random.seed(seed)
        found = list(Conflict.objects.filter(settled_at=None))
        for conflict in found:
            seen = comparison.compute_digest(changes.parse_change(conflict.changes[0]))
            choice = {"conflict": conflict, "user": User.objects.get(name="Mayor"), "seen": seen}
            try:
                conflicts.settle_conflict(use_laptop=self.random.random() < 0.5, **choice)
            except StandbyError:
                conflicts.settle_conflict(use_laptop=False, **choice)
        return [conflict.changes[0][0] for conflict in found]

    def end_night(self):
        """Close the crises without ceremony, so that a long run does not slow down."""
        closed = {"closed_at": clock.now(), "closed_by": User.objects.get(name="Mayor"), "settled_at": clock.now()}
        Situation.objects.filter(closed_at=None).exclude(pk=Room.objects.last().pk).update(**closed)

    def count_unsent(self):
        dispatches = stored_labels.get_model("watch.AlertDispatch").objects.filter(finished_at=None)
        own = OutgoingSms.objects.exclude(next_at=None)  # an exchange may copy those that the other side is sending
        return dispatches.count() + own.filter(batch__startswith="alert", status="queued").count()

    def receive_on_full_disk(self, file):
        """Return the error. SQLite is given no room to grow; PostgreSQL raises what it does when its disk is full."""

        def fill(execute, sql, parameters, many, context):
            if sql.startswith('INSERT INTO "standby_receipt"') and connection.vendor == "postgresql":
                execute("DO $$ BEGIN RAISE disk_full; END $$", None, False, context)
            elif sql.startswith('INSERT INTO "standby_receipt"'):
                execute("PRAGMA max_page_count = 1", None, False, context)
                execute("CREATE TABLE filler AS SELECT zeroblob(50000000)", None, False, context)
            return execute(sql, parameters, many, context)

        try:
            with connection.execute_wrapper(fill):
                return receive.receive_file(file=base64.b64decode(file))
        except StandbyError as error:
            return str(error)
        finally:
            connection.close()
