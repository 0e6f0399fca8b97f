"""Benchmark the ten minutes after an alert, with the real server, worker and forms.

python -m benchmarks.after_alert [seconds] [forms a second] [--postgresql] [--no-scripts]

5,000 open connections read and check their address, 20 staff work, teams mark doors, a shelter checks people
in, and the alert is being sent.
Half the forms say "we are safe" or ask for transport, and the others are reports and requests for help.
A tenth of the town is evacuated, and the worker matches the forms with its list of people.
Browsers run JavaScript: staff pages poll and reload themselves, and forms come through the outbox, with a position.
"""

import argparse
import asyncio
import gc
import itertools
import json
import math
import os
import re
import resource
import time
import uuid
from contextlib import ExitStack
from pathlib import Path
from typing import Any

import urllib3
import uvloop

from benchmarks import evacuation, figures, ground, profiles, sms, zones
from benchmarks.cluster import list_descendants
from benchmarks.gateway import serve as serve_gateway
from benchmarks.night import CHECK_IN_SECONDS, PROFILED, TIMEOUT_SECONDS, Night

READERS = 5000
STAFF = 20
SUBSCRIBERS = 100_000
ADDRESSES, EVACUATED_SHARE, REGISTERED_SHARE = 10_000, 0.1, 0.05
MAX_P99_SECONDS = {"reader": 0.25, "staff": 1, "form": 2, "emergency": 2, "emergency on screen": 3}
VITAL = ("door", "team page", "check-in", "address check", "staff", "ticket", "poll", "emergency")
MAX_MEMORY_MIB = 1024


def measure_memory(pid: int) -> float:
    """Return the proportional set size of a process and its descendants, in MiB."""
    files = (Path(f"/proc/{each}/smaps_rollup") for each in (pid, *list_descendants(pid)))
    return sum(int(file.read_text().partition("Pss:")[2].split()[0]) for file in files) / 1024


def _measure_cpu(pid: int) -> dict[str, float]:
    """Return the CPU seconds used so far by each process. The server starts its worker first."""
    worker, *web = list_descendants(pid)
    groups = {f"web {number}": [each] for number, each in enumerate(web, 1)}
    groups |= {"worker": [worker], "generator and gateway": [os.getpid()]}
    if (file := Path(os.environ.get("DATABASE_URL", "").partition("?host=")[2], "data/postmaster.pid")).exists():
        postmaster = int(file.read_text().split()[0])
        groups["PostgreSQL"] = [postmaster, *list_descendants(postmaster)]
    stolen = int(Path("/proc/stat").read_text().split()[8]) / os.sysconf("SC_CLK_TCK")
    return {name: sum(map(_read_cpu_seconds, pids)) for name, pids in groups.items()} | {"taken by the host": stolen}


def _read_cpu_seconds(pid: int) -> float:
    try:
        ticks = Path(f"/proc/{pid}/stat").read_text().rpartition(")")[2].split()[11:15]  # with its ended children
    except OSError:
        return 0
    return sum(map(int, ticks)) / os.sysconf("SC_CLK_TCK")


def _count_backlog() -> dict[str, int]:
    from boucle.during.cases.models import Case
    from boucle.during.crisis.models import Signal
    from boucle.during.mutual_aid.models import Need
    from boucle.foundation.lifecycle.models import Delivery
    from boucle.foundation.messages.models import OutgoingEmail
    from boucle.foundation.sms import queries

    return {
        "jobs": Delivery.objects.count(),
        "ungrouped reports": Signal.objects.exclude(ungrouped_since=None).count(),
        "uncompared answers": Case.objects.filter(is_uncompared=True).count(),
        "unmatched requests": Need.objects.filter(case=None, is_compared=False, needs_review=False).count(),
        "emails": OutgoingEmail.objects.exclude(next_at=None).count(),
        "SMS": queries.select_queued().count(),
    }


