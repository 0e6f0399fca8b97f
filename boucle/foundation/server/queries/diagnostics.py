"""The checks of `boucle doctor`; each returns a `Finding` rather than raising."""

import shutil
import sqlite3
import sys
from collections.abc import Callable, Iterator
from contextlib import closing
from datetime import timedelta
from importlib import metadata
from importlib.util import find_spec
from pathlib import Path
from pkgutil import iter_modules
from threading import Thread
from zoneinfo import ZoneInfo

from django.apps import apps
from django.conf import settings
from django.db import DatabaseError, connection
from django.db.migrations.executor import MigrationExecutor
from django.db.migrations.loader import MigrationLoader
from django.utils.translation import gettext as _
from django.utils.translation import gettext_lazy, ngettext

from boucle.foundation.accounts.enums import Post
from boucle.foundation.accounts.models import Scope
from boucle.foundation.core import clock, formatting, sqlite_library
from boucle.foundation.core.languages import get_language_code, use_language
from boucle.foundation.guard import rules as guard_rules
from boucle.foundation.lifecycle.models import Delivery
from boucle.foundation.messages import queries as messages_queries
from boucle.foundation.messages.enums import ErrorType
from boucle.foundation.server.backups import state as backups_state
from boucle.foundation.server.backups import tables as backups_tables
from boucle.foundation.server.findings import Finding
from boucle.foundation.server.models import Failure
from boucle.foundation.server.queries import health, mail_server, outages, servers, static_copy, stored_settings
from boucle.foundation.situations.models import Theme
from boucle.foundation.sms import backends, queries
from boucle.foundation.sms.backends.base import GatewayError
from boucle.foundation.territories.addresses import geocoder
from boucle.foundation.territories.basemap.tile_source import get_tile_config
from boucle.foundation.territories.models import Territory
from boucle.foundation.territories.queries import time_zones

RECENT_PERIOD = timedelta(days=7)
MAX_LISTED = 5


MAIL_TIMEOUT_SECONDS = 4
EMAIL_REMEDIES = {
    ErrorType.CONNECTION: gettext_lazy(
        "Check the mail server, its password and BOUCLE_MAIL_FROM: they leave by themselves then."
    ),
    ErrorType.SERVER: gettext_lazy(
        "Run: boucle testemail EMAIL, which shows what the mail server answers. Once it is fixed:"
        " boucle undelivered --again"
    ),
    ErrorType.MESSAGE: gettext_lazy("Run: boucle undelivered, and tell the makers of Boucle what it says."),
    ErrorType.MAILBOX: gettext_lazy(
        "Run: boucle undelivered, which names the listings; then: boucle undelivered --drop"
    ),
}

MAX_LISTED_NAMES = 5  # per finding
MIN_FREE_BYTES = 512 * 1024 * 1024


def run_diagnostics() -> Iterator[Finding]:
    """Run the checks. Checks that read rows are skipped if the schema is out of date."""
    yield _diagnose_versions()
    database_finding = _diagnose_database()
    yield database_finding
    checks: list[Callable[[], Finding]] = [
        _diagnose_secret_key,
        _diagnose_hosts,
        _diagnose_debug,
        _diagnose_data_folder,
        _diagnose_disk,
        _diagnose_static_files,
        _diagnose_translations,
        diagnose_mail,
    ]
    if database_finding.level == "ok":
        tables = diagnose_migrations()
        yield tables
        checks += [diagnose_sqlite_version] if connection.vendor == "sqlite" else []
        checks += [diagnose_integrity]
        if tables.level == "ok":
            checks += backups_state.list_checks()
            checks += [
                diagnose_proxy,
                diagnose_territories,
                diagnose_time_zone,
                diagnose_addresses,
                _diagnose_themes,
                _diagnose_coordinators,
                diagnose_worker,
                diagnose_clock,
                _diagnose_outbox,
                diagnose_email_queue,
                diagnose_sms,
                diagnose_server_errors,
            ]
            checks += [_diagnose_basemap, _diagnose_maintenance, diagnose_secrets]
            checks += [static_copy.diagnose_static_copy] if settings.BOUCLE["STATIC_COPY"] else []
            checks += [servers.diagnose_shared_key] if connection.vendor == "postgresql" else []
    yield from (check() for check in checks)


