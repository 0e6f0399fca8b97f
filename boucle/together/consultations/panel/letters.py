"""Letters to the panel: each holds a private link of its own, so that whoever lost the former ones goes on."""

from collections.abc import Iterable, Mapping
from typing import Any

from django.db import transaction
from django.db.models import QuerySet
from django.urls import reverse
from django.utils import translation

from boucle.foundation.core import clock
from boucle.foundation.messages import actions as messages
from boucle.foundation.messages.enums import Template
from boucle.foundation.messages.models import Letter
from boucle.foundation.messages.queries import say_moment
from boucle.together.consultations.enums import ConsentStep, Method
from boucle.together.consultations.models import Consultation, Panellist, Round
from boucle.together.consultations.queries import finding
from boucle.together.consultations.sheets import voices as sheets_voices

AGAIN_AFTER = 10  # minutes: asked for sooner, a link is not sent twice


def select_reachable(consultation: Consultation) -> QuerySet[Panellist]:
    """Whoever has an address and did not stop."""
    staying = consultation.panel.filter(left_on=None, contact__isnull=False).exclude(contact__email="")
    return staying.select_related("contact", "consultation__contribution__territory").order_by("id")


def list_deliveries(consultation: Consultation, people: list[Panellist]) -> list[tuple[Panellist, Letter | None]]:
    """Each person with their latest email. Under anonymity, their first: later ones reveal who answered or left."""
    emails = Letter.objects.filter(contact__in=[each.contact_id for each in people]).defer("context", "once")
    if consultation.is_anonymous:
        emails = emails.exclude(template=Template.PANEL_REMINDER).reverse()
    by_contact = {email.contact_id: email for email in emails}
    return [(each, by_contact.get(each.contact_id)) for each in people]


def write_panel_letter(
    panellist: Panellist, code: str, template: Template, *, mark: str, context: Mapping[str, Any] | None = None
) -> None:
    """A letter to somebody who has an address; the code is in it once, and nowhere else."""
    contact, consultation = panellist.contact, panellist.consultation
    if contact is None or not contact.email:
        return
    route = "consultations:consent_part" if consultation.method == Method.CONSENT else "consultations:take_part"
    known = {**messages.facts(consultation.contribution), "lost_path": reverse("consultations:lost"), **(context or {})}
    messages.send(
        template=template,
        dedupe=f"{template}:{panellist.pk}:{mark}",
        contact=contact,
        context=known,
        once={"private_path": reverse(route, args=[code])} if code else {},
        language=consultation.contribution.language,
    )


def write_invitation(panellist: Panellist, code: str, round_: Round | None) -> None:
    """The first letter. It leaves while something is asked, so that its link leads to something to do."""
    if round_ is not None:
        write_panel_letter(
            panellist, code, Template.PANEL_INVITATION, mark=panellist.code_hash[:16], context=describe_round(round_)
        )


def tell_round(consultation: Consultation, round_: Round) -> None:
    """A round has opened: whoever never came is invited, the others hear of the new round."""
    people = list(select_reachable(consultation))
    given = sheets_voices.give_codes(people)
    context = describe_round(round_)
    for panellist in people:
        is_known = round_.number > 1 and panellist.came_on is not None
        template = Template.PANEL_ROUND if is_known else Template.PANEL_INVITATION
        write_panel_letter(panellist, given[panellist.pk], template, mark=f"round:{round_.number}", context=context)


def tell_step(consultation: Consultation) -> None:
    """A consent process has gone on: what is asked at this step."""
    people = list(select_reachable(consultation))
    given = sheets_voices.give_codes(people)
    mark = f"{consultation.step}:{consultation.versions.count()}:{clock.now():%Y%m%d%H%M%S}"
    for panellist in people:
        write_panel_letter(
            panellist, given[panellist.pk], Template.PANEL_ROUND, mark=mark, context={"step": consultation.step}
        )


def write_reminders(people: Iterable[Panellist], round_: Round) -> None:
    """On an opinion map a second code would be a second voice: whoever has begun is sent back to their first link."""
    late = list(people)
    given = sheets_voices.give_codes(late) if late else {}
    for panellist in late:
        has_begun = panellist.consultation.method == Method.OPINIONS and panellist.has_said
        code = "" if has_begun else given[panellist.pk]
        mark = f"{round_.number}:{clock.today()}"
        write_panel_letter(panellist, code, Template.PANEL_REMINDER, mark=mark, context=describe_round(round_))


@transaction.atomic
def send_again(*, email: str) -> None:
    """A new link for each running consultation to which this address is invited; former links go on opening.

    Nothing is returned: whoever asks is told the same, whether the address is known or not.
    """
    panellists = Panellist.objects.filter(
        contact__email__iexact=email.strip(), left_on=None, consultation__closed_at=None
    ).exclude(consultation__opened_at=None)
    for panellist in panellists.select_related("contact", "consultation__contribution__territory").order_by("id"):
        send_new_link(panellist)


def send_new_link(panellist: Panellist) -> None:
    """Once in ten minutes at most: nobody pesters somebody else by asking for their links."""
    now = clock.now()
    slot = f"again:{now:%Y%m%d%H}:{now.minute // AGAIN_AFTER}"
    replace_code(panellist, sheets_voices.give_codes([panellist])[panellist.pk], mark=slot)


def replace_code(panellist: Panellist, code: str, *, mark: str) -> None:
    """Written as a reminder, and forgotten with them: that somebody lost a letter is nobody's business later."""
    is_map = panellist.consultation.method == Method.OPINIONS and panellist.has_said
    round_ = finding.find_open_round(panellist.consultation)
    context = {"again": True, **(describe_round(round_) if round_ is not None else {})}
    write_panel_letter(panellist, "" if is_map else code, Template.PANEL_REMINDER, mark=mark, context=context)


def describe_round(round_: Round) -> dict[str, Any]:
    """Which round it is, and its end in words."""
    consultation = round_.consultation
    context: dict[str, Any] = {"round": round_.number, "shows_group": consultation.method == Method.DELPHI}
    if consultation.method == Method.CONSENT:
        context["step"] = consultation.step or ConsentStep.CLARIFY
    if round_.closes_at is not None:
        with translation.override(consultation.contribution.language):
            context["until"] = say_moment(round_.closes_at)
    return context
