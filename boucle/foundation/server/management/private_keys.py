"""The option `--key` of `boucle backup` and `boucle restore`."""

import getpass
import sys
from argparse import ArgumentParser
from pathlib import Path

from django.core.management.base import CommandError
from django.utils.translation import gettext as _

from boucle.foundation.server.backups import age

MAX_BYTES = 1 << 20


def add_option(parser: ArgumentParser) -> None:
    parser.add_argument("--key", metavar="FILE", help="holds the private key; - for standard input. Default: ask")


def load(option: str | None, backup: Path) -> list[str]:
    if not backup.exists() or not age.is_encrypted(backup):
        return []
    if option is None and not sys.stdin.isatty():
        return []
    keys = age.parse_private_keys(_read(str(option or "-")))
    if not keys:
        raise CommandError(_("No private key was found. It starts with AGE-SECRET-KEY-1."))
    return keys


def _read(name: str) -> bytes:
    if age.PRIVATE_KEY.search(name.upper()):  # the error for a missing file would print it
        raise CommandError(_("--key takes a file. To paste the key, leave that option out."))
    if name != "-":
        with Path(name).open("rb") as file:
            return file.read(MAX_BYTES)
    if not sys.stdin.isatty():
        return sys.stdin.buffer.read(MAX_BYTES)
    try:
        return getpass.getpass(_("Paste the private key (it stays hidden):") + " ").encode(errors="replace")
    except EOFError:
        return b""
