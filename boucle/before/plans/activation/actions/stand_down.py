"""The "stand-down": tell the crisis team that it is no longer needed."""

from django.db.models import Q
from django.utils.translation import gettext as _

from boucle.before.plans.activation.actions import call_out
from boucle.before.plans.enums import CallOutAnswer
from boucle.before.plans.models import Activation, Recipient
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.enums import PUBLIC_NATURES, Nature
from boucle.foundation.situations.events import action_recorded
from boucle.foundation.situations.models import Situation
from boucle.foundation.tasks.enums import TaskStatus


def send_stand_down(*, activation: Activation, user: User) -> None:
    """Queue an SMS and an email for everybody who was called out, except `user` and those who declined."""
    called = Recipient.objects.exclude(call_at=None).select_related(
        "user", "contact", "email", "activation__situation__territory"
    )
    expected = called.exclude(answer__in=(CallOutAnswer.UNAVAILABLE, CallOutAnswer.OFF_DUTY))
    own = expected.filter(activation=activation).exclude(user=user).prefetch_related("sms")
    recipients = [each for each in own if each.is_notified]
    if not recipients:
        return
    elsewhere = list(expected.filter(call_out.IS_REAL, activation__in=call_out.select_running()))
    with site_language():
        unreached = [each for each in recipients if not _notify_recipient(each, activation, elsewhere)]
        entry = _("Stand-down message queued for the crisis team. Recipients: %(count)d.")
        lines = [entry % {"count": len(recipients) - len(unreached)}]
        if unreached:
            lines.append(_("To notify by phone: %(people)s.") % {"people": ", ".join(map(str, unreached))})
    action_recorded.send(sender=None, situation=activation.situation, text=" ".join(lines), user=user)


def cancel_unsent_stand_down(activation: Activation) -> None:
    if activation.ended_at is not None:
        messages_actions.cancel_notifications(prefix=f"{_get_batch_name(activation)}:")


def cancel_superseded(situation: Situation) -> None:
    """Cancel the territory's unsent stand-down messages, because they would contradict the new call-out.

    An exercise does not cancel the messages of a real crisis.
    """
    ended = Activation.objects.filter(
        situation__territory=situation.territory_id, ended_at__gt=clock.now() - call_out.CALL_OUT_PERIOD
    )
    for each in ended if situation.nature in PUBLIC_NATURES else ended.exclude(situation__nature__in=PUBLIC_NATURES):
        cancel_unsent_stand_down(each)


def _notify_recipient(recipient: Recipient, activation: Activation, elsewhere: list[Recipient]) -> bool:
    """Queue one recipient's stand-down SMS and email. Return False if neither can be sent."""
    situation = activation.situation
    batch = _get_batch_name(activation)
    subject = _("Crisis team stood down: %(situation)s.") % {"situation": situation.name}
    own = _list_emails_and_mobiles(recipient, situation.territory.country)
    other = next(
        (each for each in elsewhere if own & _list_emails_and_mobiles(each, situation.territory.country)), None
    )
    message = f"{subject} " + (
        _("You are still needed for the real crisis: %(situation)s.") % {"situation": other.activation.situation.name}
        if other
        else _format_stand_down(activation, recipient)
    )
    return not call_out.send(
        recipient, f"{batch}:{recipient.pk}", message, email=messages_actions.Email(subject)
    ).unreached


def _format_stand_down(activation: Activation, recipient: Recipient) -> str:
    """Return the sentence that tells a recipient either not to come or to carry on.

    They are told to carry on if they have a task that is under way or urgent, or if another real crisis is running.
    """
    if count := _count_open_tasks(activation, recipient):
        return _("Your tasks under way or urgent: %(count)d. Carry on until you are relieved.") % {"count": count}
    others = Situation.objects.running().filter(territory=activation.situation.territory_id, nature=Nature.REAL)
    if other := others.exclude(pk=activation.situation_id).first():
        return _("Another crisis is still running: %(situation)s. If you work on it, carry on.") % {
            "situation": other.name
        }
    return _("You no longer need to come. If you are on a task or at a shelter, carry on until you are relieved.")


def _count_open_tasks(activation: Activation, recipient: Recipient) -> int:
    own = Q(role__in=recipient.roles, owner=None, is_refused=False)
    if recipient.user_id:
        own |= Q(owner=recipient.user_id)
    if recipient.contact_id:
        own |= Q(entrusted__contact=recipient.contact_id, is_refused=False)
    begun_or_urgent = Q(status=TaskStatus.UNDER_WAY) | Q(is_rescue=True)
    return activation.situation.tasks.open().filter(own, begun_or_urgent).distinct().count()


def _list_emails_and_mobiles(recipient: Recipient, country: str) -> set[str]:
    """Return the mobile numbers and email addresses by which a person is recognised in another call-out."""
    emails = (each.email.casefold() for each in (recipient.user, recipient.contact) if each and each.email)
    return {*emails, *call_out.list_mobiles(recipient, country)}


def _get_batch_name(activation: Activation) -> str:
    """Return the batch name of the stand-down messages.

    The name includes the end time, because a crisis can be reopened and then ended again.
    """
    assert activation.ended_at is not None
    return f"{call_out.STAND_DOWN_BATCH}{activation.pk}:{activation.ended_at.timestamp():.0f}"
