"""Calls to a real SIP phone. `test_sip.py` runs this in a network namespace: baresip listens on all interfaces."""

import os
import socket
import time

import numpy as np
import psutil
import pytest
from django.urls import reverse

from boucle.during.cases.models import Case
from boucle.during.crisis.enums import AlertChannel
from boucle.foundation.voice import queries, speech
from boucle.foundation.voice.actions.dialer import Dialer
from boucle.foundation.voice.models import Call
from tests.during.crisis.alerts.subscribers.helpers import subscribe, work
from tests.factories import orders, rooms
from tests.factories.lesson_pages import client_for
from tests.roles import read_main
from tests.sip_phones import TRUNK, run_phones, wait_for

FRENCH, GERMAN, UNKNOWN = "+33465710201", "+33465710202", "+33465710203"
LISTENED_SECONDS = 4


def read_samples(path):
    return np.frombuffer(path.read_bytes()[44:][: 2 * speech.RATE * LISTENED_SECONDS], dtype="<i2").astype(float)


def measure_likeness(heard, said):
    return (
        np.correlate(heard, said[speech.RATE : 2 * speech.RATE]).max()
        / (said[speech.RATE : 2 * speech.RATE] ** 2).sum()
    )


@pytest.fixture
def dialer(settings, tmp_path):
    assert [name for _index, name in socket.if_nameindex() if psutil.net_if_stats()[name].isup] == ["lo"]
    settings.DATA = tmp_path / "the data"
    settings.BOUCLE = settings.BOUCLE | {"VOICE_BACKEND": "sip", "VOICE_SERVER": TRUNK, "VOICE_NUMBER": "+33162000000"}
    running = Dialer()
    yield running
    running.close()


def give_order(languages):
    crew = rooms.crew()
    for number, language in languages.items():
        home = f"{int(number[-2:])} rue Basse"
        subscribe(crew, number, AlertChannel.CALL, name=f"Foyer {number}", address=home, language=language)
    mayor = client_for(crew.mayor)
    zone = orders.give_order(mayor, crew.room, streets="rue Basse")
    work()
    return mayor, zone


def test_a_phone_hears_its_order_and_presses_2_and_the_room_shows_the_emergency(db, dialer, tmp_path):
    mayor, zone = give_order({FRENCH: "fr", GERMAN: "de", UNKNOWN: "fr"})
    played = mayor.get(reverse("crisis:alert_audio", args=[zone.room_id, zone.room.alerts.get().pk]))
    assert b"".join(played.streaming_content).startswith(b"RIFF")
    with run_phones(tmp_path, [FRENCH, GERMAN]) as send:
        wait_for(lambda: Call.objects.exclude(news_at=None).count() == 3, dialer.run)
        time.sleep(LISTENED_SECONDS + 1)
        send("uafind", f"sip:{FRENCH}@127.0.0.1")
        send("sndcode", "2")
        wait_for(Case.objects.filter(phones=FRENCH, status="help").exists, dialer.run)
        assert f"Foyer {FRENCH}" in read_main(mayor.get(reverse("crisis:board", args=[zone.room_id]))).text
        assert Call.objects.get(number=UNKNOWN).outcome == "bad_number"
        said = [speech.render(each.text, each.language) for each in Call.objects.exclude(number=UNKNOWN)]
        [program] = psutil.Process(dialer.backend.phone.process.pid).children()
        assert {each.laddr.ip for each in program.net_connections("tcp")} == {"127.0.0.1"}

        orders.order_return(mayor, zone)
        wait_for(Call.objects.filter(number=GERMAN, outcome="cancelled").exists, dialer.run)
        wait_for(queries.select_ringing().filter(number=GERMAN).exclude(news_at=None).exists, dialer.run)
        os.kill(program.pid, 9)
        wait_for(lambda: queries.find_problem() == "program", dialer.run)
    recordings = [read_samples(each) for each in tmp_path.glob("dump-*-dec.wav")]
    heard = max(recordings, key=len)
    assert max(measure_likeness(heard, read_samples(each)) for each in said) > 0.9


def test_a_trunk_that_is_down_is_a_problem_within_a_minute(db, dialer):
    give_order({FRENCH: "fr"})
    wait_for(queries.find_problem, dialer.run)
    assert not queries.select_ringing().exists()
