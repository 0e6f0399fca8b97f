"""Keeps the web processes and the worker of one server alive, and lets none of them outlive it."""

import errno
import logging
import multiprocessing
import os
import resource
import signal
import socket
import threading
import time
from collections.abc import Callable
from contextlib import suppress
from multiprocessing.context import ForkProcess
from typing import Any

from django.core.management import call_command
from django.utils.module_loading import import_string
from django.utils.translation import gettext as _
from granian import Granian
from granian.constants import Interfaces

from boucle.foundation.running.queries import system_words

logger = logging.getLogger("boucle.serve")
PORT_WAIT = 5.0  # seconds: web processes whose server was killed end within two
MAX_CONNECTIONS = 10_000  # per process; granian's `backpressure` counts idle keep-alive connections too
RESERVED_FILES = 256  # for the database, the cache and static files
BACKLOG = 4096
HIGHEST_PORT = 65535
GRACE = 9.0  # seconds that a worker gets to end what it has in hand; it takes eight at most
LOOK_AT_PARENT = 1.0  # seconds
SAME_SIGNAL = 0.3  # seconds in which a signal to all processes reaches this one after those that it ended
LONGEST_PAUSE = 30.0  # seconds before what ends again and again is started again
MOST_FAILURES = 8  # in a row, over two minutes: it is no accident, and whoever started the server is told by its end
STEADY = 60.0  # seconds after which an end is no longer one of a row


class CannotListen(Exception):
    """The message says why, and what to do."""


def wait_for_port(host: str, port: int, seconds: float = PORT_WAIT) -> None:
    """Raises CannotListen when another program answers there. The web server itself would share the port with it, and
    half of the visitors would meet the other one."""
    end = time.monotonic() + seconds
    while not is_free(host, port):
        if time.monotonic() > end:
            raise CannotListen(
                _(
                    "Port %(port)d is taken, perhaps by an earlier server: end it first (`ss -ltnp` names it), or"
                    " choose another --port."
                )
                % {"port": port}
            )
        time.sleep(0.2)


def is_free(host: str, port: int) -> bool:
    """Raises CannotListen when it never will be."""
    if not 0 < port <= HIGHEST_PORT:  # the system would take the rest of a division, and so another port
        raise CannotListen(_("There is no port %(port)d: choose a --port up to 65535.") % {"port": port})
    try:
        found = socket.getaddrinfo(host, port, type=socket.SOCK_STREAM)[0]
        with socket.socket(*found[:2]) as probe:
            probe.setsockopt(socket.SOL_SOCKET, socket.SO_REUSEADDR, 1)  # what only lingers does not count
            probe.bind(found[4])
    except OSError as error:
        if error.errno == errno.EADDRINUSE:
            return False
        if isinstance(error, PermissionError):
            raise CannotListen(_("Ports below 1024 are the system's: choose another --port, such as 8000.")) from error
        facts = {"host": host, "port": port, "error": system_words.why(error)}
        raise CannotListen(
            _("Cannot listen on %(host)s, port %(port)d (%(error)s): choose another --host or --port.") % facts
        ) from error
    return True


class WebServer(Granian):  # type: ignore[misc, valid-type]  # granian chooses its server when it is loaded
    """Sets `told` at the signal to stop: what ends from there on is not started again."""

    def __init__(self, application: str, event: threading.Event, **options: Any) -> None:
        super().__init__(application, **options)
        self.told = event

    def signal_handler_interrupt(self, *args: Any, **options: Any) -> None:
        self.told.set()
        super().signal_handler_interrupt(*args, **options)


def serve(
    host: str,
    port: int,
    processes: int,
    threads: int,
    event: threading.Event,
    application: str = "config.wsgi:application",
) -> None:
    """Until it is told to stop. Granian starts a web process that ended again, but leaves when one ends twice in a few
    seconds: then all of them are started again, unless they never last."""
    failures, connections = 0, reserve_connections()
    while True:
        server = WebServer(
            application,
            event,
            address=host,
            port=port,
            interface=Interfaces.WSGI,
            workers=processes,
            blocking_threads=threads,
            backpressure=connections,
            backlog=BACKLOG,
            respawn_failed_workers=True,
            log_enabled=False,
        )
        began = time.monotonic()
        # It leaves with an error where a web process heard the signal to stop before the server did: systemd would take
        # an ordinary stop for a failure.
        with suppress(SystemExit):
            server.serve(target_loader=load_application)
        failures = 1 if time.monotonic() - began > STEADY else failures + 1
        if event.wait(SAME_SIGNAL) or failures > MOST_FAILURES:
            return
        logger.warning("web processes ended", extra={"failures": failures})
        again = time.monotonic() + pause(failures)
        while time.monotonic() < again and not server.interrupt_signal:
            time.sleep(0.1)
        if server.interrupt_signal:
            return


