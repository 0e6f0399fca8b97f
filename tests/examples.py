"""Check the examples of docs/how-to/administer.md: `python -m tests.examples`.

nginx and Caddy are started with the documented configuration, on other ports, in front of an echo server. When it
fails, they must fall back to the static copy. The unit is
verified by systemd. The container is built, creates a site, serves it and is replaced by another. Missing programs are
listed and the exit status is 1. Extra arguments go to `podman build`: `python -m tests.examples --network host`.
"""

import json
import re
import shutil
import socket
import ssl
import subprocess
import sys
import tempfile
import threading
import time
from contextlib import closing, suppress
from http.client import HTTPConnection
from http.server import BaseHTTPRequestHandler, ThreadingHTTPServer
from pathlib import Path

PAGE = Path(__file__).resolve().parents[1] / "docs" / "how-to" / "administer.md"
FORGED = "192.0.2.66"
NAME = "entraide.example"
SELF_SIGNED = ["openssl", "req", "-x509", "-newkey", "rsa:2048", "-nodes", "-days", "1", "-subj", f"/CN={NAME}"]


class Echo(BaseHTTPRequestHandler):
    """Stand-in for Boucle that responds with the request headers."""

    def do_POST(self) -> None:
        """Close the connection without a response."""

    def do_GET(self) -> None:
        if "X-Down" in self.headers:
            return
        self.send_response(200)
        self.end_headers()
        self.wfile.write(json.dumps({name.lower(): value for name, value in self.headers.items()}).encode())

    def log_message(self, *arguments: object) -> None:
        """Nothing is logged."""


def read_example(path: str) -> str:
    """Return the code block whose first line names this file."""
    found = re.search(rf"```\w*\n# {re.escape(path)}\n(.*?)```", PAGE.read_text(encoding="utf-8"), re.S)
    assert found is not None, path
    return found[1]


def read_proxy_example(path: str, folder: Path, upstream: int) -> str:
    """Return a proxy's example, with a stand-in for the static copy."""
    folder.chmod(0o755)  # nginx's workers may run as another user
    (folder / "saved").mkdir(exist_ok=True)
    for name in ("index", "unavailable"):
        (folder / "saved" / f"{name}.html").write_text(name)
    return read_example(path).replace("127.0.0.1:8000", f"127.0.0.1:{upstream}").replace("/var/www", str(folder))


def free_port() -> int:
    with ThreadingHTTPServer(("127.0.0.1", 0), Echo) as server:
        return int(server.server_address[1])


def check_proxy(command: list[str], port: int) -> None:
    """Start a proxy and send it a request with a forged client IP, then requests that the upstream server drops."""
    proxy = subprocess.Popen(command, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)
    try:
        seen = fetch_echoed_headers(port)
        if seen is not None:
            check_fallback(port)
    finally:
        proxy.terminate()
        said = proxy.communicate()[0]
    if seen is None:
        raise SystemExit(f"{command[0]} does not answer:\n{said}")
    assert seen["host"] == NAME, seen
    assert seen["x-forwarded-proto"] == "https", seen
    assert seen["x-forwarded-for"].rsplit(",", 1)[-1].strip() == "127.0.0.1", seen


def check_fallback(port: int) -> None:
    """Only a page that is in the copy may be redirected: forms, scripts and service workers must see the failure."""
    page = {"Accept": "text/html", "X-Down": "1"}
    status, location, _ = request(port, "GET", "/", page)
    assert (status, location.endswith("/saved/")) == (302, True), (status, location)
    assert request(port, "GET", "/saved/", page)[::2] == (200, b"index")
    for asked in (("POST", "/", page), ("GET", "/room/1/", page), ("GET", "/", {"X-Down": "1"})):
        assert request(port, *asked)[::2] == (502, b"unavailable"), asked


def request(port: int, method: str, path: str, headers: dict[str, str]) -> tuple[int, str, bytes]:
    context = ssl.create_default_context()
    context.check_hostname, context.verify_mode = False, ssl.CERT_NONE  # a throwaway certificate
    with closing(HTTPConnection(NAME)) as connection:
        plain = socket.create_connection(("127.0.0.1", port), timeout=5)
        connection.sock = context.wrap_socket(plain, server_hostname=NAME)
        connection.request(method, path, headers=headers)
        response = connection.getresponse()
        return response.status, response.getheader("Location", ""), response.read()


def fetch_echoed_headers(port: int) -> dict[str, str] | None:
    """Return the headers that reached the upstream server, or None after ten seconds."""
    for _ in range(50):
        with suppress(OSError):
            return dict(json.loads(request(port, "GET", "/", {"X-Forwarded-For": FORGED})[2]))
        time.sleep(0.2)
    return None


