"""Emails to the panel. Most carry a new private link, so a participant only needs the latest email."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse

from boucle.foundation.core import clock
from boucle.foundation.core.formatting import format_datetime
from boucle.foundation.core.languages import use_language
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import OutgoingEmail
from boucle.together.consultations import queries
from boucle.together.consultations.ballots.actions import participants
from boucle.together.consultations.enums import ConsentStep, Method
from boucle.together.consultations.models import Consultation, Panellist, Round, RoundItem

RESEND_INTERVAL_MINUTES = 10


def _select_reachable(consultation: Consultation) -> QuerySet[Panellist]:
    staying = consultation.panel.filter(left_on=None, contact__isnull=False).exclude(contact__email="")
    return staying.select_related("contact", "consultation__contribution__territory").order_by("id")


def list_email_statuses(
    consultation: Consultation, people: list[Panellist]
) -> list[tuple[Panellist, OutgoingEmail | None]]:
    """Pair each panellist with the latest email sent to them, or None.

    An anonymous consultation uses the first email instead, because a reminder would reveal who has not answered.
    """
    emails = OutgoingEmail.objects.filter(contact__in=[panellist.contact_id for panellist in people]).defer(
        "context", "once"
    )
    if consultation.is_anonymous:
        emails = emails.exclude(template=Template.PANEL_REMINDER).reverse()
    by_contact = {email.contact_id: email for email in emails}
    return [(panellist, by_contact.get(panellist.contact_id)) for panellist in people]


def _send_panel_email(
    panellist: Panellist, code: str, template: Template, *, dedupe_key: str, context: Mapping[str, Any] | None = None
) -> None:
    contact = panellist.contact
    consultation = panellist.consultation
    if contact is None or not contact.email:
        return
    route = "consultations:consent_part" if consultation.method == Method.CONSENT else "consultations:take_part"
    email_context = {
        **messages_actions.build_contribution_context(consultation.contribution),
        "lost_path": reverse("consultations:lost"),
        **(context or {}),
    }
    link = {"private_path": reverse(route, args=[code])} if code else {}
    messages_actions.notify(
        to=[contact],
        key=f"{template}:{panellist.pk}:{dedupe_key}",
        email=messages_actions.Email(
            template=template,
            context=email_context,
            once={"name": contact.name, **link},  # a household may share the address
            language=consultation.contribution.language,
            is_key_personal=True,
        ),
    )


def send_invitation(panellist: Panellist, code: str, round_: Round | None) -> None:
    """Send the invitation only if a round is open, so that its link leads to something to do."""
    if round_ is not None:
        _send_panel_email(
            panellist,
            code,
            Template.PANEL_INVITATION,
            dedupe_key=panellist.code_hash[:16],
            context=_build_round_context(round_),
        )


def notify_round_opened(consultation: Consultation, round_: Round) -> None:
    """Email the panel that a round is open. Panellists who have never opened their link get the invitation instead."""
    people = list(_select_reachable(consultation))
    access_codes = participants.issue_codes(people)
    context = _build_round_context(round_)
    for panellist in people:
        has_come = round_.number > 1 and panellist.came_on is not None
        template = Template.PANEL_ROUND if has_come else Template.PANEL_INVITATION
        _send_panel_email(
            panellist, access_codes[panellist.pk], template, dedupe_key=f"round:{round_.number}", context=context
        )


def notify_deadline_changed(round_: Round) -> None:
    """Email the whole panel, because a submitted ballot can still be changed. Their links remain valid."""
    context = {**_build_round_context(round_), "is_rescheduled": True}
    dedupe_key = f"deadline:{clock.now().timestamp()}"
    for panellist in _select_reachable(round_.consultation):
        _send_panel_email(panellist, "", Template.PANEL_ROUND, dedupe_key=dedupe_key, context=context)


def notify_consent_step(consultation: Consultation) -> None:
    people = list(_select_reachable(consultation))
    access_codes = participants.issue_codes(people)
    dedupe_key = f"{consultation.step}:{consultation.versions.count()}:{clock.now():%Y%m%d%H%M%S}"
    for panellist in people:
        _send_panel_email(
            panellist,
            access_codes[panellist.pk],
            Template.PANEL_ROUND,
            dedupe_key=dedupe_key,
            context={"step": consultation.step},
        )


def send_reminders(people: Iterable[Panellist], round_: Round) -> None:
    """Queue a reminder with a new access code for each person.

    Someone who has already opened an opinion map gets no new code, because a second code would count them twice.
    """
    nonrespondents = list(people)
    access_codes = participants.issue_codes(nonrespondents) if nonrespondents else {}
    for panellist in nonrespondents:
        has_begun = panellist.consultation.method == Method.OPINIONS and panellist.has_said
        code = "" if has_begun else access_codes[panellist.pk]
        dedupe_key = f"{round_.number}:{clock.today()}"
        _send_panel_email(
            panellist, code, Template.PANEL_REMINDER, dedupe_key=dedupe_key, context=_build_round_context(round_)
        )


@transaction.atomic
def resend_links(*, email: str) -> None:
    """Email this address a new link for each of its running consultations. Earlier links remain valid.

    Return nothing, so that the response does not reveal whether the address is known.
    """
    panellists = Panellist.objects.filter(
        contact__email__iexact=email.strip(), left_on=None, consultation__closed_at=None
    ).exclude(consultation__opened_at=None)
    for panellist in panellists.select_related("contact", "consultation__contribution__territory").order_by("id"):
        send_new_link(panellist)


def send_new_link(panellist: Panellist) -> None:
    """Queue an email with a new link; at most one per ten minutes, so that nobody can flood an address."""
    now = clock.now()
    slot = f"again:{now:%Y%m%d%H}:{now.minute // RESEND_INTERVAL_MINUTES}"
    send_code(panellist, participants.issue_codes([panellist])[panellist.pk], dedupe_key=slot)


def send_code(panellist: Panellist, code: str, *, dedupe_key: str) -> None:
    """Queue an email with an access code.

    The code is left out for someone who has already opened an opinion map, because a second code would count them
    twice. The email uses the reminder template, so that it is purged with the reminders when an anonymous round closes.
    """
    has_begun = panellist.consultation.method == Method.OPINIONS and panellist.has_said
    round_ = queries.find_open_round(panellist.consultation)
    context = {"again": True, **(_build_round_context(round_) if round_ is not None else {})}
    _send_panel_email(
        panellist, "" if has_begun else code, Template.PANEL_REMINDER, dedupe_key=dedupe_key, context=context
    )


def _build_round_context(round_: Round) -> dict[str, Any]:
    consultation = round_.consultation
    asked = RoundItem.objects.filter(round=round_).values("item")
    earlier = RoundItem.objects.filter(item__in=asked, round__number__lt=round_.number)
    shows_group = consultation.method == Method.DELPHI and earlier.exists()  # only a question that is asked again
    context: dict[str, Any] = {"round": round_.number, "shows_group": shows_group}
    if consultation.method == Method.CONSENT:
        context["step"] = consultation.step or ConsentStep.CLARIFY
    if round_.closes_at is not None:
        with use_language(consultation.contribution.language):
            context["until"] = format_datetime(round_.closes_at)
    return context
