"""Debian's baresip as residents' phones, and a network namespace that has only the loopback."""

import json
import os
import shutil
import socket
import subprocess
import sys
import time
import wave
from contextlib import contextmanager
from pathlib import Path

ROOT = Path(sys.prefix) / "voice" / "root" / "usr"  # see run.sh
TRUNK, CONTROL = "127.0.0.1:5070", ("127.0.0.1", 4470)
RATE = 8000


def build_environment():
    libraries = [*ROOT.glob("lib/*-linux-gnu"), *ROOT.glob("lib/*-linux-gnu/pulseaudio"), ROOT / "lib"]
    libraries += ROOT.parent.glob("lib/*-linux-gnu")
    data = {"ESPEAK_DATA_PATH": str(next(ROOT.glob("lib/*/espeak-ng-data")).parent)}
    paths = {
        "PATH": f"{ROOT}/bin:{ROOT.parent}/bin:{os.environ['PATH']}",
        "LD_LIBRARY_PATH": ":".join(map(str, libraries)),
    }
    own = {name: value for name, value in os.environ.items() if not name.startswith(("PYTEST_", "DATABASE_URL"))}
    return own | data | paths


def run_in_namespace(*command):
    unshare = ["unshare", "--net"] if os.geteuid() == 0 else ["unshare", "--net", "--map-root-user"]
    with_loopback = ["sh", "-c", 'ip link set lo up && exec "$@"', "sh"]
    return subprocess.run(
        [*unshare, *with_loopback, *command], env=build_environment(), capture_output=True, text=True, timeout=600
    )


def wait_for(condition, step=lambda: None):
    deadline = time.monotonic() + 40
    while not condition():
        assert time.monotonic() < deadline
        step()
        time.sleep(0.1)


@contextmanager
def run_phones(folder, numbers):
    """Yield a function that sends a command to a phone that picks up these numbers, and records what it hears."""
    with wave.open(str(folder / "silence.wav"), "wb") as silence:
        silence.setparams((1, 2, RATE, 0, "NONE", ""))
        silence.writeframes(bytes(2 * RATE * 120))
    modules = Path(shutil.which("baresip")).parents[1] / "lib/baresip/modules"
    (folder / "accounts").write_text("".join(f"<sip:{each}@127.0.0.1>;regint=0;answermode=auto\n" for each in numbers))
    (folder / "config").write_text(
        f"module_path {modules}\nsip_listen {TRUNK}\nnet_interface 127.0.0.1\ncall_max_calls 40\n"
        f"ctrl_tcp_listen 127.0.0.1:{CONTROL[1]}\naudio_source aufile,{folder}/silence.wav\n"
        f"audio_player aufile,/dev/null\nsnd_path {folder}\nmodule g711.so\nmodule aufile.so\nmodule sndfile.so\n"
        "module_app account.so\nmodule_app menu.so\nmodule_app ctrl_tcp.so\n"
    )
    process = subprocess.Popen(
        ["baresip", "-f", folder], stdin=subprocess.DEVNULL, stdout=subprocess.DEVNULL, stderr=subprocess.DEVNULL
    )
    try:
        with socket.socket() as control:
            wait_for(lambda: control.connect_ex(CONTROL) == 0)

            def send(command, parameters=""):
                request = json.dumps({"command": command, "params": parameters}).encode()
                control.sendall(b"%d:%s," % (len(request), request))

            yield send
    finally:
        process.terminate()
        process.wait()
