"""Recruit a standing panel, invite it, and tell it what changed."""

from collections.abc import Collection
from datetime import timedelta
from typing import NamedTuple
from uuid import uuid4

from django.conf import settings
from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting, ids, text
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails, contact
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.enums import Template
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.setup.actions import consultation as setup_consultation
from boucle.together.workshops.lab import queries
from boucle.together.workshops.models import Lab, LabActivity, LabMember

UNCONFIRMED_RETENTION = timedelta(days=7)


class Reach(NamedTuple):
    people: int
    without_email: list[str]  # the names of those whom staff must phone or write to


@transaction.atomic
def save_lab(*, territory: Territory, user: User, purpose: str, is_recruiting: bool) -> Lab:
    accounts_rules.check_coordinate(user, territory.pk)
    territories_actions.bump_revision(territory_id=territory.pk)
    return Lab.objects.update_or_create(
        territory=territory, defaults={"purpose": purpose, "is_recruiting": is_recruiting}
    )[0]


@transaction.atomic
def sign_up(*, lab: Lab, details: ContactDetails, group: str, role: str = "") -> None:
    """Email a link to confirm. A known address gets its link again, once an hour, and changes nothing."""
    if not _lock(lab).is_recruiting:
        raise NotAllowedError(_("The panel is not recruiting at the moment."))
    member = lab.members.filter(contact__email__iexact=details.email).first()
    if member is None:
        row = contact.set_details(contact.build_contact(None, Purpose.SUBSCRIBER), details)
        row.keep_until = clock.today() + UNCONFIRMED_RETENTION
        row.save()
        member = lab.members.create(contact=row, group=group, role=role)
    body = _("To join the panel, confirm on your page. If you did not ask for this, ignore this email.")
    _send([member], f"join:{clock.now():%Y%m%d%H}", str(lab), lab.purpose if member.is_confirmed else body)


@transaction.atomic
def confirm(*, member: LabMember) -> None:
    member.is_confirmed = True
    member.save(update_fields=["is_confirmed"])
    lifecycle_actions.renew_retention(contacts=[member.contact])


@transaction.atomic
def save_member(
    *, lab: Lab, user: User, details: ContactDetails, group: str, role: str = "", member: LabMember | None = None
) -> LabMember:
    """Add or correct somebody who agreed to join. A household may share an address."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    for other in lab.members.filter(contact__email__iexact=details.email).select_related("contact"):
        is_same = text.fold(other.contact.name) == text.fold(details.name) and (
            details.email or other.contact.phone == details.phone
        )
        if is_same and other != member:
            if other.is_confirmed:
                raise NotAllowedError(_("This person is already on the panel."))
            other.contact.delete()
    member = member or LabMember(lab=lab, contact=contact.build_contact(None, Purpose.SUBSCRIBER))
    if member.contact.email != details.email:
        member.uid = uuid4()  # revokes the link that went to the wrong address
    member.contact = contact.save_details(member.contact, details)
    member.group, member.role, member.is_confirmed = group, role, True
    member.save()
    with site_language():
        body = _("You are now a member of the panel.")
        _send([member], f"welcome:{member.uid.hex[:8]}", str(lab), f"{body}\n\n{lab.purpose}")
    return member


@transaction.atomic
def leave(*, member: LabMember) -> None:
    """Delete the membership, and stop the emails of running consultations. Closed ones keep their figures."""
    for panellist in member.panellists.filter(consultation__closed_at=None):
        panel_actions.opt_out(panellist=panellist)
    member.contact.delete()


@transaction.atomic
def invite(*, lab: Lab, user: User, contribution: Contribution, groups: Collection[str]) -> Reach:
    """Invite the members of these groups who have not been invited yet."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    if not queries.select_invitable(lab).filter(pk=contribution.pk).exists():
        raise NotAllowedError(_("Choose a consultation or a workshop that is not over."))
    activity, _is_new = lab.activities.get_or_create(contribution_id=contribution.pk)
    members = list(queries.select_members(lab).filter(group__in=groups).exclude(activities=activity))
    if not members:
        raise NotAllowedError(_("These groups have nobody left to invite."))
    activity.invited.add(*members)
    lifecycle_actions.renew_retention(contacts=[member.contact for member in members])
    consultation = activity.consultation
    if consultation and consultation.access != Access.PUBLIC:
        _add_panellists(consultation, user, members)
        if not consultation.accepts_ideas:
            return _count(members)  # the consultation emails its own links, when a round is open
    elif consultation and not (consultation.opened_at or consultation.accepts_ideas):
        raise NotAllowedError(_("Open this consultation first: its page is not public yet."))
    with site_language():
        return _send(members, f"invite:{activity.pk}", _format_title(activity), _format_invitation(activity))


@transaction.atomic
def report_outcome(*, activity: LabActivity, user: User, outcome: str) -> Reach:
    """Publish what changed, and email it to those invited. Nobody gets the same message twice."""
    accounts_rules.check_coordinate(user, activity.lab.territory_id)
    activity.outcome = outcome
    activity.save(update_fields=["outcome"])
    with site_language():
        changes = [f"- {change.title} · {change.status}" for change in queries.list_changes(activity)]
        body = "\n".join([outcome, "", *changes]).strip()
        key = f"outcome:{activity.pk}:{ids.hash_secret(body)[:16]}"
        return _send(activity.invited.select_related("contact"), key, _format_title(activity), body)


def _lock(lab: Lab) -> Lab:
    return Lab.objects.select_for_update().get(pk=lab.pk)


@site_language()
def _add_panellists(consultation: Consultation, user: User, members: Collection[LabMember]) -> None:
    names = sorted({member.get_group_display() for member in members})
    groups = {name: setup_consultation.add_group(consultation=consultation, user=user, name=name) for name in names}
    for member in members:
        details = ContactDetails(name=member.contact.name, email=member.contact.email)
        invitation = panel_actions.invite_person(
            consultation=consultation, user=user, details=details, group=groups[member.get_group_display()]
        )
        member.panellists.add(invitation.panellist)


def _format_title(activity: LabActivity) -> str:
    return str(activity) if activity.contribution.nature in PUBLIC_NATURES else f"{_('EXERCISE.')} {activity}"


def _format_invitation(activity: LabActivity) -> str:
    lines = [_("You are invited to take part in “%(title)s”.") % {"title": activity}]
    if workshop := activity.workshop:
        lines += [formatting.format_long_datetime(workshop.held_at), workshop.where]
        path = reverse("workshops:take_part", args=[workshop.code])
    else:
        route = "ideas" if activity.contribution.consultation.accepts_ideas else "consultation"
        path = reverse(f"consultations:{route}", args=[activity.contribution.reference])
    return "\n".join(filter(None, [*lines, settings.ORIGIN.rstrip("/") + path]))


def _send(members: Collection[LabMember], key: str, title: str, body: str) -> Reach:
    for member in members:
        if member.contact.email:
            messages_actions.enqueue_email(
                template=Template.LAB_NEWS,
                dedupe=f"lab:{member.pk}:{key}",
                contact=member.contact,
                context={"title": title, "territory_id": member.lab.territory_id},
                once={"body": body, "private_path": queries.build_private_path(member)},
            )
    return _count(members)


def _count(members: Collection[LabMember]) -> Reach:
    return Reach(len(members), [member.contact.name for member in members if not member.contact.email])
