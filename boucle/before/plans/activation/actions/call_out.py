"""Summon the crisis team by SMS (a "call-out"), record the answers, and call a deputy for anybody who cannot come."""

from collections.abc import Iterator, Sequence
from datetime import datetime, timedelta
from typing import Any

from django.conf import settings
from django.db import transaction
from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.plans.activation import replies
from boucle.before.plans.activation.recipients import ListedPerson
from boucle.before.plans.enums import CallOutAnswer
from boucle.before.plans.models import Activation, Recipient
from boucle.before.plans.sections.command_posts import find_meeting_place
from boucle.before.town.records.queries import identify
from boucle.foundation.core import clock, identity, phones, text, tokens
from boucle.foundation.core.languages import site_gettext, site_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.sms import queries as sms_queries
from boucle.foundation.sms.models import IncomingSms
from boucle.foundation.tasks import actions as tasks_actions
from boucle.foundation.tasks import queries as tasks_queries

ANSWER_SIGNER = tokens.TokenSigner("boucle.plans.call-out")
CALL_OUT_PERIOD = timedelta(hours=12)  # after this, call-out SMS are not sent and replies are ignored
STAND_DOWN_BATCH = "stand-down:"
MAX_REPLY_LENGTH = 200  # of `Recipient.reply`
IS_REAL = Q(activation__situation__nature__in=PUBLIC_NATURES)


def build_answer_path(recipient: Recipient) -> str:
    return reverse("plans:call_out", args=[ANSWER_SIGNER.sign(recipient.pk)])


def list_mobiles(recipient: Recipient, country: str) -> list[str]:
    return list(filter(phones.is_mobile, phones.list_numbers(recipient.phone, country)))


def arrange_deputies(listed: Sequence[tuple[ListedPerson, Recipient]], *, at: datetime) -> None:
    """Decide who is called at once, and who is called only as a deputy.

    The decision follows the plan's on-call periods at the time `at`. A person who is off duty is still called if nobody
    can replace them. The recipients' `stands_in_for`, `call_at` and `answer` fields are changed but not saved.
    """
    by_entry = {pk: recipient for person, recipient in listed for pk in person.entry_ids}
    for person, recipient in listed:
        principal = by_entry.get(person.stands_in_for_id or 0)
        if principal is None and not person.is_on_call(at):
            colleagues = (
                other
                for each, other in listed
                if text.fold(each.function) == text.fold(person.function) and each.is_on_call(at)
            )
            principal = next(colleagues, None)
            if principal is not None:
                principal.call_at = principal.call_at or recipient.call_at
                recipient.call_at = None
        if principal is not None and principal != recipient:
            recipient.stands_in_for = principal
            if not person.is_on_call_list and set(recipient.roles) <= set(principal.roles):
                recipient.call_at = None
    replaceable = {recipient.stands_in_for_id for _person, recipient in listed}
    for person, recipient in listed:
        if recipient.call_at and recipient.pk in replaceable and not person.is_on_call(at):
            recipient.answer = CallOutAnswer.OFF_DUTY


def select_running() -> QuerySet[Activation]:
    return Activation.objects.filter(ended_at=None, situation__closed_at=None)


def advance_call_outs() -> int:
    """Send the calls that are now due in every running activation, and return how many people were called."""
    recent = select_running().filter(recipients__call_at__range=(clock.now() - CALL_OUT_PERIOD, clock.now())).distinct()
    return sum(
        advance_call_out(activation) for activation in recent if any(_iter_due_calls(_load_recipients(activation)))
    )


@transaction.atomic
def advance_call_out(activation: Activation) -> int:
    """Send the call-out to the recipients and deputies who are now due, and return how many were called."""
    if not select_running().select_for_update(of=("self",)).filter(pk=activation.pk).exists():
        return 0
    recipients = _load_recipients(activation)
    count = 0
    with site_language():
        while due := next(_iter_due_calls(recipients), None):
            _call_recipient(*due)
            count += 1
    return count


