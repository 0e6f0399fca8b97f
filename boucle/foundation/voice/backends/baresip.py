"""Start baresip, and talk to it through its control port (module `ctrl_tcp`: JSON in netstrings)."""

import re
import shutil
import socket
import subprocess
import time
from pathlib import Path
from typing import Any

import orjson

LOOPBACK = "127.0.0.1"  # the control port has no password
START_SECONDS = ANSWER_SECONDS = 5.0
MAX_CALLS = 200
MODULES = {"module": "g711 aufile", "module_app": "account menu debug_cmd ctrl_tcp"}
# The shell ends baresip once its own input closes, and so even if the worker is killed.
TETHER = '"$@" </dev/null & read _; kill $!'


class Baresip:
    """Every method raises OSError once the program has stopped."""

    def __init__(self, folder: Path, account: str, address: str) -> None:
        """`address` is the local one from which the trunk is reached."""
        program = shutil.which("baresip")
        if program is None:
            raise FileNotFoundError("baresip")
        self.folder = folder
        self.address = address
        self.modules = Path(program).resolve().parents[1] / "lib" / "baresip" / "modules"
        self.port = _find_free_port()
        self.events: list[dict[str, Any]] = []
        self.unread = b""
        (folder / "accounts").write_text(f"{account}\n", encoding="utf-8")
        self._write_config(folder / "none.wav")
        self.process = subprocess.Popen(  # the arguments are ours
            ["/bin/sh", "-c", TETHER, "sh", program, "-f", str(folder)],
            stdin=subprocess.PIPE,
            stdout=subprocess.DEVNULL,  # it would log phone numbers
            stderr=subprocess.DEVNULL,
        )
        self.control = self._connect()

    def dial(self, uri: str, audio: Path) -> bool:
        """A call keeps the file that was configured when it started, which lets each say its own text."""
        self._write_config(audio)
        return self.run("conf_reload") and self.run("dial", uri)

    def hang_up(self, uri: str) -> None:
        """Find the call by its line, since baresip tells its id only once the other side answers."""
        listed = self._ask("listcalls", "").get("data", "")
        line = re.search(rf"\[line (\d+)\].* {re.escape(uri)}$", listed, re.MULTILINE)
        if line and self.run("line", line[1]):
            self.run("hangup")

    def run(self, command: str, parameters: str = "") -> bool:
        return bool(self._ask(command, parameters).get("ok"))

    def _ask(self, command: str, parameters: str) -> dict[str, Any]:
        request = orjson.dumps({"command": command, "params": parameters})
        self.control.settimeout(ANSWER_SECONDS)
        self.control.sendall(b"%d:%s," % (len(request), request))
        while not (answers := self._receive()):
            pass
        return answers[0]

    def read_events(self) -> list[dict[str, Any]]:
        self.control.setblocking(False)
        try:
            while True:
                self._receive()
        except BlockingIOError:
            events, self.events = self.events, []
        return events

    def stop(self) -> None:
        assert self.process.stdin is not None
        self.process.stdin.close()
        self.process.wait()

    def close(self) -> None:
        self.control.close()
        self.stop()

    def _receive(self) -> list[dict[str, Any]]:
        """Read once. Keep the events, and return the answers to commands."""
        if not (received := self.control.recv(65536)):
            raise ConnectionResetError
        self.unread += received
        answers: list[dict[str, Any]] = []
        while (message := self._cut_message()) is not None:
            (self.events if message.get("event") else answers).append(message)
        return answers

    def _cut_message(self) -> dict[str, Any] | None:
        length, colon, rest = self.unread.partition(b":")
        if not colon or len(rest) <= int(length):
            return None
        self.unread = rest[int(length) + 1 :]
        return dict(orjson.loads(rest[: int(length)].decode(errors="replace")))

    def _connect(self) -> socket.socket:
        deadline = time.monotonic() + START_SECONDS
        while time.monotonic() < deadline:
            try:
                return socket.create_connection((LOOPBACK, self.port), ANSWER_SECONDS)
            except OSError:
                time.sleep(0.05)
        self.stop()
        raise TimeoutError("baresip")

    def _write_config(self, audio: Path) -> None:
        lines = [
            f"module_path {self.modules}",
            f"sip_listen {self.address}:0",
            f"net_interface {self.address}",
            f"ctrl_tcp_listen {LOOPBACK}:{self.port}",
            f"call_max_calls {MAX_CALLS}",
            "call_hold_other_calls no",
            f"audio_source aufile,{audio}",
            *(f"{kind} {name}.so" for kind, names in MODULES.items() for name in names.split()),
        ]
        (self.folder / "config").write_text("\n".join(lines) + "\n", encoding="utf-8")


def _find_free_port() -> int:
    with socket.socket() as probe:
        probe.bind((LOOPBACK, 0))
        return int(probe.getsockname()[1])
