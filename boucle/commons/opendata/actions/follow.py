"""Download a partner's file by URL, and import it again on a schedule. A failed download changes no fiche."""

import hashlib
import io
import logging
from http import HTTPStatus
from pathlib import PurePosixPath
from typing import Any
from urllib.parse import unquote, urlsplit

from django.conf import settings
from django.db import transaction
from django.utils.translation import gettext as _

from boucle.commons.opendata import rules
from boucle.commons.opendata.actions import runs
from boucle.commons.opendata.enums import Stage
from boucle.commons.opendata.models import FollowedFile, ImportRun
from boucle.commons.opendata.queries import followed as followed_queries
from boucle.commons.opendata.queries import imports
from boucle.foundation.core import background, clock, http_client, http_errors
from boucle.foundation.core.columns import fit
from boucle.foundation.core.languages import site_language
from boucle.foundation.lifecycle.models import Contribution
from boucle.foundation.territories import actions as territories_actions

MAX_BYTES = 50 * 1024 * 1024
TIMEOUT_SECONDS = 60
THREAD_NAME = "followed files"
logger = logging.getLogger(__name__)


def create_run_from_url(*, url: str, sheet: str = "", **options: Any) -> ImportRun:
    """Download a file and pass it to `create_run` with `options`. Raise ImportRefusedError if either step fails."""
    followed = FollowedFile(url=http_client.normalize_url(url), sheet=sheet, tried_at=clock.now())
    content = _download(followed) or b""
    with transaction.atomic():
        followed.save()
        return _create_run(followed, content, **options)


def _download(followed: FollowedFile) -> bytes | None:
    """Return the file's content, or None if it has not changed.

    This also sets the ETag, Last-Modified date and digest on `followed`. The caller must save them.
    """
    conditions = {"If-None-Match": followed.etag, "If-Modified-Since": followed.last_modified}
    try:
        response = http_client.fetch(
            followed.url,
            user_agent=f"Boucle (+{settings.ORIGIN})",
            headers={name: value for name, value in conditions.items() if value},
            timeout=TIMEOUT_SECONDS,
            max_bytes=MAX_BYTES,
        )
    except http_client.FetchError as error:
        raise rules.ImportRefusedError(http_errors.format_error(error.reason)) from error
    if response.status not in (HTTPStatus.OK, HTTPStatus.NOT_MODIFIED):
        raise rules.ImportRefusedError(http_errors.format_error(str(response.status)))
    followed.checked_at = clock.now()
    followed.error = ""
    if response.status == HTTPStatus.NOT_MODIFIED:
        return None
    previous = followed.digest
    followed.digest = hashlib.sha256(response.content).hexdigest()
    followed.etag = fit(FollowedFile, "etag", response.headers.get("etag", ""))
    followed.last_modified = fit(FollowedFile, "last_modified", response.headers.get("last-modified", ""))
    return None if followed.digest == previous else response.content


def _create_run(followed: FollowedFile, content: bytes, **options: Any) -> ImportRun:
    parts = urlsplit(followed.url)
    name = PurePosixPath(unquote(parts.path)).name or parts.netloc
    run = runs.create_run(file=io.BytesIO(content), name=name, sheet=followed.sheet, **options)
    run.followed = followed
    run.save(update_fields=["followed"])
    return run


def set_interval(*, followed: FollowedFile, hours: int) -> None:
    FollowedFile.objects.filter(pk=followed.pk).update(hours=hours)


def start_refresh_thread() -> int:
    """Refresh the due files in a background thread, because a download may take a minute. Return their count."""
    if background.is_running(THREAD_NAME) or not (due := followed_queries.list_due()):
        return 0
    background.start(THREAD_NAME, refresh_due_files)
    return len(due)


def refresh_due_files() -> None:
    with site_language():
        for followed in followed_queries.list_due():
            rows = FollowedFile.objects.filter(pk=followed.pk)
            if not rows.filter(tried_at=followed.tried_at).update(tried_at=clock.now()):
                continue  # another worker has taken it
            try:
                _refresh(followed)
            except rules.ImportRefusedError as error:
                rows.update(error=fit(FollowedFile, "error", str(error)))
            except Exception:  # one partner's file must not stop the others
                logger.exception("a followed file could not be imported")
                rows.update(error=_("The file could not be imported. It will be tried again."))


def _refresh(followed: FollowedFile) -> None:
    last = followed.last_run
    assert last is not None, "only a file that was imported once is due"
    if not rules.can_import(last.user, last.territory):
        raise rules.ImportRefusedError(_("The person who added this file no longer coordinates here: add it again."))
    content = _download(followed)
    # `publishes_personal_data` is not copied: nobody previews a refresh, so rows with personal details go to
    # moderation.
    choices = runs.ImportChoices(
        columns=last.ordered_mapping,
        confirms_columns=not last.rivals,
        **{
            name: getattr(last, name)
            for name in ("themes", "places", "default_theme", "source", "licence", "publishes")
        },
    )
    options = {name: getattr(last, name) for name in ("territory", "situation", "kind", "user")}
    with transaction.atomic():
        if content is not None:
            run = _create_run(followed, content, choices=choices, **options)
            ImportRun.objects.filter(pk=run.pk).update(stage=Stage.WAITING)
        followed.save(update_fields=["etag", "last_modified", "digest", "checked_at", "error"])


def finish_followed_import(*, run: ImportRun) -> None:
    """Make this run the followed file's last run, and delete the earlier runs.

    Fiches whose row is no longer in the file are recorded in `FollowedFile.vanished`, and become due for review today.
    """
    if run.followed is None:
        return
    followed = run.followed
    gone = imports.select_missing_fiches(run) if followed.last_run_id else Contribution.objects.none()
    gone.exclude(pk__in=followed.vanished.values("pk")).update(review_on=clock.today())
    followed.vanished.set(gone.values_list("pk", flat=True))
    followed.last_run = run
    followed.save(update_fields=["last_run"])
    followed.runs.filter(pk__lt=run.pk).delete()
    territories_actions.bump_revision(territory_id=run.territory_id)


def purge_unused() -> int:
    """Delete the followed files that have no import run left. Return how many."""
    return FollowedFile.objects.filter(runs=None).delete()[0]
