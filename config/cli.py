"""The `boucle` command: a wrapper around Django's management commands."""

import errno
import gc
import os
import signal
import sys
from difflib import get_close_matches
from importlib import metadata
from io import TextIOWrapper
from tempfile import TemporaryDirectory
from typing import Any

import django
from django.conf import settings
from django.core import checks
from django.core.management import (
    BaseCommand,
    CommandError,
    ManagementUtility,
    get_commands,
)
from django.db import DatabaseError, connection
from django.utils.translation import gettext as _

from config import command_list
from config.environment import ROOT, InvalidNumberError, get_language

GC_THRESHOLD = 20_000  # allocations between collections; migrations and imports create many short-lived objects
TRACEBACK_FLAG = "--traceback"  # makes Django re-raise CommandError instead of printing it with its class name
HELP_FLAGS = frozenset({"--help", "-h"})


class BoucleUtility(ManagementUtility):
    def fetch_command(self, subcommand: str) -> Any:
        # Django has finished loading, so garbage collection can resume. It skips the modules, and runs less often.
        gc.freeze()
        gc.set_threshold(GC_THRESHOLD)
        gc.enable()
        if subcommand in get_commands():
            if str(get_commands()[subcommand]).startswith("boucle."):
                _apply_stored_settings()
            return super().fetch_command(subcommand)
        close = get_close_matches(subcommand, get_commands(), n=1)
        name = {"name": subcommand, "close": close[0] if close else ""}
        if close:
            raise CommandError(_("There is no command “%(name)s”. Did you mean: boucle %(close)s") % name)
        raise CommandError(_("There is no command “%(name)s”. This lists them all: boucle help") % name)


def _apply_stored_settings() -> None:
    from boucle.foundation.server.queries import stored_settings  # imports models, so Django must be loaded

    stored_settings.refresh()
    connection.close()  # some commands fork, or replace the database file


def main() -> None:
    """Run a command. An expected error is printed as one line on stderr, with a non-zero exit code."""
    gc.disable()  # Speed up start-up by a fifth: the collector would only scan modules that are never freed.
    os.environ.setdefault("DJANGO_SETTINGS_MODULE", "config.settings")
    for stream in (sys.stdout, sys.stderr):
        if isinstance(stream, TextIOWrapper):
            stream.reconfigure(errors="replace")  # old terminals lack some characters
    # Exit through Python on a stop signal, so that these commands delete their temporary folder, which holds secrets.
    if sys.argv[1:2] in (["backup"], ["restore"], ["upgrade"]):
        for stop in (signal.SIGTERM, signal.SIGHUP):
            if signal.getsignal(stop) == signal.SIG_DFL:  # nohup ignores SIGHUP
                signal.signal(stop, lambda number, frame: sys.exit(128 + number))
    try:
        run_command(sys.argv[1:])
    except KeyboardInterrupt:
        sys.exit(130)  # 128 + SIGINT
    except BrokenPipeError:  # the reader closed the pipe, as `head` does
        os.dup2(os.open(os.devnull, os.O_WRONLY), sys.stdout.fileno())
        sys.exit(141)  # 128 + SIGPIPE
    except CommandError as command_error:
        if TRACEBACK_FLAG in sys.argv:
            raise
        sys.stderr.write(f"{command_error}\n")
        sys.exit(command_error.returncode)
    except (DatabaseError, OSError, InvalidNumberError) as error:
        if os.environ.get("BOUCLE_DEBUG") or TRACEBACK_FLAG in sys.argv or _is_unexpected(error):
            raise
        sys.exit(_format_error(error))


def run_command(arguments: list[str]) -> None:
    # Skip the system checks, which import every view and take half of the run time. `make check` runs them. Keep one
    # fast group, because Django offers --skip-checks only if a command has checks.
    BaseCommand.requires_system_checks = [checks.Tags.files]
    if arguments in ([], ["help"], ["--help"], ["-h"]):
        sys.stdout.write("\n".join(command_list.iter_lines()) + "\n")
        return
    if arguments in (["version"], ["--version"]):
        sys.stdout.write(f"{metadata.version('boucle')}\n")
        return
    name, *rest = arguments
    is_command = not name.startswith("-") and name != "help"
    utility = BoucleUtility(["boucle", name, *([TRACEBACK_FLAG] if is_command else []), *rest])
    if settings.configured or (name != "help" and HELP_FLAGS.isdisjoint(rest)):
        utility.execute()
        return
    # Loading the settings creates the data folder and its key. Reading a command's help must leave nothing behind.
    with TemporaryDirectory() as folder:
        os.environ["BOUCLE_DATA"] = folder
        os.environ.pop("DATABASE_URL", None)
        utility.execute()


def _is_unexpected(error: Exception) -> bool:
    """Return whether an OSError is a bug. Permission, disk space and settings errors are not."""
    is_expected = isinstance(error, PermissionError) or getattr(error, "errno", None) in (errno.ENOSPC, errno.EDQUOT)
    return isinstance(error, OSError) and settings.configured and not is_expected


def _format_error(error: Exception) -> str:
    if not settings.configured:  # the settings themselves failed to load
        settings.configure(LANGUAGE_CODE=get_language(), LOCALE_PATHS=[ROOT / "boucle/foundation/server/locale"])
        django.setup()
    if isinstance(error, InvalidNumberError):
        return _("%(name)s must be a number, and is “%(value)s”.") % {"name": error.name, "value": error.value}
    if isinstance(error, OSError):
        from boucle.foundation.server.backups.archive import format_filesystem_error

        return format_filesystem_error(error)
    first_line = str(error).splitlines()[0] if str(error) else type(error).__name__
    return _("Database error: %(error)s. To find out what to do: boucle doctor") % {"error": first_line}


if __name__ == "__main__":
    main()