async def _run(night: Night, readers: int, rate: int, pid: int) -> None:
    visitors = (*(night.read() for _ in range(readers)), *map(night.work, night.sessions))
    visitors += tuple(itertools.starmap(night.mark_door, enumerate(night.doors)))
    visitors += tuple(map(night.check_in, range(round(night.end - time.monotonic()) // CHECK_IN_SECONDS)))
    if night.runs_scripts:
        visitors += (*map(night.follow_alarms, night.sessions), *map(night.renew_ticket, night.sessions))
        visitors += tuple(night.poll() for _ in night.sessions)
        visitors += tuple(map(night.reload, night.sessions, itertools.cycle(["", "signals/"])))
    tasks, before, started = [asyncio.create_task(each) for each in visitors], _measure_cpu(pid), time.monotonic()
    for number in range(round(night.end - started) * rate):
        await asyncio.sleep(started + number / rate - time.monotonic())
        tasks.append(asyncio.create_task(night.send_form(number)))
        if number % (5 * rate) == 0:
            night.memory = max(night.memory, await asyncio.to_thread(measure_memory, pid))
    await asyncio.gather(*tasks)
    night.memory = max(night.memory, measure_memory(pid))
    night.cpu = {name: seconds - before.get(name, 0) for name, seconds in _measure_cpu(pid).items()}


def _open_session(user: Any) -> str:
    from django.test import Client

    client = Client()
    client.force_login(user)
    return str(client.session.session_key)


def _enter_room(url: str, sessions: list[str]) -> None:
    """Staff are in the room before they send the alert. No public page has been opened yet."""
    for session, page in zip(sessions, itertools.cycle(["", "signals/"])):
        urllib3.request("GET", url + page, headers={"Cookie": f"sessionid={session}", "Connection": "close"})


def _renew_keys(request: bytes) -> bytes:
    """Give a form new keys, or the server would answer it as a repeat."""
    return re.sub(
        rb"(?<=[&_\n])(key|uid)=[0-9a-f]{8}", lambda found: found[1] + b"=" + os.urandom(4).hex().encode(), request
    )


def _time_emergencies(night: Night) -> None:
    """Time each emergency until the last screen showed it, by a request's reference or a report's door."""
    from boucle.foundation.lifecycle.models import Contribution

    references = dict(Contribution.objects.values_list("contacts__phone", "reference"))
    for number, sent_at in night.emergencies.items():
        marks = (f"w{number}w", f"/{references.get(f'06120{number:05}')}/")
        shown_at = max(
            next((at for at, html in night.screens[session] if any(mark in html for mark in marks)), math.inf)
            for session in night.sessions
        )
        night.seconds["emergency on screen"].append(shown_at - sent_at)
        if shown_at == math.inf:
            night.errors["emergency never on screen"] += 1


def _count_results(night: Night) -> dict[str, Any]:
    from boucle.during.cases.models import Case
    from boucle.foundation.lifecycle.models import Contribution

    stored = set(Contribution.objects.values_list("contacts__phone", flat=True))  # each form has its own number
    stored.update(" ".join(Case.objects.values_list("phones", flat=True)).replace("+33", "0").split())
    return {
        "requests": {who: len(times) for who, times in night.seconds.items()},
        "errors": night.errors,
        "acknowledged": len(night.acknowledged),
        "lost": len(night.acknowledged - stored),
        "sms": night.sms_count,
        "backlog": night.backlog,
    }


def _report(night: Night, options: argparse.Namespace) -> None:
    p99 = {who: sorted(times)[int(len(times) * 0.99)] for who, times in night.seconds.items()}
    for who, limit in MAX_P99_SECONDS.items():
        figures.report(f"{who}, p99", p99.get(who, math.inf), "s", at_most=limit)
    figures.report("forms acknowledged", len(night.acknowledged))
    figures.report("acknowledged, then lost", _count_results(night)["lost"], at_most=0)
    figures.report("forms never accepted", night.abandoned, at_most=0)
    vital = sum(count for error, count in night.errors.items() if error.startswith(VITAL))
    figures.report("emergencies, field work, address checks and staff requests refused", vital, at_most=0)
    figures.report("requests refused or unanswered", night.errors.total(), at_most=0)
    share = night.sms_count / min(options.subscribers, options.seconds * sms.RATE)
    figures.report("SMS, of the gateway's rate", 100 * share, "%", at_least=100 * sms.MIN_RATE_SHARE)
    figures.report("memory", night.memory, "MiB", at_most=MAX_MEMORY_MIB)
    print("\nerrors:", dict(night.errors))
    for who, times in sorted(night.seconds.items()):
        print(f"{who}: {len(times)} requests, median {sorted(times)[len(times) // 2]:.2f} s, p99 {p99[who]:.2f} s")
    print("CPU:", ", ".join(f"{name} {seconds:.1f} s" for name, seconds in night.cpu.items()))
    print("worker's backlog:", ", ".join(f"{count} {name}" for name, count in night.backlog.items()))
    for label, requests in sorted(night.samples.items()):
        if figures.missed and len(requests) == PROFILED:
            profiles.profile_requests(label, map(_renew_keys, requests))


def _evacuate_district(crew: Any, count: int) -> list[str]:
    """Load the town's addresses and its register, evacuate its first streets, and return the addresses."""
    from boucle.during.crisis.enums import ZoneKind
    from boucle.during.crisis.maps import actions

    houses = zones.list_houses()[:count]
    town = crew.room.situation.territory
    zones.load_addresses(houses, town.code)
    zones.seed_people(houses, int(count * REGISTERED_SHARE), 0, town.code)
    streets = [house[1] for house in houses[: int(count * EVACUATED_SHARE) : zones.HOUSES]]
    draft = actions.ZoneDraft(uuid.uuid4(), ZoneKind.EVACUATED, "Bench", streets)
    actions.create_zone(room=crew.room, user=crew.mayor, draft=draft, is_public=False)
    return [f"{number} {street}" for number, street, _lat, _lon in houses]


def _open_shelter(crew: Any) -> str:
    """Return the link with which volunteers check people in."""
    from boucle.during.crisis.shelters.actions import opening

    draft = opening.ShelterDraft("Gymnase", "")
    shelter = opening.open_shelter(room=crew.room, user=crew.mayor, draft=draft, form_key=uuid.uuid4())[0]
    opening.set_check_in_link(shelter=shelter, user=crew.mayor, is_enabled=True)
    shelter.refresh_from_db()
    return f"/shelter/{shelter.pk}/{shelter.link_key}/"


def _simulate(options: argparse.Namespace) -> Night:
    resource.setrlimit(resource.RLIMIT_NOFILE, (resource.getrlimit(resource.RLIMIT_NOFILE)[1],) * 2)
    os.environ["BOUCLE_BEHIND_PROXY"] = "1"
    ground.setup_database("after_alert", fresh=True)
    from boucle.foundation.situations.actions import load_themes
    from tests.factories import rooms
    from tests.journeys import servers

    load_themes()
    crew = rooms.crew()
    addresses = _evacuate_district(crew, options.addresses)
    evacuated = addresses[: int(options.addresses * EVACUATED_SHARE)]
    doors = evacuation.form_teams(crew.room, crew.mayor)
    shelter = _open_shelter(crew)
    sms.seed_subscribers(crew, options.subscribers)
    sessions = [_open_session(crew.mayor) for _ in range(options.staff)]
    with serve_gateway() as gateway:
        settings = gateway.settings | {"SMS_RATE": sms.RATE * 60}
        settings |= {"MAIL_BACKEND": "django.core.mail.backends.dummy.EmailBackend"}
        environment = os.environ | {f"BOUCLE_{name}": str(value) for name, value in settings.items()}
        server = servers.start(environment, "--workers", "2")
        try:
            if not options.counts:
                _enter_room(f"{server.address}/room/{crew.room.pk}/", sessions)
                sms.wait_until_idle(list_descendants(server.process.pid)[0])  # a new site first makes a backup
            sms.publish_alert(crew)
            port, town = int(server.address.rpartition(":")[2]), crew.room.situation.territory
            end = time.monotonic() + options.seconds
            centre = (town.lat, town.lon)
            places = (addresses, evacuated, doors, shelter)
            night = Night(port, town.slug, crew.room.pk, end, sessions, centre, options.scripts, *places)
            gc.freeze()  # or collecting Django's objects would pause the generator, and count as the site's delay
            uvloop.run(_run(night, options.readers, options.rate, server.process.pid))
            if options.scripts:
                _time_emergencies(night)
            if options.counts:
                sms.wait_for(lambda: not any(_count_backlog().values()), TIMEOUT_SECONDS)
                night.end = time.monotonic()
            night.sms_count, night.backlog = sum(at <= night.end for at in gateway.times), _count_backlog()
        finally:
            server.stop()
    return night


def main() -> None:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("seconds", type=int, nargs="?", default=600)
    parser.add_argument("rate", type=int, nargs="?", default=30, help="forms a second")
    sizes = {"readers": READERS, "staff": STAFF, "subscribers": SUBSCRIBERS, "addresses": ADDRESSES}
    for name, default in sizes.items():
        parser.add_argument(f"--{name}", type=int, default=default)
    parser.add_argument("--postgresql", action="store_true", help="use a temporary server, with durable commits")
    parser.add_argument("--scripts", action=argparse.BooleanOptionalAction, default=True, help="run JavaScript")
    parser.add_argument("--counts", action="store_true", help="let the worker finish, and print only counts, as JSON")
    options = parser.parse_args()
    with ExitStack() as stack:
        if options.postgresql:
            from tests import postgresql

            os.environ["DATABASE_URL"] = stack.enter_context(postgresql.server(data_from=postgresql.migrated_data()))
        night = _simulate(options)
        if options.counts:
            print(json.dumps(_count_results(night)))
        else:
            _report(night, options)


if __name__ == "__main__":
    figures.run(main)