def _diagnose_versions() -> Finding:
    python = ".".join(map(str, sys.version_info[:3]))
    return Finding("ok", f"Boucle {metadata.version('boucle')}, Python {python}")


def _diagnose_database() -> Finding:
    name = {"name": "PostgreSQL" if connection.vendor == "postgresql" else "SQLite"}
    try:
        connection.ensure_connection()
    except DatabaseError:
        remedy = (
            _("Check DATABASE_URL, and that the database server is running.")
            if connection.vendor == "postgresql"
            else _("Check that the folder BOUCLE_DATA exists, and that this account may write in it (else: sudo -u).")
        )
        return Finding("problem", _("%(name)s is not responding") % name, remedy)
    return Finding("ok", _("%(name)s is responding") % name)


def _list_migration_files() -> set[tuple[str, str]]:
    """Return each migration's app and name. Only file names are read, so startup need not import them."""
    found = set()
    for app in apps.get_app_configs():
        package = find_spec(str(MigrationLoader.migrations_module(app.label)[0]))
        folders = package.submodule_search_locations if package else None
        found |= {(app.label, each.name) for each in iter_modules(folders or []) if not each.name.startswith("_")}
    return found


def is_from_later_version() -> bool:
    """Return whether the database has a migration that this version does not know.

    File names are compared first, which is quick. Django's loader then rules out migrations that were squashed.
    """
    applied = backups_tables.get_applied_migrations()
    return not applied <= _list_migration_files() and bool(backups_tables.find_unknown_migrations(applied))


def list_missing_migrations() -> list[str]:
    if _list_migration_files() <= backups_tables.get_applied_migrations():
        return []
    executor = MigrationExecutor(connection)
    plan = executor.migration_plan(executor.loader.graph.leaf_nodes())
    return [str(migration) for migration, _ in plan]


def diagnose_migrations() -> Finding:
    if not connection.introspection.table_names():
        return Finding(
            "problem",
            _("There is no site in this database yet"),
            _("If yours exists, type this from the account that runs it (sudo -u). Otherwise run: boucle start"),
        )
    if is_from_later_version():
        return Finding(
            "problem",
            _("This database was upgraded by a later version of Boucle"),
            _("Install that version, or restore the backup that was made before the upgrade."),
        )
    missing = list_missing_migrations()
    if missing:
        return Finding(
            "problem", _("%(count)d migrations are missing") % {"count": len(missing)}, _("Run: boucle upgrade")
        )
    return Finding("ok", _("The tables are up to date"))


def diagnose_integrity() -> Finding:
    if connection.vendor != "sqlite":
        return Finding("ok", _("The server checks its own files"))
    # On a connection that has read the search index before another wrote to it, SQLite 3.54 reports a wrong checksum.
    with closing(connection.copy()) as fresh, fresh.cursor() as cursor:
        cursor.execute("PRAGMA quick_check(1)")
        result = cursor.fetchone()[0]
    if result != "ok":
        return Finding(
            "problem", _("The database file is damaged"), _("Stop the server and run: boucle restore BACKUP")
        )
    return Finding("ok", _("The database file is intact"))


def diagnose_sqlite_version() -> Finding:
    source = "pysqlite3" if sqlite_library.is_bundled() else _("system library")
    name = f"SQLite {sqlite3.sqlite_version} ({source})"
    if sqlite_library.has_wal_fix(sqlite3.sqlite_version_info):
        return Finding("ok", name)
    return Finding(
        "advice",
        _("%(name)s has a rare bug that can damage the database (WAL-reset bug)") % {"name": name},
        _(
            "Unless your system has fixed it, update its SQLite to 3.51.3 or later, or move to PostgreSQL. "
            "Keep backups on another disk."
        ),
    )


