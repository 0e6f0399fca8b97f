"""Run Debian's Caddy and nginx on loopback, with the files that `boucle deploy` wrote.

Only ports, certificates and the logs' folder and level are changed. Neither proxy calls anything but Boucle.
"""

import json
import os
import platform
import socket
import ssl
import subprocess
import sys
import threading
from collections.abc import Iterator
from contextlib import closing, contextmanager, suppress
from dataclasses import dataclass
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, HTTPServer
from pathlib import Path
from typing import NamedTuple

import psutil

from tests.foundation.server.serve_helpers import free_port, is_responding, wait_for

ROOT = Path(sys.prefix) / "proxies" / "root"  # unpacked by tests/run.sh
DOMAIN = "alertes.example"
ARCHITECTURE = f"{platform.machine()}-linux-gnu"
LIBRARIES = (f"usr/lib/{ARCHITECTURE}", f"usr/lib/{ARCHITECTURE}/systemd", f"lib/{ARCHITECTURE}")
ENVIRONMENT = {"PATH": os.defpath, "LD_LIBRARY_PATH": ":".join(str(ROOT / each) for each in LIBRARIES)}


class Answer(NamedTuple):
    status: int
    location: str
    text: str


@dataclass
class Proxy:
    folder: Path
    port: int
    certificate: Path

    def request(self, path: str, method: str = "GET", **headers: str) -> Answer:
        context = ssl.create_default_context(cafile=self.certificate)
        with closing(HTTPConnection("127.0.0.1", self.port)) as connection:
            plain = socket.create_connection(("127.0.0.1", self.port), timeout=60)
            connection.sock = context.wrap_socket(plain, server_hostname=DOMAIN)
            connection.request(method, path, headers={"Host": DOMAIN, "Accept": "text/html", **headers})
            response = connection.getresponse()
            return Answer(response.status, response.getheader("Location", ""), response.read().decode(errors="replace"))

    def open(self, path: str, **headers: str) -> Answer:
        answer = self.request(path, **headers)
        return self.open(answer.location, **headers) if answer.location else answer

    def read_logs(self) -> str:
        return "".join(file.read_text() for file in self.folder.glob("*.log"))


class Echo(BaseHTTPRequestHandler):
    def do_GET(self) -> None:
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps(dict(self.headers)).encode())


def fetch_forwarded_headers(proxy: Proxy, port: int, sent: dict[str, str]) -> dict[str, str]:
    """Return the headers that reach Boucle's port, which must be free."""
    with HTTPServer(("127.0.0.1", port), Echo) as server:
        threading.Thread(target=server.handle_request, daemon=True).start()
        return dict(json.loads(proxy.request("/", **sent).text))


@contextmanager
def run(command: list[str], folder: Path, port: int, environment: dict[str, str]) -> Iterator[None]:
    """Run a server, with its output in the folder."""
    log = folder / "output.log"
    with (
        log.open("w") as output,
        subprocess.Popen(command, cwd=folder, env=environment, stdout=output, stderr=output) as process,
    ):
        try:
            wait_for(lambda: process.poll() is not None or is_responding(port), seconds=180)
            assert process.poll() is None, log.read_text()
            yield
        finally:
            _stop(process.pid)


@contextmanager
def run_caddy(file: Path, folder: Path) -> Iterator[Proxy]:
    proxy = _prepare(folder)
    options = f"admin off\nauto_https off\nocsp_stapling off\ndefault_bind 127.0.0.1\nhttps_port {proxy.port}\n"
    text = _replace(file.read_text(), "\n{\n", "\n{\n" + options)
    text = _replace(text, f"{DOMAIN} {{\n", f"{DOMAIN}:{proxy.port} {{\ntls fullchain.pem privkey.pem\n")
    text = _replace(text, "log {\n", "log {\nlevel DEBUG\n")  # the level of an error that `handle_errors` has answered
    (folder / "Caddyfile").write_text(text)
    command = [str(ROOT / "usr/bin/caddy"), "run", "--config", "Caddyfile"]
    with run(command, folder, proxy.port, {**ENVIRONMENT, "HOME": str(folder)}):
        yield proxy


@contextmanager
def run_nginx(file: Path, folder: Path) -> Iterator[Proxy]:
    proxy = _prepare(folder)
    text = _replace(file.read_text(), "listen 80;", f"listen 127.0.0.1:{free_port()};")
    text = _replace(text, "listen 443 ", f"listen 127.0.0.1:{proxy.port} ")
    for path in (f"/etc/letsencrypt/live/{DOMAIN}", "/var/log/nginx"):
        text = _replace(text, path, str(folder))
    temporary = "".join(f"{name}_temp_path {name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi"))
    # Both logs are on, as in Debian's main file. A single process keeps the test's user, who can read its folders.
    main = "daemon off; master_process off; pid pid; error_log error.log; events {}"
    (folder / "nginx.conf").write_text(f"{main} http {{ access_log access.log; {temporary}\n{text}}}")
    command = [str(ROOT / "usr/sbin/nginx"), "-e", "stderr", "-p", str(folder), "-c", "nginx.conf"]
    with run(command, folder, proxy.port, ENVIRONMENT):
        yield proxy


def verify_unit(file: Path) -> None:
    units = {"SYSTEMD_UNIT_PATH": f"{ROOT}/lib/systemd/system:{ROOT}/usr/lib/systemd/system"}
    command = [ROOT / "usr/bin/systemd-analyze", "verify", "--man=no", file]
    done = subprocess.run(command, env=ENVIRONMENT | units, capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    assert file.name not in done.stderr  # a misspelt key is only a warning


def _stop(pid: int) -> None:
    """Stop a process and its children, as systemd does."""
    with suppress(psutil.NoSuchProcess):
        parent = psutil.Process(pid)
        for process in (parent, *parent.children(recursive=True)):
            with suppress(psutil.NoSuchProcess):
                process.terminate()


def _prepare(folder: Path) -> Proxy:
    folder.mkdir()
    arguments = "req -x509 -newkey rsa:2048 -nodes -days 1 -keyout privkey.pem -out fullchain.pem -config /dev/null"
    names = f"-subj /CN={DOMAIN} -addext subjectAltName=DNS:{DOMAIN}"
    command = [ROOT / "usr/bin/openssl", *arguments.split(), *names.split()]
    subprocess.run(command, cwd=folder, env=ENVIRONMENT, capture_output=True, check=True)
    return Proxy(folder, free_port(), folder / "fullchain.pem")


def _replace(text: str, old: str, new: str) -> str:
    assert old in text
    return text.replace(old, new)
