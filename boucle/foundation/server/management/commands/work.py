"""`boucle work`: run a standalone worker."""

import os
import signal
import sys
from argparse import ArgumentParser
from contextlib import suppress
from types import FrameType
from typing import Any

from django.core.management.base import BaseCommand
from django.db import DatabaseError

from boucle.foundation.core import background, write_lock
from boucle.foundation.server import preload, worker
from boucle.foundation.server.actions import scheduler, servers


class Command(BaseCommand):
    help = "Run a worker for jobs, emails and periodic tasks. Several can run on PostgreSQL."

    def add_arguments(self, parser: ArgumentParser) -> None:
        parser.add_argument("--once", action="store_true", help="process what is due, then exit")
        parser.add_argument("--parent", type=int, help="exit when the process with this id ends")

    def handle(self, *args: Any, **options: Any) -> None:
        write_lock.enable_write_pauses()
        preload.load_urlconf()
        if options["once"]:
            while scheduler.run_cycle() or background.join_all():
                pass
            return
        if options["parent"] is None:  # if there is a parent, `boucle serve` has already registered this server
            with suppress(DatabaseError):  # the worker waits for the database
                servers.register_server()
        running = worker.Worker(parent=options["parent"])

        def stop(number: int, frame: FrameType | None) -> None:
            running.is_stopping.set()

        for signum in (signal.SIGTERM, signal.SIGINT):
            signal.signal(signum, stop)
        if not running.run():
            sys.stdout.flush()
            os._exit(0)  # a thread blocked on the network must not delay the exit
