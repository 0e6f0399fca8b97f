"""Take in what a household declares, online or at the desk, and its later news."""

from collections.abc import Mapping
from typing import Any
from uuid import UUID

from django.db import transaction
from django.utils.translation import gettext as _

from boucle.after.recovery import rules
from boucle.after.recovery.actions import files, households, merges, notices
from boucle.after.recovery.enums import STRICKEN
from boucle.after.recovery.models import Recovery, VictimFile
from boucle.after.recovery.queries import files as queries
from boucle.foundation.accounts.models import User
from boucle.foundation.accounts.queries import list_nearest_coordinators
from boucle.foundation.core import clock, form_keys
from boucle.foundation.core.languages import get_language_code, site_language
from boucle.foundation.danger import detector
from boucle.foundation.messages.actions.notifier import Email, notify


@transaction.atomic
def declare(
    *,
    recovery: Recovery,
    form_key: UUID,
    values: Mapping[str, Any],
    user: User | None = None,
    is_suspect: bool = False,
) -> VictimFile:
    """Open a file. `user` is the member at the desk. A form that looks like spam is kept, but writes to nobody."""
    key = form_keys.derive(form_key, recovery.pk)
    if user:
        rules.check_operate(recovery, user)
        values = {**values, "owner": user, "is_checked": True}
    else:
        values = {**values, "language": get_language_code()}
    file, is_new = files.open_file(recovery=recovery, form_key=key, values=values)
    if not is_new:
        return file
    if not user:
        files.add_note(file, "\n".join([*files.summarize(file), file.description]).strip(), is_from_household=True)
    main = file
    if not is_suspect:
        notices.send_link(file=file)
        main = households.join_survivors(file=households.join_known(file=file))
    if user:
        files.update_cases(main, user)
    else:
        _alert_staff(main, file.description)
    return file


@transaction.atomic
def follow_up(*, file: VictimFile, **changes: Any) -> bool:
    """Like `files.update_file`. A household that never declared gets its link once staff confirm its damage."""
    was_confirmed = file.is_checked and file.damage in STRICKEN
    is_current = files.update_file(file=file, **changes)
    file = files.reload(file)
    is_confirmed = file.is_checked and file.damage in STRICKEN
    if is_confirmed and not was_confirmed and not any(each.is_declared for each in file.members):
        notices.send_link(file=file)
    return is_current


@transaction.atomic
def add_news(*, file: VictimFile, text: str, values: Mapping[str, Any]) -> None:
    """A household's news puts its file back before staff, even a closed one."""
    files.lock(file.recovery)
    file.refresh_from_db()
    main = files.reload(file.merged_into or file)
    files.add_note(file, "\n".join([*files.summarize(VictimFile(**values)), text]).strip(), is_from_household=True)
    values = {**values, "has_news": True, "closed_at": None}
    files.save_values(file, values)
    if file != main:
        merges.lend(main, file, values)
    _alert_staff(main, text)


@site_language()
def _alert_staff(file: VictimFile, text: str) -> None:
    """At most once an hour for each file and reason. The message names nobody."""
    is_danger = detector.is_plain_danger(text)
    if is_danger:
        subject = _("A victim’s message may describe a danger")
    elif VictimFile.objects.filter(queries.match_roofless(), pk=file.pk).exists():
        subject = _("A household must be rehoused")
    else:
        return
    notify(
        to=[*list_nearest_coordinators(file.recovery.territory_id), *filter(None, [file.owner])],
        key=f"victim:{file.pk}:{is_danger}:{clock.now():%Y%m%d%H}",
        territory=file.recovery.territory,
        text=f"{subject}. {file}.",
        path=file.path,
        email=Email(subject=subject),
        is_urgent=is_danger,
    )
