"""The Kannel backend against real Kannel and its fake SMSC, over HTTP in both directions."""

import os
import platform
import socket
import subprocess
import sys
import time
from contextlib import ExitStack
from pathlib import Path
from urllib.parse import unquote_to_bytes

import pytest

from boucle.foundation.sms import backends, queries
from boucle.foundation.sms.models import IncomingSms, OutgoingSms
from tests.foundation.sms.helpers import NUMBER, send

ROOT = Path(sys.prefix) / "kannel" / "root"  # unpacked by tests/run.sh
pytestmark = [
    pytest.mark.slow,
    pytest.mark.skipif(not ROOT.exists() and not os.environ.get("CI"), reason="run make test-slow first"),
]
# The fake SMSC's port cannot be bound to an interface, so it only accepts loopback clients.
CONFIG = """
group = core
admin-port = {admin}
admin-interface = 127.0.0.1
admin-password = test
smsbox-port = {box}
smsbox-interface = 127.0.0.1

group = smsc
smsc = fake
smsc-id = fake
port = {smsc}
connect-allow-ip = 127.0.0.1

group = smsbox
bearerbox-host = 127.0.0.1
sendsms-port = {sendsms}
sendsms-interface = 127.0.0.1
global-sender = 36000

group = sendsms-user
username = boucle
password = secret
concatenation = true
max-messages = 10

group = sms-service
keyword = default
catch-all = true
max-messages = 0
send-sender = true
post-url = "{webhook}?id=%I"
"""


def wait_for(condition):
    deadline = time.monotonic() + 20
    while not (found := condition()):
        assert time.monotonic() < deadline
        time.sleep(0.1)
    return found


def pick_ports(*names):
    with ExitStack() as stack:
        return {name: stack.enter_context(socket.create_server(("127.0.0.1", 0))).getsockname()[1] for name in names}


class Kannel:
    def __init__(self, stack, folder):
        self.stack, self.folder = stack, folder

    def start(self, program, *arguments, until):
        libraries = f"{ROOT}/usr/lib/{platform.machine()}-linux-gnu:{ROOT}/lib/{platform.machine()}-linux-gnu"
        name = Path(program).name
        log = self.stack.enter_context((self.folder / name).open("wb"))
        options = {"stdin": subprocess.PIPE, "stdout": log, "stderr": log, "env": {"LD_LIBRARY_PATH": libraries}}
        process = self.stack.enter_context(subprocess.Popen([ROOT / program, *arguments], **options))
        self.stack.callback(process.kill)
        wait_for(lambda: until in self.read_log(name) or process.poll())
        assert process.poll() is None, self.read_log(name)
        return process

    def read_log(self, name):
        return (self.folder / name).read_text(errors="replace")

    def type_on_phone(self, line):
        self.phone.stdin.write(f"{line}\n".encode())
        self.phone.stdin.flush()


@pytest.fixture
def kannel(tmp_path, live_server, settings, monkeypatch):
    settings.ORIGIN = live_server.url.replace("localhost", "127.0.0.1")
    ports, config = pick_ports("admin", "box", "smsc", "sendsms"), tmp_path / "kannel.conf"
    config.write_text(CONFIG.format(**ports, webhook=backends.build_webhook_url()))
    url = f"http://127.0.0.1:{ports['sendsms']}/cgi-bin/sendsms"
    for name, value in {
        "SMS_BACKEND": "kannel",
        "SMS": url,
        "SMS_USER": "boucle",
        "SMS_KEY": "secret",
        "SMS_RATE": 6000,
    }.items():
        monkeypatch.setitem(settings.BOUCLE, name, value)
    with ExitStack() as stack:
        running = Kannel(stack, tmp_path)
        running.start("usr/sbin/bearerbox", config, until="Start-up done")
        running.start("usr/sbin/smsbox", config, until="Connected to bearerbox")
        arguments = ("-H", "127.0.0.1", "-r", str(ports["smsc"]))
        running.phone = running.start("usr/lib/kannel/test/fakesmsc", *arguments, until="fakesmsc starting")
        yield running


def test_messages_receipts_and_replies_pass_through_kannel(kannel, settings, monkeypatch):
    send("Évacuez la forêt & l’école")
    wait_for(lambda: f"{NUMBER} text Évacuez la foret & l'école" in kannel.read_log("fakesmsc"))
    wait_for(OutgoingSms.objects.filter(status="delivered").exists)

    send("Увага", batch="alert:2")
    wait_for(lambda: "ucs-2" in kannel.read_log("fakesmsc"))
    encoded = kannel.read_log("fakesmsc").partition("ucs-2 ")[2].partition(">")[0]
    assert unquote_to_bytes(encoded).decode("utf-16-be") == "Увага"

    kannel.type_on_phone(f"{NUMBER} 36000 text Mon père est bloqué")
    message = wait_for(IncomingSms.objects.first)
    assert (message.number, message.text) == (NUMBER, "Mon père est bloqué")

    kannel.type_on_phone(f"{NUMBER} 36000 ucs2 {encoded}")
    wait_for(IncomingSms.objects.filter(text="Увага").exists)

    monkeypatch.setitem(settings.BOUCLE, "SMS_KEY", "wrong")
    assert (send(batch="alert:3").status, queries.get_blocking_error()) == ("queued", "config")
