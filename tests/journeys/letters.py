"""Letters of every kind, by the actions that write them, where the demo is told (see the fixture `own_demo`)."""

import re
import uuid
from collections.abc import Iterator
from dataclasses import dataclass
from datetime import timedelta

from django.conf import settings
from django.core import mail
from django.urls import reverse

from boucle.after.lessons.loop import reminders as loop_reminders
from boucle.after.lessons.models import Lesson
from boucle.after.lessons.testimonies import witnesses
from boucle.before.plans.enums import NoteFate
from boucle.before.plans.law import reminders
from boucle.before.plans.models import Note, Section
from boucle.before.plans.notes import actions as notes_actions
from boucle.commons.moderation import jobs as moderation
from boucle.commons.moderation.actions import situation_review
from boucle.during.initiatives import actions as initiatives
from boucle.during.initiatives.actions import propose as actions_propose
from boucle.during.watch import actions as rooms
from boucle.during.watch.checking import actions as checking
from boucle.during.watch.enums import FirstHand
from boucle.during.watch.open_items import escalation
from boucle.during.watch.reports import engine as reports_engine
from boucle.during.watch.reports import letters as report_letters
from boucle.during.watch.reports import readers, signing, writing
from boucle.during.watch.signals.reporting import actions as reporting
from boucle.foundation.accounts import actions as accounts
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle
from boucle.foundation.lifecycle import jobs, rules
from boucle.foundation.lifecycle.enums import Purpose, Reason, State
from boucle.foundation.lifecycle.models import Contact, Contribution
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages import jobs as post
from boucle.foundation.messages import queries
from boucle.foundation.messages.actions.deliver import compose
from boucle.foundation.messages.enums import Rhythm, Template
from boucle.foundation.messages.models import Letter, Subscription
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory
from boucle.site.actions import demo, winter
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.workshops.meeting import dates
from boucle.together.workshops.people import joining
from boucle.together.workshops.steps import actions as steps
from tests.factories import accounts as accounts_factory
from tests.factories import consultations, tasks
from tests.factories import initiatives as factory

AWA = lifecycle.ContactDetails(email="awa@boucle.example")


@dataclass(frozen=True)
class Read:
    """A letter as it stands in a mailbox; `user`: the member whom it is for."""

    kind: str
    user: User | None
    text: str

    @property
    def links(self) -> list[str]:
        return sorted(set(re.findall(rf"{settings.ORIGIN}/\S+", self.text)))


def written() -> Iterator[Read]:
    """Some of each kind that no crisis room writes, those of the demo among them."""
    basin = Territory.objects.get(name=demo.BASIN)
    coordinator = User.objects.get(email=demo.MEMBERS[0].email)
    of_a_fiche(basin, rules.By(user=coordinator))
    of_visitors(basin, coordinator)
    of_plans_and_lessons(User.objects.get(email=winter.MEMBERS[0].email))
    of_members(basin, coordinator)
    of_panels(basin)
    of_workshops(basin, coordinator)
    while jobs.work():
        pass
    Subscription.objects.filter(confirmed_at__isnull=False).update(next_at=clock.now())
    post.send_digests()
    with clock.at(clock.now() + timedelta(days=4)):
        moderation.tick()
    return read_mailbox()


def write_room_letters() -> Iterator[Read]:
    basin = Territory.objects.get(name=demo.BASIN)
    coordinator = User.objects.get(email=demo.MEMBERS[0].email)
    Letter.objects.all().delete()
    of_reports(basin, coordinator)
    of_rooms(basin, coordinator)
    return read_mailbox()


def read_mailbox() -> Iterator[Read]:
    with mail.get_connection() as connection:
        for letter in Letter.objects.select_related("contact", "user", "reply_to").order_by("template", "pk"):
            text = str(compose(letter, queries.find_recipient(letter), connection).body)
            yield Read(letter.template, letter.user, text)
    for ready in mail.outbox:
        yield Read(Template.READY, User.objects.filter(email=ready.to[0]).first(), str(ready.body))


def of_members(territory: Territory, coordinator: User) -> None:
    """What pages write themselves: an invitation, the question whether a situation goes on."""
    offer = accounts_rules.Offer(territory=territory)
    accounts.invite(by=coordinator, email="invitee@boucle.example", offer=offer)
    Situation.objects.filter(closed_at__isnull=True).update(end_review_on=clock.today())
    situation_review.remind_all()


def of_panels(territory: Territory) -> None:
    """Somebody who was invited has not answered."""
    row = consultations.consultation(territory=territory)
    opened = consultations.open_round(row)
    consultations.invited(row, 1)
    panel_actions.remind_late(round=opened, user=consultations.facilitator(row))


def of_workshops(territory: Territory, coordinator: User) -> None:
    """Somebody left their address: the date that was chosen, then what came out."""
    made = steps.create_workshop(territory=territory, user=coordinator, title="Après l’exercice", text="Pour tous.")
    joining.join_workshop(workshop=made, nickname="Awa", email="awa@boucle.example")
    date = dates.propose_date(workshop=made, user=coordinator, starts_at=clock.now() + timedelta(days=9))
    dates.keep_date(date=date, user=coordinator)
    steps.go_to_step(workshop=made, user=coordinator, number=1)
    steps.end_workshop(workshop=made, user=coordinator)
    steps.set_report_public(workshop=made, user=coordinator, is_public=True)


