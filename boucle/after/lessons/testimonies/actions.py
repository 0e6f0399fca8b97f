"""Submit, correct and embargo testimonies. Their text is public only with consent."""

from datetime import date
from typing import Any
from uuid import UUID

from django.db import transaction
from django.urls import reverse
from django.utils.translation import gettext as _

from boucle.after.lessons import rules
from boucle.after.lessons.enums import Channel, Speaker
from boucle.after.lessons.models import Testimony
from boucle.after.lessons.testimonies import rules as testimonies_rules
from boucle.foundation.accounts.models import User
from boucle.foundation.core import text
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import get_language_code
from boucle.foundation.documents import engine as documents_engine
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import rules as lifecycle_rules
from boucle.foundation.lifecycle.enums import Origin
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.lifecycle.rules import NotAllowedError
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.situations.models import Situation
from boucle.foundation.territories.models import Territory

TITLE_LENGTH = 100


@transaction.atomic
def submit_testimony(
    *,
    territory: Territory,
    words: str,
    speaker: Speaker,
    may_quote: bool = False,
    event: Situation | None = None,
    channel: Channel = Channel.FORM,
    pseudonym: str = "",
    seen_on: date | None = None,
    contact: lifecycle_actions.ContactDetails | None = None,
    by: lifecycle_rules.Principal = lifecycle_rules.ANONYMOUS,
    form_key: UUID | None = None,
) -> lifecycle_actions.ProposalResult:
    """Submit a testimony and email its receipt. A second call with the same `form_key` creates nothing.

    `words` is the witness's text: unless `may_quote` is set, only lesson managers can read it. For a testimony received
    by phone or on paper, `by` is the staff member who enters it.
    """
    cleaned = text.clean(words)
    if not cleaned:
        raise NotAllowedError(_("Briefly describe what you saw, where and when."))
    if channel != Channel.FORM and by.user is not None:
        rules.check_manage(territory.pk, by.user)
    proposal = lifecycle_actions.propose(
        kind="testimony",
        territory=territory,
        content={
            **_build_public_content(cleaned, may_quote),
            **_build_origin_content(event, channel, seen_on),
            "speaker": Speaker(speaker),
            "pseudonym": fit(Testimony, "pseudonym", text.clean_line(pseudonym)),
            "may_quote": may_quote,
        },
        by=by,
        origin=Origin.FORM if channel == Channel.FORM else Origin.STAFF,
        contact=contact,
        form_key=form_key,
    )
    return _save_original_and_send_receipt(proposal, cleaned) if proposal.is_new else proposal


def _save_original_and_send_receipt(
    proposal: lifecycle_actions.ProposalResult, original: str
) -> lifecycle_actions.ProposalResult:
    Testimony.objects.filter(pk=proposal.contribution.pk).update(words=original)
    messages_actions.send_receipt(
        contribution=proposal.contribution, path=reverse("lessons:follow", args=[proposal.secret])
    )
    return proposal


def _build_origin_content(event: Situation | None, channel: Channel, seen_on: date | None) -> dict[str, Any]:
    day = seen_on.isoformat() if seen_on else ""
    content = {"event": event.pk if event else 0, "channel": Channel(channel), "seen_on": day}
    return {**content, "language": get_language_code()}


def _build_public_content(original: str, may_quote: bool) -> dict[str, Any]:
    """Return the title and text to publish. A placeholder replaces them unless the witness agreed to be quoted."""
    if may_quote:
        return {"title": documents_engine.summarize(original, TITLE_LENGTH), "text": original}
    return {
        "title": _("Testimony not to be quoted"),
        "text": _("The author prefers not to be quoted. The lessons team has read their testimony."),
    }


@transaction.atomic
def set_embargo(*, testimony: Testimony, user: User, is_inquired: bool, until: date | None = None) -> Testimony:
    """Set or lift a testimony's embargo, for a judicial inquiry (`is_inquired`) or until a date.

    An embargo archives the testimony if it is public. Lifting the embargo does not publish the testimony again.
    """
    rules.check_manage(testimony.contribution.territory_id, user)
    locked = Testimony.objects.select_for_update(of=("self",)).select_related("contribution").get(pk=testimony.pk)
    locked.is_inquired = is_inquired
    locked.embargo_until = until
    locked.save(update_fields=["is_inquired", "embargo_until"])
    if testimonies_rules.is_embargoed(locked) and locked.contribution.is_public:
        by = lifecycle_rules.Principal(user=user)
        lifecycle_actions.archive(contribution=locked.contribution, by=by, note=_("An inquiry is under way."))
    return locked


@transaction.atomic
def correct_testimony(
    *,
    testimony: Testimony,
    by: lifecycle_rules.Principal,
    words: str,
    speaker: Speaker,
    may_quote: bool,
    pseudonym: str = "",
    seen_on: date | None = None,
    note: str = "",
    seen: int | None = None,
) -> Testimony:
    """Revise a testimony. Raise NotAllowedError if the text is empty or the testimony is under embargo.

    Also raise if the author of a public testimony unsets `may_quote`. The author must withdraw the testimony instead: a
    withdrawal hides it at once, whereas a revision waits for moderation.
    """
    cleaned = text.clean(words)
    if not cleaned:
        raise NotAllowedError(_("Briefly describe what you saw, where and when."))
    locked = Testimony.objects.select_for_update(of=("self",)).select_related("contribution").get(pk=testimony.pk)
    if locked.may_quote and not may_quote and locked.contribution.is_public:
        raise NotAllowedError(_("Your testimony is public. To hide it immediately, withdraw it."))
    public = _build_public_content(cleaned, may_quote)
    own = {
        "speaker": Speaker(speaker),
        "pseudonym": fit(Testimony, "pseudonym", text.clean_line(pseudonym)),
        "may_quote": may_quote,
    }
    content = {**public, **own, "seen_on": seen_on.isoformat() if seen_on else ""}
    contribution = lifecycle_actions.revise(
        contribution=locked.contribution, content=content, by=by, note=text.clean(note), seen=seen
    )
    Testimony.objects.filter(pk=locked.pk).update(words=cleaned)
    if not may_quote:
        _redact_revisions(contribution, public)
    return Testimony.objects.select_related("contribution__territory", "event").get(pk=locked.pk)


def _redact_revisions(contribution: Contribution, public: dict[str, str]) -> None:
    """Overwrite the text in a testimony's earlier revisions after its author revokes consent to be quoted."""
    for version in contribution.revisions.filter(content__may_quote=True):
        version.content = {**version.content, **public}
        version.save(update_fields=["content"])
