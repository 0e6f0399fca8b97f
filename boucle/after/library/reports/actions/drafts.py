"""Create, correct, discard and purge drafts (uploaded conference reports that await a coordinator's review)."""

from datetime import timedelta
from typing import Any
from uuid import UUID

from django.db import transaction
from django.db.models import QuerySet
from django.utils.translation import gettext as _

from boucle.after.library.engine import report_articles, report_parser
from boucle.after.library.models import Draft
from boucle.foundation.accounts import rules as accounts_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import clock, form_keys, isolation, text
from boucle.foundation.core.columns import fit
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.territories.models import Territory

RETENTION = timedelta(days=90)  # drafts hold personal names, so they are kept only long enough to review


def create_draft(*, territory: Territory, user: User, words: str, form_key: UUID) -> Draft:
    """Parse a report's text (`words`) and store it as a draft, publishing nothing.

    A second call with the same `form_key` returns the first draft. Raise if the user does not coordinate the territory
    or the text has no session.
    """
    accounts_rules.check_coordinate(user, territory.pk)
    if replay := form_keys.find_replay(Draft, form_key):
        return replay
    try:
        report = isolation.FILES.run(report_parser.parse_report, words)
    except isolation.IsolationError as error:
        raise NotAllowedError(_(error.message)) from error
    if not report.sessions:
        raise NotAllowedError(
            _("No session was found: each begins with a line such as “SESSION 1 – Its theme”. Nothing was saved.")
        )
    report_data = report_articles.assign_keys(report.as_json())
    with transaction.atomic():  # only now, so that other writers do not wait for the parser
        return form_keys.find_replay(Draft, form_key) or Draft.objects.create(
            territory=territory,
            user=user,
            title=report.title or fit(Draft, "title", report.sessions[0].title),
            text=text.clean(words),
            found=report_data,
            total=report_articles.count_articles(report_data),
            form_key=form_key,
            created_at=clock.now(),
            keep_until=clock.today() + RETENTION,
        )


@transaction.atomic
def correct_draft(
    *, draft: Draft, user: User, title: str, preface: str, sessions: list[dict[str, Any]], licence: str = ""
) -> Draft:
    """Save the reviewer's corrections to a draft, and the licence chosen by the report's authors.

    `sessions` has one dict per session, with `title`, `date`, `agreed` (the indexes of the speakers who agreed to be
    named) and `aside` (the indexes of the passages not to publish).
    """
    locked = lock_draft(draft, user)
    report_data = locked.found
    report_data["title"] = locked.title = fit(Draft, "title", text.clean_line(title)) or locked.title
    report_data["preface"] = text.clean(preface)
    report_data["licence"] = licence
    for session, correction in zip(report_data["sessions"], sessions, strict=True):
        session["title"] = correction["title"]
        session["date"] = correction["date"]
        for number, speaker in enumerate(session["speakers"]):
            speaker["agreed"] = number in correction["agreed"]
        for number, piece in enumerate(session["pieces"]):
            piece["kept"] = number not in correction["aside"]
    locked.total = report_articles.count_articles(report_data)
    locked.save(update_fields=["title", "found", "total"])
    return locked


@transaction.atomic
def discard_draft(*, draft: Draft, user: User) -> None:
    """Delete a draft. Raise NotAllowedError if it is being published, so that no report is left half published."""
    accounts_rules.check_coordinate(user, draft.territory_id)
    locked = select_drafts().select_for_update(of=("self",)).filter(pk=draft.pk).first()
    if locked is not None and locked.is_publishing:
        raise NotAllowedError(_("It is being published: delete it once it is in the library."))
    if locked is not None:
        locked.delete()


def lock_draft(draft: Draft, user: User) -> Draft:
    """Reload and lock a draft for editing. Raise if the user is not a coordinator, or if publication has started."""
    accounts_rules.check_coordinate(user, draft.territory_id)
    locked = select_drafts().select_for_update(of=("self",)).get(pk=draft.pk)
    if locked.is_publishing:
        raise NotAllowedError(_("This report is being published: wait until it is in the library."))
    if locked.is_done:
        raise NotAllowedError(_("This report is in the library already: correct its articles one by one."))
    return locked


def select_drafts() -> QuerySet[Draft]:
    return Draft.objects.select_related("territory").defer("text")


def purge_drafts() -> int:
    """Delete the expired drafts and return how many. Articles already published from them remain."""
    return Draft.objects.filter(keep_until__lt=clock.today()).delete()[0]
