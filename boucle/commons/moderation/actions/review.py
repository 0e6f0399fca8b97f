"""Ask authors to confirm that their published fiches are still true, and archive the fiches left unconfirmed."""

from datetime import date, timedelta
from uuid import UUID

from django.conf import settings
from django.core import signing
from django.db import transaction
from django.db.models import Q, QuerySet
from django.urls import reverse
from django.utils import timezone
from django.utils.translation import gettext as _

from boucle.foundation.accounts import queries as accounts_queries
from boucle.foundation.core import clock
from boucle.foundation.core.languages import use_language
from boucle.foundation.lifecycle import actions as lifecycle_actions
from boucle.foundation.lifecycle import registry, rules
from boucle.foundation.lifecycle.enums import Origin, Reason, State, Verb
from boucle.foundation.lifecycle.models import MANAGED_PREFIX, Contribution
from boucle.foundation.messages import actions as messages_actions
from boucle.foundation.messages.models import OutgoingEmail

MAX_NOTICE_DAYS = 7
GRACE_PERIOD = timedelta(days=14)
LINK_MAX_AGE = timedelta(days=120)  # lasts beyond the archiving date, so that the link can also restore the fiche
SALT = "boucle.still-true"
BATCH_SIZE = 500
MAX_ASKED = 5000  # fiches read in one run, to find those of BATCH_SIZE authors


def _select_due(until: date) -> QuerySet[Contribution]:
    """Select the published fiches that are due for review by `until`.

    A fiche is skipped if its situation is closed, if it is generated from another record, or if its kind is never
    archived when overdue.
    """
    is_open = Q(situation__isnull=True) | Q(situation__closed_at__isnull=True)
    kinds = [kind.code for kind in registry.KINDS.values() if kind.archives_when_overdue]
    contributions = Contribution.objects.filter(is_open, state=State.PUBLISHED, review_on__lte=until, kind__in=kinds)
    contributions = contributions.exclude(origin=Origin.STAFF, source_key__startswith=MANAGED_PREFIX)
    return contributions.select_related("territory", "situation", "author").order_by("review_on", "id")


def send_review_requests() -> int:
    """Email the authors of fiches due for review within a week, and return the number of fiches.

    Nobody is asked before half of the review interval has passed, because in a crisis it may be shorter than a week.
    """
    today = clock.today()
    is_due = Q(review_on__lte=today)
    for left in range(1, MAX_NOTICE_DAYS + 1):
        is_due |= Q(review_on=today + timedelta(days=left), verified_at__date__lte=today - timedelta(days=left))
    contributions = _select_due(today + timedelta(days=MAX_NOTICE_DAYS))
    count = _ask_authors(contributions.filter(is_due, review_on__gte=today - GRACE_PERIOD))
    for batch in _select_orphans().order_by().values_list("territory", "theme", "review_on").distinct():
        _ask_referents(*batch)
    return count


def _ask_authors(contributions: QuerySet[Contribution]) -> int:
    """Send one email to each author who was not yet asked about these fiches, and return the number of fiches."""
    unasked = contributions.filter(messages_actions.match_emailable_author(), review_asked_at=None)
    groups = messages_actions.group_by_author(unasked[:MAX_ASKED])[:BATCH_SIZE]
    for own in groups:
        last_day = max(clock.today(), min(each.review_on or clock.today() for each in own))
        paths = {each: build_confirmation_path(each) for each in own}
        with transaction.atomic():
            email = messages_actions.send_review_request(paths=paths, leaves_on=last_day + GRACE_PERIOD)
            asked = Contribution.objects.filter(pk__in=[each.pk for each in own])
            asked.update(review_asked_at=email.created_at if email else None)
    return sum(map(len, groups))


def _select_orphans() -> QuerySet[Contribution]:
    """Select the due fiches whose author cannot be asked, such as imported ones."""
    due = _select_due(clock.today())
    return due.exclude(pk__in=due.filter(messages_actions.match_emailable_author()).values("pk"))


