"""Recruit a standing panel, invite it, answer it, and tell it what changed."""

import secrets
from collections.abc import Collection, Sequence
from datetime import timedelta
from uuid import uuid4

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, formatting, ids
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle.actions import ContactDetails, contact
from boucle.foundation.lifecycle.enums import Purpose
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.personal_data.actions import columns
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.models import Territory
from boucle.together.consultations.enums import Access
from boucle.together.consultations.models import Consultation
from boucle.together.consultations.panel import actions as panel_actions
from boucle.together.consultations.setup import actions as setup_actions
from boucle.together.workshops.lab import news, queries, representation
from boucle.together.workshops.models import Lab, LabActivity, LabMember, LabSubject

UNCONFIRMED_RETENTION = timedelta(days=7)
MAX_WAITING_PER_ADDRESS = 5  # each sign-up sends an email, perhaps to a stranger
MAX_UNANSWERED_SUBJECTS = 5  # for each member


@transaction.atomic
def save_lab(
    *, territory: Territory, user: User, purpose: str, is_recruiting: bool, wanted: Sequence[tuple[str, int]] = ()
) -> Lab:
    accounts_rules.check_coordinate(user, territory.pk)
    territories_actions.bump_revision(territory_id=territory.pk)
    return Lab.objects.update_or_create(
        territory=territory, defaults={"purpose": purpose, "is_recruiting": is_recruiting, "wanted": list(wanted)}
    )[0]


@transaction.atomic
def sign_up(*, lab: Lab, details: ContactDetails, group: str, role: str = "", profile: str = "") -> None:
    """Email a link to confirm. A known person gets their link again, once an hour, and changes nothing."""
    if not _lock(lab).is_recruiting:
        raise NotAllowedError(_("The panel is not recruiting at the moment."))
    member = _find_same(lab, details)
    if member is None:
        if queries.select_waiting(lab).filter(contact__email__iexact=details.email).count() >= MAX_WAITING_PER_ADDRESS:
            raise NotAllowedError(_("Confirm the earlier sign-ups for this address first."))
        row = contact.set_details(contact.build_contact(None, Purpose.SUBSCRIBER), details)
        row.keep_until = clock.today() + UNCONFIRMED_RETENTION
        row.save()
        member = lab.members.create(contact=row, group=group, role=role, profile=profile)
    body = _("To join the panel, confirm on your page. If you did not ask for this, ignore this email.")
    news.notify_members(
        [member], f"join:{clock.now():%Y%m%d%H}", str(lab), lab.purpose if member.is_confirmed else body
    )


@transaction.atomic
def confirm(*, member: LabMember) -> None:
    member.is_confirmed = True
    member.save(update_fields=["is_confirmed"])
    lifecycle_actions.renew_retention(contacts=[member.contact])


@transaction.atomic
def confirm_waiting(*, lab: Lab, user: User, member_ids: Collection[int]) -> news.Reach:
    """Confirm people who did not get their link, but told staff that they wish to join."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    members = list(queries.select_waiting(lab).filter(pk__in=member_ids))
    for member in members:
        confirm(member=member)
        _welcome(member)
    return news.Reach(len(members), [])


@transaction.atomic
def save_member(
    *,
    lab: Lab,
    user: User,
    details: ContactDetails,
    group: str,
    role: str = "",
    profile: str = "",
    member: LabMember | None = None,
) -> LabMember:
    """Add or correct somebody who agreed to join. A household may share an address."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    other = _find_same(lab, details)
    if other and other != member:
        if other.is_confirmed:
            raise NotAllowedError(_("This person is already on the panel."))
        other.contact.delete()
    member = member or LabMember(lab=lab, contact=contact.build_contact(None, Purpose.SUBSCRIBER))
    has_new_address = (member.contact.email or member.contact.phone) != (details.email or details.phone)
    if has_new_address:
        member.uid = uuid4()  # revokes the link that went to the wrong address
    member.contact = contact.save_details(member.contact, details)
    member.group = group
    member.role = role
    member.is_confirmed = True
    member.profile = profile
    member.save()
    if has_new_address:
        _welcome(member)
    return member


