"""`boucle serve`: run the web server and the worker, and serve static files."""

import os
import threading
from argparse import ArgumentParser
from pathlib import Path
from typing import Any

from django.conf import settings
from django.core.management.base import BaseCommand, CommandError

from boucle.foundation.server import preload, supervisor
from boucle.foundation.server.actions import servers, static_files
from boucle.foundation.server.actions.settings import encrypt_former_secrets, save_listen_origin, save_local_defaults
from boucle.foundation.server.backups import archive
from boucle.foundation.server.queries import diagnostics


class Command(BaseCommand):
    help = "Run the web server and a background worker."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--host", default="127.0.0.1")
        parser.add_argument("--port", type=int, default=8000)
        parser.add_argument("--workers", type=int, default=min(4, os.cpu_count() or 1), help="web processes")
        parser.add_argument("--threads", type=int, default=4, help="concurrent requests of each kind, per web process")
        parser.add_argument("--without-worker", action="store_true", help="`boucle work` runs elsewhere")

    def handle(self, *args: Any, **options: Any) -> None:
        finding = diagnostics.diagnose_migrations()
        if finding.level != "ok":
            raise CommandError(f"{finding.what}. {finding.remedy}")
        try:
            supervisor.wait_for_port(options["host"], options["port"])
        except supervisor.BindError as error:
            raise CommandError(str(error)) from error
        servers.register_server()
        save_listen_origin(host=options["host"], port=options["port"])
        save_local_defaults()
        encrypt_former_secrets()
        archive.delete_abandoned_folders(Path(settings.DATA))
        static_files.collect_if_changed()
        self.prepare_metrics()
        preload.warm_up()
        stop_event = threading.Event()
        worker = None if options["without_worker"] else supervisor.SupervisedWorker(stop_event)
        try:
            self.stdout.write(f"Boucle: http://{options['host']}:{options['port']}/")
            supervisor.serve(options["host"], options["port"], options["workers"], options["threads"], stop_event)
        finally:
            if worker is not None:
                worker.stop()

    def prepare_metrics(self) -> None:
        if settings.BOUCLE["METRICS"]:
            folder = Path(settings.DATA) / "metrics"
            folder.mkdir(exist_ok=True)
            for leftover in folder.glob("*.db"):
                leftover.unlink()
            os.environ["PROMETHEUS_MULTIPROC_DIR"] = str(folder)
