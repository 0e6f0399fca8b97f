"""Check write permission, lock the section and reload an entry before editing it."""

from django.db import connection
from django.utils.translation import gettext as _

from boucle.before.plans import rules
from boucle.before.plans.models import Entry, Section
from boucle.foundation.accounts.models import User
from boucle.foundation.lifecycle.rules import NotAllowedError


def check_can_edit(section: Section, user: User | None) -> None:
    """Check write permission, except from the command line (`user` is None)."""
    if user is not None:
        rules.check_write(section, user)


def lock_for_edit(section: Section, user: User | None) -> None:
    """Check write permission, then lock the section against concurrent edits."""
    check_can_edit(section, user)
    if connection.features.has_select_for_update:
        Section.objects.select_for_update().values_list("pk").get(pk=section.pk)


def reload_entry(entry: Entry) -> Entry:
    reloaded = type(entry)._default_manager.select_related("section__plan").filter(pk=entry.pk).first()
    if reloaded is None:
        raise NotAllowedError(_("This row has since been removed: add it again if it is still valid."))
    return reloaded
