"""Edit a map of actors, and give an actor a public profile once their consent is recorded."""

from typing import Any

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town.models import Role
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.actors.actions import consent, submission
from boucle.foundation.actors.enums import RelationType
from boucle.foundation.actors.models import Relation, Stakeholder
from boucle.foundation.core import clock, text
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules
from boucle.foundation.lifecycle.enums import Verb
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.territories.models import Territory
from boucle.together.directory.mapping import contacts


@transaction.atomic
def save_stakeholder(
    *, territory: Territory, user: User, pk: int | None = None, contact: Role | None = None, **values: Any
) -> Stakeholder:
    accounts_rules.check_coordinate(user, territory.pk)
    rows = Stakeholder.objects.filter(territory=territory)
    row = rows.select_for_update().get(pk=pk) if pk else Stakeholder(territory=territory)
    if row.has_recorded_consent:
        values.pop("profile", None)
    else:  # the right to withdraw a profile must not pass to another one
        row.consent_note = ""
        row.consent_by = None
    for name, value in values.items():
        setattr(row, name, value)
    for name, profile in rows.exclude(pk=pk or 0).values_list("name", "profile"):
        if text.fold(name) == text.fold(row.name) or (profile and profile == row.profile_id):
            raise rules.NotAllowedError(_("%(name)s is already on this map.") % {"name": name})
    row.updated_on = clock.today()
    row.save()
    _link_contact(row, contact)
    return row


def _link_contact(actor: Stakeholder, person: Role | None) -> None:
    """Link an actor to `person`, or to the contact of that name. An organisation that has none becomes one."""
    if actor.contacts.exists():
        return
    unlinked = contacts.select_contacts(actor.territory).filter(actor=None)
    person = person or next((each for each in unlinked if contacts.is_namesake(actor, each)), None)
    if person:
        unlinked.filter(pk=person.pk).update(actor=actor)
    elif not actor.is_person:
        phone = actor.phone if len(actor.phone) <= contacts.MAX_PHONE_LENGTH else ""
        Role.objects.create(town=actor.territory, function=actor.name, public_phone=phone, actor=actor)
        Stakeholder.objects.filter(pk=actor.pk, phone=phone).update(phone="")


def delete_entry(*, row: Stakeholder | Relation, user: User) -> None:
    accounts_rules.check_coordinate(user, (row.source if isinstance(row, Relation) else row).territory_id)
    row.delete()


def add_relation(*, source: Stakeholder, target: Stakeholder, relation: str, user: User) -> Relation:
    accounts_rules.check_coordinate(user, source.territory_id)
    if source == target or source.territory_id != target.territory_id:
        raise rules.NotAllowedError(_("Select two different actors of this map."))
    if relation == RelationType.WORKS_WITH and source.pk > target.pk:  # it has no direction
        source, target = target, source
    return Relation.objects.get_or_create(source=source, target=target, type=relation)[0]


@transaction.atomic
def record_consent(
    *, stakeholder: Stakeholder, user: User, note: str, presentation: str, knows: str = "", email: str = ""
) -> Stakeholder:
    """Create the actor's profile, without the map's roles and links. Its private link goes to `email` only."""
    row = _lock(stakeholder, user)
    if row.profile_id is not None:
        raise rules.NotAllowedError(_("This actor already has a profile."))
    content = {"title": row.name, "text": presentation, "knows": knows, "role": row.role, "is_person": row.is_person}
    proposed = submission.submit_actor(
        territory=row.territory,
        content={**content, "agrees": True},
        by=rules.ANONYMOUS,  # as its author, the coordinator could write in the actor's name
        contact=lifecycle_actions.ContactDetails(email=email) if email else None,
    )
    created = proposed.contribution
    if rules.can_move(created, Verb.PUBLISH, rules.Principal(user=user)):
        created = lifecycle_actions.publish(contribution=created, by=rules.Principal(user=user))
    messages_actions.send_receipt(contribution=created, path=reverse("directory:follow", args=[proposed.secret]))
    row.profile_id = created.pk
    row.consent_note = note
    row.consent_by = user
    row.updated_on = clock.today()
    row.save()
    return row


@transaction.atomic
def record_withdrawal(*, stakeholder: Stakeholder, user: User) -> None:
    """Unpublish a profile that was created from the map, whose actor may have no private link."""
    row = _lock(stakeholder, user)
    if row.profile is None or not row.has_recorded_consent:
        raise rules.NotAllowedError(_("No consent was recorded here for this actor."))
    page = row.profile.contribution
    by = rules.Principal(author_of=page.uid)
    if page.merged_into_id is not None:
        raise rules.NotAllowedError(_("This listing was merged into another one."))
    if rules.can_move(page, Verb.WITHDRAW, by):
        consent.withdraw_consent(contribution=page, by=by)
    if not page.contacts.exists():  # nobody holds its private link, so nobody could erase it later
        lifecycle_actions.erase(contribution=page, by=by)
    Stakeholder.objects.filter(pk=row.pk).update(profile=None, consent_note="", consent_by=None)


def _lock(stakeholder: Stakeholder, user: User) -> Stakeholder:
    accounts_rules.check_coordinate(user, stakeholder.territory_id)
    return Stakeholder.objects.select_for_update().get(pk=stakeholder.pk)