def try_nginx(folder: Path, upstream: int) -> None:
    plain, encrypted = free_port(), free_port()
    certificate = folder / "certificate.pem"
    subprocess.run(
        [*SELF_SIGNED, "-keyout", str(folder / "key.pem"), "-out", str(certificate)],
        check=True,
        capture_output=True,
    )
    server = read_proxy_example("/etc/nginx/conf.d/boucle.conf", folder, upstream)
    server = server.replace("listen 80;", f"listen 127.0.0.1:{plain};").replace(
        "listen 443", f"listen 127.0.0.1:{encrypted}"
    )
    server = re.sub(r"ssl_certificate .*;", f"ssl_certificate {certificate};", server)
    server = re.sub(r"ssl_certificate_key .*;", f"ssl_certificate_key {folder / 'key.pem'};", server)
    kept = "".join(
        f"{name}_temp_path {folder / name};" for name in ("client_body", "proxy", "fastcgi", "uwsgi", "scgi")
    )
    file = folder / "nginx.conf"
    file.write_text(f"daemon off; pid {folder}/pid; events {{}} http {{ access_log off; {kept}\n{server}}}")
    check_proxy(["nginx", "-e", "stderr", "-p", str(folder), "-c", str(file)], encrypted)


def try_caddy(folder: Path, upstream: int) -> None:
    plain, encrypted = free_port(), free_port()
    options = f"{{\nadmin off\nhttp_port {plain}\nhttps_port {encrypted}\ndefault_bind 127.0.0.1\n"
    options += "skip_install_trust\nlocal_certs\n"
    options += f"storage file_system {folder}/caddy\n}}\n"
    file = folder / "Caddyfile"
    file.write_text(options + read_proxy_example("/etc/caddy/Caddyfile", folder, upstream))
    check_proxy(["caddy", "run", "--config", str(file), "--adapter", "caddyfile"], encrypted)


def try_unit(folder: Path, upstream: int) -> None:
    unit = folder / "boucle.service"
    unit.write_text(
        read_example("/etc/systemd/system/boucle.service").replace("/opt/boucle/bin/boucle", sys.executable)
    )
    done = subprocess.run(["systemd-analyze", "verify", str(unit)], capture_output=True, text=True, check=False)
    said = [line for line in done.stderr.splitlines() if "boucle.service" in line]
    assert done.returncode == 0 and not said, done.stderr


def try_container(folder: Path, upstream: int) -> None:
    """Run the documented commands with their own names and port."""
    name, port = f"boucle-{folder.name.lower()}", free_port()
    commands = re.search(r"```sh\n(podman build .*?)```", PAGE.read_text(encoding="utf-8"), re.S)
    assert commands is not None
    build, make, serve = commands[1].replace("\\\n", " ").splitlines()

    def run(command: str, *more: str) -> str:
        words = [re.sub(r"^boucle(?=$|:)", name, word) for word in command.replace(":8000:", f":{port}:").split()]
        done = subprocess.run([*words[:2], *more, *words[2:]], cwd=PAGE.parents[2], text=True, capture_output=True)
        assert done.returncode == 0, done.stdout + done.stderr
        return done.stdout

    try:
        run(build, *sys.argv[1:])
        assert f"https://{NAME}/account/link/" in run(make)
        for _ in ("first", "after an upgrade"):
            run(serve)
            assert "Limoges" in fetch_home_page(port)
            doctor = subprocess.run(["podman", "exec", name, "boucle", "doctor"], text=True, capture_output=True)
            assert f"https://{NAME}" in doctor.stdout, doctor.stderr
            run(f"podman rm -f {name}")
    finally:
        for what in (["rm", "-f"], ["volume", "rm", "-f"], ["rmi", "-f"]):
            subprocess.run(["podman", *what, name], capture_output=True, check=False)


def fetch_home_page(port: int) -> str:
    """Fetch the home page as the reverse proxy would, waiting up to a minute."""
    for _ in range(120):
        with suppress(OSError):
            connection = HTTPConnection("127.0.0.1", port, timeout=20)
            connection.request("GET", "/", headers={"Host": NAME, "X-Forwarded-Proto": "https"})
            response = connection.getresponse()
            if response.status == 200:
                return response.read().decode()
        time.sleep(0.5)
    raise SystemExit("The container does not serve.")


TRIED = {"nginx": try_nginx, "caddy": try_caddy, "systemd-analyze": try_unit, "podman": try_container}


def main() -> None:
    lacking = [program for program in TRIED if shutil.which(program) is None]
    upstream = ThreadingHTTPServer(("127.0.0.1", 0), Echo)
    threading.Thread(target=upstream.serve_forever, daemon=True).start()
    for program, attempt in TRIED.items():
        if program not in lacking:
            with tempfile.TemporaryDirectory() as name:
                attempt(Path(name), int(upstream.server_address[1]))
            sys.stdout.write(f"{program}: the example works\n")
    upstream.shutdown()
    if lacking:
        raise SystemExit(f"Not tried, for lack of the program: {', '.join(lacking)}")


if __name__ == "__main__":
    main()
