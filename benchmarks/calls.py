"""Measure the processor's share that twenty SIP calls at once take: the worker and baresip together.

python -m benchmarks.calls

It needs the programs that `make test-slow` unpacks, and starts itself again in a network namespace.
"""

import os
import sys
import tempfile
import time
from pathlib import Path

import psutil

from benchmarks import figures, ground, sms
from benchmarks.room import create_room
from tests import sip_phones

NUMBERS = [f"+334657102{each:02}" for each in range(20)]
MEASURED_SECONDS = 20
MAX_PERCENT = 10
INSIDE = "BOUCLE_BENCHMARK_NAMESPACE"


def main() -> None:
    if not os.environ.get(INSIDE):
        os.environ[INSIDE] = "1"
        result = sip_phones.run_in_namespace(sys.executable, "-m", "benchmarks.calls", *sys.argv[1:])
        sys.stdout.write(result.stdout + result.stderr)
        sys.exit(result.returncode)
    ground.setup_with_territories("calls")
    from boucle.foundation.voice.models import Call

    _give_order()
    provider = {"BACKEND": "sip", "SERVER": sip_phones.TRUNK, "NUMBER": "+33162000000"}
    os.environ.update({f"BOUCLE_VOICE_{name}": value for name, value in provider.items()})
    with (
        tempfile.TemporaryDirectory() as folder,
        sip_phones.run_phones(Path(folder), NUMBERS),
        sms.run_worker() as worker,
    ):
        speaking = Call.objects.filter(ended_at=None, news_at__isnull=False)
        sms.wait_for(lambda: speaking.count() == len(NUMBERS))
        before = _count_seconds(worker.pid)
        time.sleep(MEASURED_SECONDS)
        percent = 100 * (_count_seconds(worker.pid) - before) / MEASURED_SECONDS
        figures.report(f"{speaking.count()} calls at once, share of a core", percent, "%", at_most=MAX_PERCENT)


def _give_order() -> None:
    from types import SimpleNamespace

    from boucle.during.crisis.enums import AlertChannel
    from tests.during.crisis.alerts.subscribers.helpers import subscribe
    from tests.factories import orders
    from tests.factories.lesson_pages import client_for

    room = create_room()
    crew = SimpleNamespace(room=room, mayor=room.situation.activated_by)
    for house, number in enumerate(NUMBERS, start=1):
        subscribe(crew, number, AlertChannel.CALL, address=f"{house} rue Basse")
    orders.give_order(client_for(crew.mayor), room, streets="rue Basse")


def _count_seconds(pid: int) -> float:
    worker = psutil.Process(pid)
    return sum(sum(each.cpu_times()[:2]) for each in (worker, *worker.children(recursive=True)))


if __name__ == "__main__":
    figures.run(main)
