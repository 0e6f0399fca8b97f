"""`boucle backup FILE`: create and verify a consistent backup while the server runs."""

from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.core.management.base import BaseCommand, CommandError
from django.utils.translation import gettext as _

from boucle.foundation.server.backups import age, dump, retention
from boucle.foundation.server.backups.archive import BackupError, format_file_size, format_filesystem_error
from boucle.foundation.server.management import private_keys


class Command(BaseCommand):
    help = "Write a consistent backup to one file, verify it, and encrypt it if the site has a public key."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("file", type=Path, nargs="?", help="default: the directory of nightly backups")
        parser.add_argument("--prove", action="store_true", help="only verify an existing backup")
        private_keys.add_option(parser)
        parser.add_argument("--scratch", metavar="DIR", type=Path, help="holds an encrypted backup's temporary files")

    def handle(self, *args: Any, **options: Any) -> None:
        path: Path = options["file"] or retention.build_backup_path(retention.NIGHTLY)
        if path.is_dir():
            path = path / retention.build_backup_path(retention.NIGHTLY).name
        try:
            if options["prove"]:
                keys = private_keys.load(options["key"], path)
                manifest = dump.verify_backup(source=path, scratch=options["scratch"], keys=keys)
            else:
                manifest = dump.create_backup(target=path.resolve(), scratch=options["scratch"])
        except BackupError as error:
            raise CommandError(str(error)) from error
        except OSError as error:
            raise CommandError(format_filesystem_error(error)) from error
        params = {"path": path, "rows": sum(manifest["rows"].values()), "size": format_file_size(path)}
        self.stdout.write(_("Backup verified and complete: %(path)s (%(size)s, %(rows)d rows)") % params)
        if age.is_encrypted(path):
            self.stdout.write(_("It is encrypted: restoring it needs the private key."))
        elif not options["prove"]:
            self.stdout.write(
                _("It contains personal data and the key for emailed links: store it where nobody else can read it.")
            )
