"""Who is on duty in a territory, and who comes next if they stay silent."""

from dataclasses import dataclass, field

from django.db.models import Q

from boucle.during.crisis.models import Seat
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts.enums import Right
from boucle.foundation.accounts.models import User
from boucle.foundation.situations.enums import PUBLIC_NATURES
from boucle.foundation.territories.enums import GroupAccess


@dataclass(frozen=True)
class Duty:
    seated: list[User]  # they hold a role in a running crisis
    others: list[list[User]]  # the nearest, then everybody else, then those whose shift has ended
    last_resort: list[User] = field(default_factory=list)  # of a group that does not act for the commune

    def list_recipients(self, round_: int, *, wakes: bool, on_call: list[User]) -> list[User]:
        """Each round adds the next group. While somebody holds a role, only danger to a person goes beyond them."""
        if self.seated and not wakes:
            return self.seated
        groups: list[list[User]] = []
        for group in [on_call, self.seated, *self.others, self.last_resort if wakes else []]:
            if added := [user for user in group if not any(user in earlier for earlier in groups)]:
                groups.append(added)
        return [user for group in groups[:round_] for user in group]

    def list_groups(self) -> list[list[User]]:
        return [self.seated, *self.others, self.last_resort]

    def keep_on_duty(self, users: list[User]) -> list[User]:
        """Return those who hold a role, or all of them if none does."""
        return [user for user in users if user in self.seated] or users


def load_duty(territory_id: int) -> Duty:
    """Absent members come last, with those who have handed over, unless they hold a role."""
    operates = accounts_queries.match_right(Right.OPERATE) & Q(theme=None)
    members = [user for group in accounts_queries.list_responsible(territory_id, operates) for user in group]
    present = accounts_queries.list_responsible(territory_id, operates, accounts_queries.match_present())
    seats = Seat.objects.filter(
        room__situation__territory__inward__inside=territory_id,
        room__situation__closed_at=None,
        room__situation__nature__in=PUBLIC_NATURES,
    ).values_list("user", "until")
    holders = {user for user, until in seats if until is None}
    relieved = {user for user, _until in seats} - holders
    available = [found for group in present if (found := [user for user in group if user.pk not in relieved])]
    wider = [user for group in available[1:] for user in group]
    around = accounts_queries.list_responsible(territory_id, operates, access=GroupAccess.FIGURES)
    last_resort = [user for group in around for user in group if user not in members]
    return Duty([user for user in members if user.pk in holders], [*available[:1], wider, members], last_resort)
