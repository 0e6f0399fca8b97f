"""Match the people whom a plan names with members and invitations, so that nothing is typed twice."""

from dataclasses import replace

from boucle.foundation.accounts import queries, registry
from boucle.foundation.accounts.models import Invitation, Scope, User
from boucle.foundation.core import identity
from boucle.foundation.core.identity import Identity
from boucle.foundation.territories.models import Territory


def list_uninvited(territory: Territory, reader: User) -> list[registry.Candidate]:
    """Return the people of the plan who have neither an account here nor a pending invitation."""
    people = registry.list_candidates(territory, reader)
    if not people:
        return []
    scopes = Scope.objects.filter(queries.match_covering(territory.pk, None))
    members = User.objects.filter(pk__in=scopes.values("user"), is_active=True)
    known: list[User | Invitation] = [*members, *queries.list_pending_invitations(reader, territory)]
    by_email = {each.email: Identity(each.name, each.phone, each.email, territory.country) for each in known}
    taken = identity.pair([each.identity for each in people], list(by_email.values()))
    # An address opens one account: somebody who shares a colleague's mailbox is asked for their own.
    return [
        replace(each, identity=replace(each.identity, email="")) if each.identity.email.lower() in by_email else each
        for index, each in enumerate(people)
        if index not in taken
    ]


def get_invitee_details(invitation: Invitation) -> dict[str, str]:
    """Return the name and phone number that the inviter typed, or else those of the plan."""
    own = Identity(invitation.name, invitation.phone, invitation.email, invitation.territory.country)
    people = [each.identity for each in registry.list_candidates(invitation.territory)]
    listed = next((people[index] for index in identity.pair([own], people).values()), own)
    return {"name": own.name or listed.name, "phone": own.phone or listed.phone}