def of_reports(territory: Territory, coordinator: User) -> None:
    """A resident reported something, and somebody checked it."""
    made = reporting.take_observation(
        territory=territory,
        content={"text": "La rue du Lac est sous l’eau.", "title": "Rue du Lac", "territory": territory.code},
        photo=None,
        contact=AWA,
        author="",
        follow=lambda secret: reverse("watch:follow", args=[secret]),
    )
    signal = made.contribution.messages.get().signal
    with clock.at(clock.now() + timedelta(hours=1)):
        escalation.escalate_items()
    evidence = checking.Evidence(first_hand=FirstHand.TEAM, note="patrouille 2")
    checking.confirm_signal(signal=signal, user=coordinator, evidence=evidence, answer="La rue rouvre demain.")


def of_a_fiche(basin: Territory, by: rules.By) -> None:
    """Its receipt, what is decided about it and its corrections, whether it is still true."""
    proposed = factory.proposed(basin)
    row, author = proposed.contribution, rules.By(secret=proposed.secret)
    lifecycle.publish(contribution=row, by=by)
    lifecycle.revise(contribution=row, content={"text": "De 9 h à midi."}, by=author)
    lifecycle.publish(contribution=row, by=by)
    lifecycle.revise(contribution=row, content={"text": "Le soir aussi."}, by=author)
    lifecycle.reject(contribution=row, by=by, reason=Reason.UNVERIFIABLE)
    lifecycle.merge(contribution=factory.proposed(basin).contribution, into=row, by=by)
    factory.proposed(basin)  # nobody decides about it: it climbs
    Contribution.objects.filter(pk=row.pk).update(review_on=clock.today())
    moderation.hourly()


def of_visitors(basin: Territory, user: User) -> None:
    reachable = Contact.objects.filter(purpose=Purpose.AUTHOR).exclude(email="")
    rows = Contribution.objects.filter(kind="initiative", state=State.PUBLISHED, contacts__in=reachable).order_by("-pk")
    row, claimed = rows[:2]  # whoever claims a fiche takes the place of its author, with their letters
    initiatives.relay(
        contribution=row, text="Peut-on venir à vélo ?", email="lea@boucle.example", form_key=uuid.uuid4()
    )
    claim = initiatives.claim(
        contribution=claimed, organisation="Les Tilleuls", reason="C’est nous.", contact=AWA, form_key=uuid.uuid4()
    )
    initiatives.approve_claim(claim=claim, user=user)
    actions_propose.keep_waiting_proposal(
        territory=row.territory, content=factory.content(), contact=AWA, situation=None, form_key=uuid.uuid4()
    )
    for email in ("awa@boucle.example", "lea@boucle.example"):
        made = messages.subscribe(email=email, territory=basin, theme=None, rhythm=Rhythm.HOURLY, language="fr")
    assert made is not None
    messages.confirm(subscription=made)
    Subscription.objects.filter(pk=made.pk).update(told_until=clock.now() - timedelta(days=30))


def of_plans_and_lessons(user: User) -> None:
    section = Section.objects.filter(contribution__state=State.PUBLISHED, plan__opened_at__isnull=False).latest("pk")
    brought = notes_actions.bring_note(section=section, text="La clé est au club.", contact=AWA).contribution
    lifecycle.publish(contribution=brought, by=rules.By(user=user))
    notes_actions.answer_note(note=Note.objects.get(pk=brought.pk), user=user, fate=NoteFate.ANSWERED, words="Merci.")
    for lesson in Lesson.objects.filter(stage="verified"):
        for testimony in witnesses.find_testimonies(lesson):
            lifecycle.save_contact(contribution=testimony.contribution, purpose=Purpose.AUTHOR, details=AWA)
        witnesses.write_to_witnesses(lesson=lesson)
    tasks.late(section.plan.territory, by=user, owner=user)
    with clock.at((clock.now() + timedelta(days=1)).replace(hour=10)):
        post.remind_late()
    reminders.send_reminders()
    with clock.at(clock.now() + timedelta(days=200)):
        loop_reminders.remind_keepers()


def of_rooms(territory: Territory, coordinator: User) -> None:
    """A situation report that somebody else signed."""
    writer = accounts_factory.referent(territory, name="Communication")
    room = rooms.open_room(Situation.objects.filter(territory=territory, closed_at=None).latest("pk"))
    readers.add_reader(
        territory=territory, user=coordinator, function="Préfecture", email=AWA.email, is_for_exercises=True
    )
    report = writing.begin_report(room=room, user=writer)
    draft = writing.ReportDraft({"worries": writing.Typed("L’eau monte.", reports_engine.digest(""))})
    writing.write_report(report=report, user=writer, draft=draft)
    signed = signing.sign_report(report=report, user=coordinator, version=report.version + 1)
    report_letters.send_report(report=signed, user=coordinator)
