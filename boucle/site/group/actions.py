"""Remind a commune of what is overdue."""

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.before.town.records.actions.locking import lock_town
from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock
from boucle.foundation.core.errors import NotAllowedError
from boucle.foundation.core.languages import site_language
from boucle.foundation.messages.actions.notifier import Email, notify
from boucle.foundation.territories.models import Territory
from boucle.site.group import queries


@transaction.atomic
def remind_commune(*, group: Territory, commune: Territory, user: User) -> None:
    """Queue an email for the commune's own coordinators, at most once a week. Raises NotAllowedError otherwise."""
    accounts_rules.check_coordinate(user, group.pk)
    register = lock_town(commune)  # a second click waits here
    row = next(iter(queries.list_rows(group, only=commune)), None)
    if row is None or not row.has_joined:
        raise NotAllowedError(_("This commune has no coordinator on this site."))
    if not row.overdue:
        raise NotAllowedError(_("Nothing is overdue in this commune."))
    if not row.needs_reminder:
        raise NotAllowedError(_("This commune was already reminded in the last seven days."))
    _send_reminder(group, row, user)
    register.group_reminded_on = clock.today()
    register.save(update_fields=["group_reminded_on"])


@site_language()
def _send_reminder(group: Territory, row: queries.CommuneRow, user: User) -> None:
    names = {"group": group.name, "commune": row.commune.name, "sender": user.name or user.email}
    lines = [_("%(sender)s (%(group)s) reminds you of what is left to do in %(commune)s:") % names, ""]
    lines += [f"– {each}" for each in row.overdue]
    notify(
        to=accounts_queries.list_nearest_coordinators(row.commune.pk),
        key=f"group-reminder:{row.commune.pk}:{clock.today()}",
        territory=row.commune,
        text="\n".join([*lines, "", _("Your plan:")]),
        path=reverse("plans:managed_plans", args=[row.commune.slug]),
        email=Email(subject=_("Reminder: the emergency plan of %(commune)s") % names),
    )
