"""The launcher of the standby laptop."""

import os
import shlex
import socket
import subprocess
import sys

import pytest

from boucle.standby import launcher


@pytest.mark.slow
def test_the_launcher_opens_the_page_of_a_laptop_that_is_already_running(tmp_path, monkeypatch):
    for name in ("XDG_DATA_HOME", "XDG_CONFIG_HOME"):
        monkeypatch.setenv(name, str(tmp_path))
    monkeypatch.setattr(sys, "platform", "linux")
    data = tmp_path / "données d'ici"
    with socket.create_server(("127.0.0.1", 0)) as server:
        port = server.getsockname()[1]
        files = launcher.install(data, "127.0.0.1", port)
        assert [each.parent.name for each in files] == ["applications", "autostart"]
        command = shlex.split(files[1].read_text().partition("Exec=")[2].splitlines()[0])
        subprocess.run(command, env=os.environ | {"BROWSER": "echo opened %s"}, check=True, timeout=120)
    assert f"opened http://localhost:{port}/box/" in (data / "boucle-box.log").read_text()
