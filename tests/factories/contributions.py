"""Places, themes and contributions for tests; a contribution reaches its state by the real verbs."""

import itertools
from datetime import timedelta
from typing import Any

from boucle.before.plans import actions
from boucle.before.plans.models import Plan
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Reason, State
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.situations import actions as situations_actions
from boucle.foundation.situations.enums import Nature
from boucle.foundation.situations.models import Situation, Theme
from boucle.foundation.territories import actions as territories_actions
from boucle.foundation.territories.engine.places import Place
from boucle.foundation.territories.models import Territory
from tests.factories import accounts

numbers = itertools.count(1)
EPCI = Place("200046977", "Métropole de Lyon", "epci")
COMMUNES = {
    "Bron": Place("69029", "Bron", "commune", within=("200046977",), lat=45.733, lon=4.913, radius=1800),
    "Oullins": Place("69149", "Oullins", "commune", within=("200046977",), lat=45.715, lon=4.808, radius=1200),
}
SAMPLES: dict[str, dict[str, Any]] = {
    "initiative": {"side": "need"},
    "consultation": {"method": "delphi", "access": "public"},
    "statement": {},  # its consultation is made when one is needed
    "idea": {},
    "section": {"review_months": 12},  # so is its plan
    "note": {"variety": "remark"},  # so is its section
    "testimony": {"speaker": "resident", "may_quote": True},
    "lesson": {"happened": "Le réservoir s’est vidé en 70 minutes."},
    "sheet": {"variety": "method"},
    "actor": {"role": "association", "is_person": False, "knows": "Faire une soupe pour cent.", "agrees": True},
    "workshop": {},
    "need": {"cares": ["home"]},
    "offer": {"people": 2},
    "observation": {"topic": "road"},
    "notice": {"topic": "water"},  # its signal is checked when one is needed
    "challenge": {"figure": "autonomy", "former": "20/30/40", "value": "10/15/20", "source": "J’y étais"},
}


def metropole() -> Territory:
    territories_actions.load_territories(places=[EPCI])
    return Territory.objects.get(code=EPCI.code)


def commune(name: str = "Bron") -> Territory:
    """A commune of the métropole, open to the public."""
    place = COMMUNES[name]
    found = Territory.objects.filter(code=place.code).first()
    if found is None:
        territories_actions.load_territories(places=[EPCI, place])
    return found or Territory.objects.get(code=place.code)


def theme(slug: str = "manger") -> Theme:
    """One of the default themes."""
    found = Theme.objects.filter(slug=slug).first()
    if found is None:
        situations_actions.load_themes()
    return found or Theme.objects.get(slug=slug)


def situation(territory: Territory, *, nature: Nature = Nature.REAL, **fields: Any) -> Situation:
    number = next(numbers)
    return Situation.objects.create(
        territory=territory,
        slug=f"situation-{number}",
        name=f"Situation {number}",
        nature=nature,
        end_review_on=clock.today() + timedelta(days=30),
        activated_at=clock.now(),
        **fields,
    )


def content(territory: Territory, kind: str = "initiative", **changes: Any) -> dict[str, Any]:
    shared = {
        "title": f"Soupe de midi {next(numbers)}",
        "text": "Une soupe chaude, servie debout, sans inscription.",
        "theme": theme().slug,
        "territory": territory.code,
        "address": "quai de la Gare",
        "language": "fr",
    }
    if kind in ("statement", "idea") and "consultation" not in changes:
        changes["consultation"] = proposed(territory, kind="consultation").contribution.reference
    if kind == "section" and "plan" not in changes:
        changes["plan"] = open_plan(territory).slug
    if kind == "note" and "section" not in changes:
        changes["section"] = proposed(territory, kind="section").contribution.reference
    if kind == "challenge" and "inventory" not in changes:
        changes |= contested(territory)
    if kind == "notice" and "signal" not in changes:
        changes["signal"] = find_checked_signal(territory)
    return {**shared, **SAMPLES[kind], **changes}


def open_plan(territory: Territory) -> Plan:
    """A plan whose sections may be published."""
    keeper = accounts.coordinator(territory)
    made = actions.create_plan(territory=territory, user=keeper, name=f"Plan {next(numbers)}")
    return actions.open_to_public(plan=made, user=keeper)


def find_checked_signal(territory: Territory) -> int:
    """One that was confirmed, in a room of the territory."""
    from tests.factories import rooms

    return rooms.confirmed(territory).pk


def contested(territory: Territory) -> dict[str, Any]:
    """A figure that can be contested, in an inventory made for it."""
    from tests.factories import dominos

    made = dominos.inventory(territory)
    mast, feeder = dominos.service(made, "mast", "mast"), dominos.service(made, "feeder", "feeder")
    dominos.need(mast, feeder, low=20, likely=30, high=40)
    return {"inventory": made.slug, "service": mast.code, "supplier": feeder.code}


def proposed(
    territory: Territory | None = None,
    *,
    kind: str = "initiative",
    by: rules.Principal = rules.ANONYMOUS,
    situation: Situation | None = None,
    contact: lifecycle_actions.ContactDetails | None = None,
    is_urgent: bool = False,
    **changes: Any,
) -> lifecycle_actions.ProposalResult:
    """A contribution that somebody just proposed, with the secret of its private link."""
    place = territory or commune()
    return lifecycle_actions.propose(
        kind=kind,
        territory=place,
        content=content(place, kind, **changes),
        by=by,
        situation=situation,
        contact=contact,
        is_urgent=is_urgent,
    )


def contribution(state: State = State.PROPOSED, *, decider: User | None = None, **options: Any) -> Contribution:
    """A contribution in a state; `decider` decides (the territory's own when none is given)."""
    made = proposed(**options)
    author = options.get("by") or rules.Principal(secret=made.secret)
    return advance_to_state(made.contribution, state, author, decider)


def advance_to_state(
    row: Contribution, state: State, author: rules.Principal, decider: User | None = None
) -> Contribution:
    """Take a proposed contribution to a state, one transition at a time."""
    if state == State.PROPOSED:
        return row
    if state == State.WITHDRAWN:
        return lifecycle_actions.withdraw(contribution=row, by=author)
    by = rules.Principal(user=decider or default_decider(row.territory))
    if state == State.RETURNED:
        return lifecycle_actions.return_to_author(contribution=row, by=by, question="À quelle heure ?")
    if state == State.REJECTED:
        return lifecycle_actions.reject(contribution=row, by=by, reason=Reason.UNVERIFIABLE)
    row = lifecycle_actions.publish(contribution=row, by=by)
    if state == State.ARCHIVED:
        return lifecycle_actions.archive(contribution=row, by=rules.SYSTEM, reason=Reason.OUTDATED)
    return row


def default_decider(territory: Territory) -> User:
    """The default decider: one coordinator per territory, created once."""
    email = f"decides-{territory.code}@bron.example".lower()
    return User.objects.filter(email=email).first() or accounts.coordinator(territory, email=email)


def with_revision(row: Contribution, by: rules.Principal, **changes: Any) -> Contribution:
    """Give a published contribution a pending revision."""
    return lifecycle_actions.revise(contribution=row, content=changes or {"text": "Une autre soupe."}, by=by)


def kinds() -> list[str]:
    return sorted(registry.KINDS)