def _load_recipients(activation: Activation) -> list[Recipient]:
    return list(activation.recipients.select_related("user", "contact"))


def _iter_due_calls(recipients: list[Recipient]) -> Iterator[tuple[Recipient, Recipient | None]]:
    """Yield (recipient to call now, recipient being replaced or None)."""
    for recipient in recipients:
        if recipient.call_at is None or recipient.call_at > clock.now():
            continue
        if recipient.called_at is None and not recipient.has_responded:
            yield recipient, None
        elif recipient.needs_replacement:
            deputies = [each for each in recipients if each.stands_in_for_id == recipient.pk]
            is_covered = any(each.took_over_at and not each.needs_replacement for each in deputies)
            waiting = [each for each in deputies if each.took_over_at is None]
            if waiting and not is_covered:
                yield waiting[0], recipient


def _call_recipient(recipient: Recipient, replaced: Recipient | None) -> None:
    activation = recipient.activation
    now = clock.now()
    key = f"activated:{activation.pk}:call:{recipient.pk}:{replaced.pk if replaced else ''}:{now.timestamp():.0f}"
    call = format_call(recipient, replaced)
    if replaced is None:  # the activation's email has left already
        send(recipient, key, _add_how_to_answer(call, recipient), build_answer_path(recipient))
    else:
        _hand_over_tasks(recipient, replaced)
        subject = f"{activation.situation.name}. " + _("You are asked to replace: %(function)s.") % {
            "function": replaced
        }
        body = f"{call} {_('Answer here:')} {settings.ORIGIN.rstrip('/')}{build_answer_path(recipient)}"
        email = messages_actions.Email(subject, once={"text": body})
        notified = send(recipient, key, _add_how_to_answer(call, recipient), build_answer_path(recipient), email)
        recipient.email = next(iter(notified.emails), recipient.email)
    recipient.call_at, recipient.called_at = min(recipient.call_at or now, now), recipient.called_at or now
    recipient.save(update_fields=["call_at", "called_at", "took_over_at", "roles", "email"])


def send(
    recipient: Recipient, key: str, message: str, path: str = "", email: messages_actions.Email | None = None
) -> messages_actions.Notified:
    """Notify a member of the crisis team at once. The SMS that call them out are kept, to match their reply."""
    situation = recipient.activation.situation
    notified = messages_actions.notify(
        to=[messages_actions.Addressee(recipient.phone, recipient.user or recipient.contact)],
        key=key,
        territory=situation.territory,
        situation=situation,
        text=message,
        path=path,
        email=email,
        is_urgent=True,
        valid_for=CALL_OUT_PERIOD,
    )
    if recipient.activation.ended_at is None:
        recipient.sms.add(*notified.sms)
    return notified


def carry_over_answers(activation: Activation, recipients: Sequence[Recipient]) -> None:
    """Mark as coming the recipients who are already mobilised for another real crisis in the territory.

    They get an SMS about the new crisis and need not reply. The caller saves the recipients.
    """
    situation = activation.situation
    country = activation.situation.territory.country
    if situation.nature != Nature.REAL:
        return
    others = select_running().filter(
        situation__territory=situation.territory_id,
        situation__nature=Nature.REAL,
        started_at__gt=clock.now() - CALL_OUT_PERIOD,
    )
    earlier = Recipient.objects.filter(activation__in=others.exclude(pk=activation.pk)).select_related(
        "user", "contact"
    )
    present = [each for each in earlier if each.is_available]
    with site_language():
        message = _("Another crisis has started: %(situation)s. You are already in the team: no need to reply.")
    for recipient in recipients:
        same = next((each for each in present if _is_same_person(each, recipient, country)), None)
        if same is not None and recipient.call_at and not recipient.reached_at:
            recipient.answer = CallOutAnswer.COMING
            recipient.arrives_at = same.arrives_at
            send(recipient, f"activated:{activation.pk}:also:{recipient.pk}", message % {"situation": situation.name})