def _diagnose_secret_key() -> Finding:
    if len(settings.SECRET_KEY) < 32:
        return Finding("problem", _("The secret key is too short"), _("Set BOUCLE_SECRET_KEY to 50 random characters."))
    return Finding("ok", _("The secret key is long enough"))


def _diagnose_hosts() -> Finding:
    if not settings.SECURE:
        return Finding(
            "advice",
            _("The address is %(origin)s, without encryption") % {"origin": settings.ORIGIN},
            _("Set BOUCLE_ORIGIN to your https address."),
        )
    host = settings.ORIGIN.split("//", 1)[1].split("/")[0].split(":")[0]
    if host not in settings.ALLOWED_HOSTS and "*" not in settings.ALLOWED_HOSTS:
        return Finding("problem", _("%(host)s is not allowed") % {"host": host}, _("Add it to BOUCLE_HOSTS."))
    return Finding("ok", _("The address is %(origin)s") % {"origin": settings.ORIGIN})


def _diagnose_debug() -> Finding:
    if settings.DEBUG:
        return Finding("problem", _("Debugging shows the code to visitors"), _("Unset BOUCLE_DEBUG."))
    return Finding("ok", _("Debugging is off"))


def _diagnose_disk() -> Finding:
    free = shutil.disk_usage(settings.DATA).free
    if free < MIN_FREE_BYTES:
        return Finding(
            "problem", _("%(size)d MB are free") % {"size": free // 2**20}, _("Free up space on the BOUCLE_DATA disk.")
        )
    return Finding("ok", _("%(size)d GB are free") % {"size": free // 2**30})


def _diagnose_static_files() -> Finding:
    if not (Path(settings.STATIC_ROOT) / "staticfiles.json").exists():
        return Finding(
            "advice", _("Static files are not collected yet"), _("`boucle serve` does it, or: boucle collectstatic")
        )
    return Finding("ok", _("Static files are collected"))


def _diagnose_translations() -> Finding:
    sources = list((settings.ROOT / "boucle").rglob("locale/*/LC_MESSAGES/django.po"))
    missing = [source for source in sources if not source.with_suffix(".mo").exists()]
    if missing:
        return Finding(
            "problem", _("%(count)d translations are not compiled") % {"count": len(missing)}, _("Run: make install")
        )
    return Finding("ok", _("The translations are compiled"))


def _diagnose_data_folder() -> Finding:
    """Warn if the data folder is inside the installed package, where an update may delete it."""
    folder = {"folder": settings.DATA, "target": settings.SYSTEM_DATA_DIR}
    if settings.DATA.is_relative_to(settings.ROOT) and "site-packages" in settings.ROOT.parts:
        return Finding(
            "problem",
            _("The data are in %(folder)s, where an update may delete them") % folder,
            _("Stop the server, then move them: mv %(folder)s %(target)s") % folder,
        )
    return Finding("ok", _("The data are in %(folder)s") % folder)


def diagnose_proxy() -> Finding:
    """Check the proxy setting. The web server has no TLS, so an https origin implies that there is a proxy."""
    if settings.BOUCLE["BEHIND_PROXY"]:
        return Finding("ok", _("Visitors are told apart behind the proxy"))
    if settings.SECURE or guard_rules.has_undeclared_proxy():
        return Finding(
            "problem",
            _("All visitors share one rate limit: the site is behind an undeclared proxy"),
            _("Set BOUCLE_BEHIND_PROXY=1, then restart."),
        )
    return Finding("ok", _("Visitors connect without a proxy"))


def diagnose_secrets() -> Finding:
    stored = stored_settings.load()
    lost = [name for name in stored_settings.SECRETS if stored.get(name) == "" and not stored_settings.is_locked(name)]
    if lost:
        remedy = _("Put the former key back, or enter these again: %(names)s.") % {"names": ", ".join(lost)}
        return Finding("problem", _("Saved passwords cannot be read, because the secret key has changed"), remedy)
    return Finding("ok", _("Saved passwords can be read"))


def _diagnose_basemap() -> Finding:
    tile_config = get_tile_config()
    if settings.BOUCLE["MAP"] and not settings.BOUCLE["TILES_URL"]:
        return Finding(
            "problem",
            _("BOUCLE_MAP is “%(value)s”, which is not a known map") % {"value": settings.BOUCLE["MAP"]},
            _("Set BOUCLE_MAP to ign, osm, or a URL with {z}, {x} and {y}."),
        )
    if tile_config["tiles"]:
        return Finding("ok", _("Maps show streets"))
    return Finding(
        "advice",
        _("Maps show the borders of communes, without their streets"),
        _("Download the extract of your department (.osm.pbf) from openstreetmap.fr, then: boucle basemap load FILE"),
    )


def _diagnose_maintenance() -> Finding:
    if stored_settings.MAINTENANCE in stored_settings.load():
        return Finding("problem", _("Visitors get the maintenance page"), _("Run: boucle maintenance off"))
    return Finding("ok", _("The site is not under maintenance"))


def diagnose_territories() -> Finding:
    if not Territory.objects.open().exists():
        return Finding(
            "problem", _("No territory is open"), _("Run: boucle territories load, then boucle territories open CODE")
        )
    return Finding("ok", _("Open territories: %(count)d") % {"count": Territory.objects.open().count()})


def diagnose_addresses() -> Finding:
    """Check that open territories have the address database that geocoding needs."""
    lacking = [territory.name for territory in Territory.objects.open() if not geocoder.has_addresses(territory)]
    if not lacking:
        return Finding("ok", _("Entered addresses are geocoded"))
    return Finding(
        "advice",
        _("No addresses are loaded for: %(names)s. Addresses entered there are not geocoded")
        % {"names": ", ".join(lacking[:MAX_LISTED_NAMES]) + ("…" if lacking[MAX_LISTED_NAMES:] else "")},
        _(
            "Download the file of your department (adresse.data.gouv.fr) or region (opendata.bosa.be), "
            "then run: boucle addresses load FILE"
        ),
    )


def _diagnose_themes() -> Finding:
    if not Theme.objects.exists():
        return Finding("problem", _("There are no themes"), _("Run: boucle themes load"))
    return Finding("ok", _("%(count)d themes") % {"count": Theme.objects.count()})


def _diagnose_coordinators() -> Finding:
    if not Scope.objects.filter(post=Post.COORDINATOR, user__is_active=True).exists():
        return Finding(
            "problem",
            _("No coordinator is appointed"),
            _("Run: boucle member EMAIL --territory CODE --post coordinator"),
        )
    return Finding("ok", _("A coordinator is appointed"))


def diagnose_time_zone() -> Finding:
    """Name the site's time zone, and warn of open territories whose clocks differ in either half of the year."""
    instants = [clock.now() + timedelta(days=days) for days in (0, 91, 182, 273)]

    def list_offsets(zone: str) -> list[timedelta | None]:
        return [instant.astimezone(ZoneInfo(zone)).utcoffset() for instant in instants]

    own = settings.TIME_ZONE
    others = [zone for zone in time_zones.list_open_time_zones() if list_offsets(zone) != list_offsets(own)]
    if not others:
        return Finding("ok", _("Time zone: %(zone)s") % {"zone": own})
    return Finding(
        "advice",
        _("All times are shown and entered in the zone %(zone)s, even for territories in: %(others)s")
        % {"zone": own, "others": ", ".join(others)},
        _("Run one site per time zone, or choose this site’s zone with BOUCLE_TIME_ZONE."),
    )


def diagnose_worker() -> Finding:
    if not health.is_worker_alive():
        return Finding("problem", _("No worker is running"), _("Run: boucle serve, or boucle work"))
    if outages.is_queue_stalled():
        return Finding("problem", _("The sending queue is stalled"), _("Read the worker's log, then restart the site."))
    return Finding("ok", _("A worker is running"))


def diagnose_clock() -> Finding:
    trusted = health.find_clock_jump()
    if trusted is None:
        return Finding("ok", _("The clock is running normally"))
    params = {
        "before": formatting.format_numeric_datetime(trusted),
        "now": formatting.format_numeric_datetime(clock.now()),
    }
    return Finding(
        "problem",
        _("The date jumped from %(before)s to %(now)s: scheduled archiving and deletion are paused") % params,
        _("Correct the clock. If it is right, because nothing was running in between, run: boucle clock --right"),
    )


def _diagnose_outbox() -> Finding:
    stuck = Delivery.objects.filter(attempts__gte=5).count()
    if stuck:
        return Finding("problem", _("%(count)d jobs keep failing") % {"count": stuck}, _("Read the worker's log."))
    return Finding("ok", _("%(count)d jobs are waiting") % {"count": Delivery.objects.count()})


def diagnose_server_errors() -> Finding:
    recent_failures = list_recent_failures()
    if recent_failures:
        what = _("Pages with errors this week: %(places)s") % {"places": "; ".join(recent_failures)}
        return Finding("advice", what, _("Send this line to the Boucle maintainers."))
    return Finding("ok", _("No page errors this week"))


def diagnose_mail() -> Finding:
    """Probe the mail server in a thread, so that the page that calls this never waits beyond the timeout."""
    if not mail_server.is_used():
        return Finding("ok", _("Emails stay on this machine"))
    findings: list[Finding] = []
    language = get_language_code()

    def probe() -> None:
        with use_language(language):
            findings.append(_probe_mail_server())

    thread = Thread(target=probe, daemon=True)
    thread.start()
    thread.join(MAIL_TIMEOUT_SECONDS)
    where = {"where": f"{settings.SMTP_HOST}:{settings.SMTP_PORT}"}
    silent = _("The mail server %(where)s is not responding") % where
    return findings[0] if findings else Finding("problem", silent, _("Set BOUCLE_SMTP_HOST and BOUCLE_SMTP_PORT."))


def _probe_mail_server() -> Finding:
    try:
        with mail_server.smtp_session(timeout=MAIL_TIMEOUT_SECONDS) as server:
            mail_server.check_sender(server)
    except mail_server.MailServerError as error:
        return Finding("problem", error.what, error.remedy)
    return Finding("ok", _("The mail server is responding"))


def diagnose_email_queue() -> Finding:
    found = messages_queries.count_failures_by_type()
    for error_type, remedy in EMAIL_REMEDIES.items():
        if error_type in found:
            count, error = found[error_type]
            level = "advice" if error_type == ErrorType.MAILBOX else "problem"
            what = {"count": count, "why": ErrorType(error_type).label, "error": error}
            message = ngettext(
                "%(count)d email was not sent: %(why)s (%(error)s)",
                "%(count)d emails were not sent: %(why)s (%(error)s)",
                count,
            )
            return Finding(level, message % what, str(remedy))
    return Finding("ok", _("All emails are being sent"))


def diagnose_sms() -> Finding:
    if not queries.has_gateway():
        return Finding("ok", _("No SMS gateway is configured, so no SMS is sent"))
    remedy = _("Check the gateway and the BOUCLE_SMS settings, then run: boucle sms --test NUMBER")
    try:
        backends.get_backend()
    except GatewayError as error:
        return Finding("problem", _("SMS are not being sent: %(reason)s.") % {"reason": error}, remedy)
    if blocking := queries.get_blocking_error():
        return Finding("problem", _("SMS are not being sent: %(reason)s.") % {"reason": blocking.label}, remedy)
    return Finding("ok", _("The SMS gateway has reported no error"))


def list_recent_failures() -> list[str]:
    failures = Failure.objects.filter(day__gt=clock.today() - RECENT_PERIOD)[:MAX_LISTED]
    return [
        f"{failure.day} {failure.route}: {failure.error} at {failure.place} (× {failure.count})" for failure in failures
    ]
