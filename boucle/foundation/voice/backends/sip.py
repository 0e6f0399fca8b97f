"""Any operator's SIP trunk, through baresip. It needs no public address."""

import re
import socket
import tempfile
import time
from contextlib import suppress
from dataclasses import dataclass, field
from pathlib import Path
from uuid import UUID

from boucle.foundation.voice import speech
from boucle.foundation.voice.backends.baresip import Baresip
from boucle.foundation.voice.backends.base import RING_SECONDS, Backend, Config, Event, ProviderError
from boucle.foundation.voice.enums import Outcome, Problem
from boucle.foundation.voice.models import Call

SERVER = re.compile(r"(?P<host>[A-Za-z0-9.-]+)(?::(?P<port>\d{1,5}))?")
CREDENTIAL = re.compile(r'[^\s;<>"]*')  # baresip's file of accounts has no way to escape these
REGISTER_SECONDS = 600
OUTCOMES = {
    **dict.fromkeys((486, 600), Outcome.BUSY),
    **dict.fromkeys((408, 480, 487, 603), Outcome.NO_ANSWER),
    **dict.fromkeys((404, 410, 484, 604), Outcome.BAD_NUMBER),
}
PROBLEMS = {402: Problem.CREDIT, **dict.fromkeys((400, 401, 403, 407, 488), Problem.CONFIGURATION)}
SIGNS_OF_LIFE = ("CALL_RINGING", "CALL_PROGRESS", "CALL_ESTABLISHED")


@dataclass
class Line:
    uid: UUID
    audio: Path
    dialled_at: float = field(default_factory=time.monotonic)
    has_rung: bool = False
    is_answered: bool = False
    is_dropped: bool = False


class SipBackend(Backend):
    calls_a_second = 5

    def __init__(self, config: Config) -> None:
        super().__init__(config)
        self.phone: Baresip | None = None
        self.folder: tempfile.TemporaryDirectory[str] | None = None
        self.lines: dict[str, Line] = {}  # by the URI dialled
        self.events: list[Event] = []

    def place(self, call: Call) -> str:
        uri = self._build_uri(call)
        try:
            phone = self.phone or self._start()
            audio = self._link(speech.render(call.text, call.language), call)
            is_dialled = phone.dial(uri, audio)
        except speech.SpeechError as error:
            raise ProviderError(Problem.PROGRAM, str(error)) from error
        except OSError as error:
            self._lose_lines()
            raise ProviderError(Problem.PROGRAM, "baresip") from error
        if not is_dialled:
            raise ProviderError(Problem.UNAVAILABLE, "dial")
        self.lines[uri] = Line(call.uid, audio)
        return ""

    def hang_up(self, call: Call) -> None:
        uri = self._build_uri(call)
        if uri in self.lines and self.lines[uri].uid == call.uid:
            with suppress(OSError):  # `read_events` finds that baresip has stopped
                self._drop(uri)

    def read_events(self) -> list[Event]:
        try:
            self._collect_events()
            self._give_up_ringing()
        except OSError:
            self._lose_lines()
        events, self.events = self.events, []
        return events

    def close(self) -> None:
        if self.phone:
            self.phone.close()
        if self.folder:
            self.folder.cleanup()
        self.phone = self.folder = None

    def _start(self) -> Baresip:
        config = self.config
        server = SERVER.fullmatch(config.server)
        if not (server and config.number and CREDENTIAL.fullmatch(config.user + config.key)):
            raise ProviderError(Problem.CONFIGURATION, "BOUCLE_VOICE_SERVER")
        account = f"<sip:{config.number}@{config.server}>;regint=0"
        if config.user:
            identity = f"<sip:{config.user}@{config.server}>;regint={REGISTER_SECONDS}"
            account = f"{identity};auth_user={config.user};auth_pass={config.key}"
        address = _find_local_address(server["host"])
        self.folder = tempfile.TemporaryDirectory(prefix="boucle-sip-")  # only its owner reads the password
        self.phone = Baresip(Path(self.folder.name), account, address)
        return self.phone

    def _link(self, audio: Path, call: Call) -> Path:
        """The path of the data folder may hold a space, at which baresip's configuration would cut it."""
        assert self.folder is not None
        link = Path(self.folder.name, f"{call.uid}.wav")
        link.symlink_to(audio.resolve())
        return link

    def _build_uri(self, call: Call) -> str:
        return f"sip:{call.number}@{self.config.server}"

    def _collect_events(self) -> None:
        for event in self.phone.read_events() if self.phone else ():
            uri = event.get("peeruri", "")
            if self.phone and event["type"] == "CALL_INCOMING":
                self.phone.hang_up(uri)
            elif uri in self.lines and event.get("direction") == "outgoing":
                self._follow(uri, event["type"], event.get("param", ""))

    def _follow(self, uri: str, kind: str, parameter: str) -> None:
        line = self.lines[uri]
        line.is_answered |= kind == "CALL_ESTABLISHED"
        line.has_rung |= kind in SIGNS_OF_LIFE
        if kind == "CALL_DTMF_START":
            self.events.append(Event(line.uid, key=parameter))
        elif kind in SIGNS_OF_LIFE:
            self.events.append(Event(line.uid))
        elif kind == "CALL_CLOSED" and not line.is_dropped:
            self.events.append(_read_end(line, parameter))
            self._free(uri)

    def _give_up_ringing(self) -> None:
        since = time.monotonic() - RING_SECONDS
        for uri, line in list(self.lines.items()):
            if uri in self.lines and line.has_rung and not line.is_answered and line.dialled_at < since:
                self._drop(uri)
                self.events.append(Event(line.uid, outcome=Outcome.NO_ANSWER))

    def _drop(self, uri: str) -> None:
        """Read the call's last events at once, or they would be taken for those of the next call to its number."""
        assert self.phone is not None
        self.lines[uri].is_dropped = True
        self.phone.hang_up(uri)
        self._collect_events()
        self._free(uri)

    def _free(self, uri: str) -> None:
        self.lines.pop(uri).audio.unlink(missing_ok=True)

    def _lose_lines(self) -> None:
        """baresip has stopped. The next call starts it again."""
        ended = (Event(each.uid, outcome=Outcome.FAILED, problem=Problem.PROGRAM) for each in self.lines.values())
        self.events += ended
        self.lines.clear()
        self.close()


def _read_end(line: Line, reason: str) -> Event:
    """`reason` is the trunk's answer, such as "486 Busy Here", or a local error."""
    if line.is_answered:
        return Event(line.uid, outcome=Outcome.ANSWERED)
    status = int(reason[:3]) if reason[:3].isdecimal() else 0
    if status in OUTCOMES:
        return Event(line.uid, outcome=OUTCOMES[status])
    problem = PROBLEMS.get(status, Problem.UNAVAILABLE)
    return Event(line.uid, outcome=Outcome.FAILED, problem=problem, detail=f"SIP {status}" if status else "")


def _find_local_address(host: str) -> str:
    """Connecting a UDP socket chooses the route, and sends nothing."""
    try:
        with socket.socket(socket.AF_INET, socket.SOCK_DGRAM) as probe:
            probe.connect((host, 5060))
            return str(probe.getsockname()[0])
    except OSError as error:
        raise ProviderError(Problem.UNAVAILABLE, type(error).__name__) from error