def _is_same_person(one: Recipient, other: Recipient, country: str) -> bool:
    if one.user_id and other.user_id:
        return one.user_id == other.user_id
    first, second = (identify(each.contact or each.user, country) for each in (one, other))
    return identity.score_match(first, second) > identity.MAILBOX_ONLY or (
        one.contact_id is not None and one.contact_id == other.contact_id
    )


def _release_deputies(recipient: Recipient) -> None:
    """Cancel the unanswered calls to the recipient's deputies, because the recipient is now coming."""
    waiting = recipient.deputies.filter(
        answer="", reached_at=None, reply="", call_at__gt=recipient.call_at or clock.now()
    )
    # `call_at__gt` skips deputies called together with the recipient: they have their own role to fill.
    for deputy in waiting.exclude(took_over_at=None):
        messages_actions.cancel_notifications(prefix=f"activated:{deputy.activation_id}:call:{deputy.pk}:")
        if deputy.sms.exclude(sent_at=None).exists():
            with site_language():
                message = _("You no longer need to replace: %(function)s.") % {"function": recipient}
                send(deputy, f"{STAND_DOWN_BATCH}deputy:{deputy.pk}:{clock.now().timestamp():.0f}", message)
        Recipient.objects.filter(pk=deputy.pk).update(call_at=None, called_at=None, took_over_at=None)


def format_call(recipient: Recipient, replaced: Recipient | None) -> str:
    call = _("Crisis team activated: %(situation)s.") % {"situation": recipient.activation.situation.name}
    if place := find_meeting_place(recipient.activation):
        call += " " + _("Meeting place: %(meeting_place)s.") % {"meeting_place": place}
    return f"{call} " + _("You are asked to replace: %(function)s.") % {"function": replaced} if replaced else call


def _add_how_to_answer(call: str, recipient: Recipient) -> str:
    """Offer only the ways of answering that work with this gateway."""
    situation = recipient.activation.situation
    mobiles = list_mobiles(recipient, situation.territory.country)
    # If this person is also called for a real crisis, an SMS reply would be recorded for that crisis.
    is_ambiguous = situation.nature not in PUBLIC_NATURES and _select_called(mobiles).filter(IS_REAL).exists()
    can_reply = sms_queries.can_receive_replies() and not is_ambiguous
    if sms_queries.can_send_links():
        how = (
            _("Reply OK 15 (there in 15 min) or NO, or answer here:")
            if can_reply
            else _("Do not reply by SMS. Answer here:")
        )
    elif can_reply:
        how = _("Reply OK 15 (there in 15 min) or NO.")
    elif (starter := recipient.activation.started_by) and starter.phone:
        how = _("Do not reply by SMS. Phone %(phone)s.") % {"phone": starter.phone}
    else:
        how = _("Do not reply by SMS. Phone the crisis team.")
    return f"{call} {how}"


def _hand_over_tasks(deputy: Recipient, replaced: Recipient) -> None:
    """Give the absent person's tasks to their deputy.

    The absent person also keeps the tasks, in case they turn up.
    """
    situation = deputy.activation.situation
    deputy.took_over_at, deputy.roles = clock.now(), sorted({*deputy.roles, *replaced.roles})
    if deputy.contact is not None and deputy.user is None:
        tasks = tasks_queries.list_situation_tasks(situation).open().filter(role__in=replaced.roles)
        tasks_actions.assign_to_contact(tasks=list(tasks), contact=deputy.contact)