def _ask_referents(territory_id: int, theme_id: int | None, review_on: date | None) -> OutgoingEmail | None:
    """Send one email for a theme's fiches of one day, and return the first that was ever sent."""
    key = f"recheck:{territory_id}:{theme_id}:{review_on}"
    if sent := OutgoingEmail.objects.filter(dedupe__startswith=key).order_by("created_at").first():
        return sent
    chain = accounts_queries.list_escalation_chain(territory_id, theme_id)
    rows = _select_orphans().filter(territory=territory_id, theme=theme_id, review_on=review_on)
    if not chain or not rows.exists():
        return None
    subject = _("Listings to confirm within two weeks: %(count)d") % {"count": rows.count()}
    origin = settings.ORIGIN.rstrip("/")
    links = [f"{each.title}\n{origin}{reverse('moderation:item', args=[each.reference])}" for each in rows[:BATCH_SIZE]]
    notified = messages_actions.notify(
        to=accounts_queries.list_assignees(chain[0].territory_id, chain[0].theme_id),
        key=key,
        text="\n\n".join([_("Their authors cannot be asked. Those that nobody confirms will be archived."), *links]),
        email=messages_actions.Email(subject),
    )
    return next(iter(notified.emails), None)


def compute_request_date(contribution: Contribution) -> date:
    """Return the day on which the author will be asked to confirm the fiche."""
    assert contribution.review_on is not None and contribution.verified_at is not None, "a public fiche has both"
    interval_days = (contribution.review_on - timezone.localdate(contribution.verified_at)).days
    return contribution.review_on - timedelta(days=max(0, min(MAX_NOTICE_DAYS, interval_days // 2)))


def archive_unconfirmed() -> int:
    """Archive the fiches that are still unconfirmed two weeks after their review date, and return the count.

    The author, or else the theme's referents, always get two weeks' notice, even if the server was down.
    """
    overdue = _select_due(clock.today() - GRACE_PERIOD)
    _ask_authors(overdue)
    unconfirmed = [contribution for contribution in overdue[:BATCH_SIZE] if _has_notice_elapsed(contribution)]
    for contribution in unconfirmed:
        with use_language(contribution.language):
            note = _("Archived automatically because it was not confirmed. One click restores it.")
        lifecycle_actions.archive(contribution=contribution, by=rules.SYSTEM, reason=Reason.OUTDATED, note=note)
    return len(unconfirmed)


def _has_notice_elapsed(contribution: Contribution) -> bool:
    """Return whether its author, or else its referents, were asked two weeks ago, or nobody can be asked."""
    asked_at = contribution.review_asked_at
    if asked_at is None and messages_actions.group_by_author([contribution]):
        return False  # they are in the next batch
    if asked_at is None and (
        email := _ask_referents(contribution.territory_id, contribution.theme_id, contribution.review_on)
    ):
        asked_at = email.created_at
    return asked_at is None or asked_at <= clock.now() - GRACE_PERIOD


def build_confirmation_path(contribution: Contribution) -> str:
    """Return the signed path of the confirmation link that is emailed to the author."""
    token = signing.dumps(str(contribution.uid), salt=SALT, compress=True)
    return reverse("moderation:still_true", args=[token])


def parse_token(token: str) -> UUID | None:
    """Return the contribution's uid from a confirmation link's token, or None if the token is invalid or expired."""
    try:
        return UUID(signing.loads(token, salt=SALT, max_age=LINK_MAX_AGE))
    except (signing.BadSignature, ValueError):
        return None


def confirm_still_true(*, contribution: Contribution) -> Contribution:
    """Confirm a fiche on its author's behalf, restoring it if it was archived.

    Raises NotAllowedError if the fiche is not published and its author may not restore it.
    """
    by = rules.Principal(author_of=contribution.uid)
    if contribution.state == State.ARCHIVED and rules.can_move(contribution, Verb.RESTORE, by):
        return lifecycle_actions.restore(contribution=contribution, by=by)
    return lifecycle_actions.verify(contribution=contribution, by=by)
