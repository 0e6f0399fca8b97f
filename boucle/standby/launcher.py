"""Put the standby laptop among the desktop's applications, and start it when its user signs in."""

import os
import plistlib
import re
import shlex
import socket
import sys
import time
import webbrowser
from pathlib import Path

from django.utils.translation import gettext as _

NAME = "boucle-box"
MAX_START_SECONDS = 120


def has_desktop() -> bool:
    """Return whether somebody typed the command on a desktop. A service or a script gets no launcher."""
    is_graphical = sys.platform == "darwin" or bool(os.environ.get("DISPLAY") or os.environ.get("WAYLAND_DISPLAY"))
    return is_graphical and sys.stdout.isatty()


def install(data: Path, host: str, port: int) -> list[Path]:
    """Write the launcher for this data folder, and return the files to delete to remove it."""
    script = data.resolve() / f"{NAME}.sh"
    title = _("Boucle standby")
    command = [
        sys.executable,
        "-m",
        "config.cli",
        "box",
        "--host",
        host,
        "--port",
        str(port),
        "--open",
        "--no-launcher",
    ]
    folder = shlex.quote(str(script.parent))
    log = shlex.quote(str(script.with_suffix(".log")))
    text = f"#!/bin/sh\ncd {folder} || exit 1\nexport BOUCLE_DATA={folder}\nexec {shlex.join(command)} >>{log} 2>&1\n"
    files = _build_mac_files(script, title) if sys.platform == "darwin" else _build_desktop_files(script, title)
    for path, content in {script: text, **files}.items():
        path.parent.mkdir(parents=True, exist_ok=True)
        path.write_text(content, encoding="utf-8")
        path.chmod(0o700 if content.startswith("#!") else 0o600)
    return list(files)


def _build_desktop_files(script: Path, title: str) -> dict[Path, str]:
    # The Desktop Entry Specification escapes an argument twice: for its quotes, then as a string.
    quoted = re.sub(r'(["`$\\])', r"\\\1", str(script)).replace("\\", "\\\\").replace("%", "%%")
    entry = f'[Desktop Entry]\nType=Application\nName={title}\nExec=/bin/sh "{quoted}"\nIcon=network-server\n'
    shared = Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local" / "share")
    config = Path(os.environ.get("XDG_CONFIG_HOME") or Path.home() / ".config")
    return {folder / f"{NAME}.desktop": entry for folder in (shared / "applications", config / "autostart")}


def _build_mac_files(script: Path, title: str) -> dict[Path, str]:
    agent = {"Label": NAME, "ProgramArguments": [str(script)], "RunAtLoad": True}
    return {
        Path.home()
        / "Applications"
        / f"{title}.command": f"#!/bin/sh\nnohup {shlex.quote(str(script))} >/dev/null &\n",
        Path.home() / "Library" / "LaunchAgents" / f"{NAME}.plist": plistlib.dumps(agent).decode(),
    }


def is_listening(port: int) -> bool:
    with socket.socket() as probe:
        probe.settimeout(1)
        return probe.connect_ex(("127.0.0.1", port)) == 0


def open_when_ready(url: str, port: int) -> None:
    deadline = time.monotonic() + MAX_START_SECONDS
    while not is_listening(port) and time.monotonic() < deadline:
        time.sleep(0.5)
    webbrowser.open(url)