@transaction.atomic
def record_answer(*, recipient: Recipient, is_coming: bool, minutes: int | None = None) -> None:
    """Save whether a recipient is coming, replacing any earlier answer, then call whoever is now due."""
    Activation.objects.select_for_update().get(pk=recipient.activation_id)
    Recipient.objects.filter(pk=recipient.pk).update(
        answer=CallOutAnswer.COMING if is_coming else CallOutAnswer.UNAVAILABLE,
        arrives_at=clock.now() + timedelta(minutes=minutes) if is_coming and minutes is not None else None,
        call_at=recipient.call_at or clock.now(),
        reply="",
    )
    if recipient.answer != (CallOutAnswer.COMING if is_coming else CallOutAnswer.UNAVAILABLE):
        entry = (
            site_gettext("Call-out: %(person)s is coming.")
            if is_coming
            else site_gettext("Call-out: %(person)s is unavailable.")
        )
        entry = site_gettext("Call-out: %(person)s is on site.") if is_coming and minutes == 0 else entry
        situation = recipient.activation.situation
        action_recorded.send(sender=None, situation=situation, text=entry % {"person": recipient}, user=None)
    if is_coming:
        _release_deputies(recipient)
    advance_call_out(recipient.activation)


def record_sms_reply(*, message: IncomingSms, **kwargs: Any) -> bool:
    """Record a "yes" or "no" SMS as the answer to its sender's latest call-out. Return True if the SMS is handled.

    A real call-out takes precedence over that of an exercise. A courtesy such as "thanks" is handled and changes
    nothing.

    Any other text goes on the roll call and clears the earlier answer, so that staff phone the sender. Unless it is
    only an answer, the result is False, so that the crisis room gets it too.
    """
    called = _select_called([message.number])
    newest_first = called.order_by("-sms__sent_at")
    latest = newest_first.filter(IS_REAL).first() or newest_first.first()
    reply = replies.parse_reply(message.text)
    if latest is None:
        is_acknowledgement = reply == replies.Reply(True) or replies.is_courtesy(message.text)
        return is_acknowledgement and _get_last_batch(message.number).startswith(STAND_DOWN_BATCH)
    same_person = called.filter(activation=latest.activation_id).distinct()  # one person may hold two functions
    if reply is None and replies.is_courtesy(message.text):
        return True
    if reply is None:
        voided = {"answer": "", "arrives_at": None, "reached_at": None, "reached_by": None}
        words = " / ".join(filter(None, [latest.reply, text.clean_line(message.text)]))
        Recipient.objects.filter(pk__in=same_person.values("pk")).update(reply=words[:MAX_REPLY_LENGTH], **voided)
        return _is_only_an_answer(message, latest, words)
    if reply == replies.Reply(True) and not _was_last_sent_call_out(message.number):
        return False  # a bare "OK" may be the reply to a later SMS, such as an alert
    for recipient in same_person:
        record_answer(recipient=recipient, is_coming=reply.is_coming, minutes=reply.minutes)
    return True


def _is_only_an_answer(message: IncomingSms, recipient: Recipient, words: str) -> bool:
    """Return whether the roll call is enough for an SMS. `words` also holds the sender's earlier unclear replies."""
    if not message.text or len(words) > MAX_REPLY_LENGTH:
        return False
    if replies.may_call_for_help(message.text) or replies.may_call_for_help(recipient.reply):
        return False  # the address often comes in a second SMS
    is_first = not recipient.has_responded and not recipient.reply
    return is_first or _was_last_sent_call_out(message.number)


def _was_last_sent_call_out(number: str) -> bool:
    return _get_last_batch(number).startswith("activated:")


def _select_called(numbers: list[str]) -> QuerySet[Recipient]:
    return Recipient.objects.filter(
        activation__in=select_running(), sms__number__in=numbers, sms__sent_at__gt=clock.now() - CALL_OUT_PERIOD
    )


def _get_last_batch(number: str) -> str:
    last = messages_actions.find_last_sms(number)
    return last.batch if last else ""


def cancel_unsent_call_out(activation: Activation) -> None:
    """Cancel the activation's queued emails and SMS, so that nobody is called out after it has ended."""
    messages_actions.cancel_notifications(prefix=f"activated:{activation.pk}:")
    for deputy in activation.recipients.exclude(stands_in_for=None).values_list("pk", flat=True):
        messages_actions.cancel_notifications(prefix=f"{STAND_DOWN_BATCH}deputy:{deputy}:")