@transaction.atomic
def add_members(*, lab: Lab, user: User, members: Sequence[LabMember]) -> list[int]:
    """Save the new members of an imported list, with their contacts, and return their ids."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    known = {queries.identify(each.contact) for each in lab.members.select_related("contact")}
    added = [each for each in members if queries.identify(each.contact) not in known]  # the file may be sent twice
    for member in added:
        member.contact.save()
        member.save()
        _welcome(member)
    return [member.pk for member in added]


@transaction.atomic
def remove_members(*, lab: Lab, user: User, member_ids: Collection[int]) -> None:
    accounts_rules.check_coordinate(user, lab.territory_id)
    for member in lab.members.filter(pk__in=member_ids).select_related("contact"):
        leave(member=member)


@transaction.atomic
def leave(*, member: LabMember) -> None:
    """Delete the membership, and stop the emails of running consultations. Closed ones keep their figures."""
    for panellist in member.panellists.filter(consultation__closed_at=None):
        panel_actions.opt_out(panellist=panellist)
    columns.delete(member.contact)


@transaction.atomic
def invite(
    *, lab: Lab, user: User, contribution: Contribution, groups: Collection[str], places: int | None = None
) -> news.Reach:
    """Invite the members of these groups who have not been invited yet. With `places`, fill that total by lot."""
    accounts_rules.check_coordinate(user, _lock(lab).territory_id)
    if not queries.select_invitable(lab).filter(pk=contribution.pk).exists():
        raise NotAllowedError(_("Choose a consultation or a workshop that is not over."))
    activity, _is_new = lab.activities.get_or_create(contribution_id=contribution.pk)
    members = list(queries.select_members(lab).filter(group__in=groups).exclude(activities=activity))
    if not members:
        raise NotAllowedError(_("These groups have nobody left to invite."))
    if places is not None:
        members = _draw(activity, members, places)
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
        return news.notify_members(
            members, f"invite:{activity.pk}", news.format_title(activity.contribution), *_build_invitation(activity)
        )


@transaction.atomic
def report_outcome(*, activity: LabActivity, user: User, outcome: str) -> news.Reach:
    """Publish what changed, and email it to those invited. Nobody gets the same message twice."""
    accounts_rules.check_coordinate(user, activity.lab.territory_id)
    activity.outcome = outcome
    activity.save(update_fields=["outcome"])
    with site_language():
        changes = [f"- {change.title} · {change.status}" for change in queries.list_changes(activity)]
        body = "\n".join([outcome, "", *changes]).strip()
        key = f"outcome:{activity.pk}:{ids.hash_secret(body)[:16]}"
        return news.notify_members(
            activity.invited.select_related("contact"), key, news.format_title(activity.contribution), body
        )


@transaction.atomic
def raise_subject(*, member: LabMember, text: str) -> LabSubject:
    """Pass a member's subject to the coordinators. The same text, sent again before the answer, counts once."""
    territory = _lock(member.lab).territory
    if not member.is_confirmed:
        raise NotAllowedError(_("Confirm your membership first."))
    unanswered = member.subjects.filter(answer="")
    if repeated := unanswered.filter(text=text).first():
        return repeated
    if unanswered.count() >= MAX_UNANSWERED_SUBJECTS:
        raise NotAllowedError(_("Several of your subjects await an answer. Send this one afterwards."))
    subject = member.subjects.create(text=text, raised_at=clock.now())
    lifecycle_actions.renew_retention(contacts=[member.contact])
    with site_language():
        message = _("A panel member has raised a subject")
        notify(
            to=accounts_queries.list_nearest_coordinators(territory.pk),
            key=f"lab-subject:{subject.pk}",
            territory=territory,
            text=message,
            path=reverse("workshops:lab_subjects", args=[territory.slug]),
            email=Email(subject=message),
        )
    return subject


@transaction.atomic
def answer_subject(*, subject: LabSubject, user: User, answer: str, public_title: str = "") -> news.Reach:
    accounts_rules.check_coordinate(user, subject.member.lab.territory_id)
    subject.answer = answer
    subject.public_title = public_title
    subject.save(update_fields=["answer", "public_title"])
    territories_actions.bump_revision(territory_id=subject.member.lab.territory_id)
    key = f"answer:{subject.pk}:{ids.hash_secret(answer)[:16]}"
    with site_language():
        return news.notify_members([subject.member], key, _("Answer to your subject"), answer)


def _find_same(lab: Lab, details: ContactDetails) -> LabMember | None:
    identity = queries.build_identity(details.name, details.email, details.phone)
    household = lab.members.filter(contact__email__iexact=details.email).select_related("contact")
    return next((each for each in household if queries.identify(each.contact) == identity), None)


@site_language()
def _welcome(member: LabMember) -> None:
    body = _("You are now a member of the panel.")
    news.notify_members([member], f"welcome:{member.uid.hex[:8]}", str(member.lab), f"{body}\n\n{member.lab.purpose}")


def _draw(activity: LabActivity, candidates: list[LabMember], places: int) -> list[LabMember]:
    invited = list(activity.invited.all())
    if places <= len(invited):
        raise NotAllowedError(_("All these places are taken. Already invited: %(count)d.") % {"count": len(invited)})
    return representation.draw_members(activity.lab, candidates, invited, places - len(invited), secrets.randbits(63))


def _lock(lab: Lab) -> Lab:
    return Lab.objects.select_for_update().get(pk=lab.pk)


@site_language()
def _add_panellists(consultation: Consultation, user: User, members: Collection[LabMember]) -> None:
    names = sorted({member.get_group_display() for member in members})
    groups = {name: setup_actions.add_group(consultation=consultation, user=user, name=name) for name in names}
    for member in members:
        details = ContactDetails(name=member.contact.name, email=member.contact.email)
        invitation = panel_actions.invite_person(
            consultation=consultation, user=user, details=details, group=groups[member.get_group_display()]
        )
        member.panellists.add(invitation.panellist)


def _build_invitation(activity: LabActivity) -> tuple[str, str]:
    """Return the text and the path to take part."""
    lines = [_("You are invited to take part in “%(title)s”.") % {"title": activity}]
    if workshop := activity.workshop:
        lines += [formatting.format_long_datetime(workshop.held_at), workshop.where]
        path = reverse("workshops:take_part", args=[workshop.code])
    else:
        route = "ideas" if activity.contribution.consultation.accepts_ideas else "consultation"
        path = reverse(f"consultations:{route}", args=[activity.contribution.reference])
    return "\n".join(filter(None, lines)), path


def _count(members: Collection[LabMember]) -> news.Reach:
    return news.Reach(len(members), [member.contact.name for member in members if not member.contact.email])