def reserve_connections() -> int:
    """Raise the open file limit, often 1,024, as far as needed and allowed. Return how many connections fit in it."""
    wanted = MAX_CONNECTIONS + RESERVED_FILES
    limits = resource.getrlimit(resource.RLIMIT_NOFILE)
    soft, hard = (wanted if limit == resource.RLIM_INFINITY else min(limit, wanted) for limit in limits)
    if soft < hard:
        with suppress(ValueError, OSError):  # some systems allow less than their hard limit
            resource.setrlimit(resource.RLIMIT_NOFILE, (hard, limits[1]))
            soft = hard
    connections = max(soft - RESERVED_FILES, soft // 2)
    if connections < MAX_CONNECTIONS:
        logger.warning("the open file limit (ulimit -Hn) allows only %d connections per process", connections)
    return connections


def pause(failures: int) -> float:
    """Seconds before what ended is started again: none at first."""
    return 0.0 if failures <= 1 else min(LONGEST_PAUSE, 2.0 ** (failures - 2))


def load_application(target: str) -> Any:
    """What each web process loads; it ends with its server, or it would go on holding the port with an old version.

    A terminal (Ctrl-C) and systemd tell every process to stop, then the server tells its own again: at a second signal
    Granian's web process waits for ever. A thread takes the signals and hands the first one on.
    """
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT, signal.SIGTERM})
    threading.Thread(target=end_once, name="end", daemon=True).start()
    threading.Thread(target=end_with, args=[os.getppid()], name="parent", daemon=True).start()
    return import_string(target.replace(":", "."))


def end_with(parent: int) -> None:
    while os.getppid() == parent:
        time.sleep(LOOK_AT_PARENT)
    os.kill(os.getpid(), signal.SIGTERM)


def end_once() -> None:
    """At SIGTERM, which the server sends; requests in hand get a few seconds."""
    signal.sigwait({signal.SIGTERM})
    stop = signal.getsignal(signal.SIGTERM)
    if callable(stop):
        stop(signal.SIGTERM, None)
    time.sleep(GRACE)
    os._exit(1)


def work() -> None:
    call_command("work", parent=os.getppid())


def run_apart(run: Callable[[], object]) -> None:
    """The first words of a copy of this process: what the server does at a signal is not its affair."""
    signal.signal(signal.SIGTERM, signal.SIG_DFL)
    signal.pthread_sigmask(signal.SIG_BLOCK, {signal.SIGINT})  # Ctrl-C is for the server, which then ends this one
    run()


class KeptWorker:
    """A worker in a process of its own, started again whenever it ends. It is a copy of this process, whose memory it
    shares: another program would take as much again."""

    def __init__(self, is_stopping: threading.Event, run: Callable[[], object] = work) -> None:
        self.run = run
        self.is_stopping = is_stopping
        self.process = self.start()
        self.thread = threading.Thread(target=self.watch, name="worker", daemon=True)
        self.thread.start()

    def start(self) -> ForkProcess:
        process = multiprocessing.get_context("fork").Process(target=run_apart, args=[self.run], name="worker")
        process.start()
        return process

    def watch(self) -> None:
        failures = 0
        while not self.is_stopping.is_set():
            began = time.monotonic()
            self.process.join()
            if self.is_stopping.wait(SAME_SIGNAL):
                return
            failures = 1 if time.monotonic() - began > STEADY else failures + 1
            logger.warning("worker ended", extra={"code": self.process.exitcode, "failures": failures})
            if not self.is_stopping.wait(pause(failures)):
                self.process = self.start()

    def stop(self) -> None:
        """What it has in hand is ended, or left as it was and taken up at the next start."""
        self.is_stopping.set()
        self.process.terminate()
        self.thread.join(timeout=GRACE)
        if self.thread.is_alive():
            self.process.kill()
            self.thread.join()
