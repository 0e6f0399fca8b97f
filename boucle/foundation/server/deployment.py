"""Adapt the single-server files of `deploy/` to a site, by replacing their example values."""

import os
import re
import shutil
import sysconfig
from dataclasses import dataclass
from itertools import count
from pathlib import Path

from django.conf import settings
from django.db import connection
from django.utils.translation import gettext as _

from boucle.foundation.server.backups import age, archive

FILE_NAMES = ("boucle.service", "Caddyfile", "nginx.conf")
PACKAGED_FOLDER = Path(__file__).parent / "data" / "deploy"  # filled by setup.py
DOMAIN = re.compile(r"([a-z0-9]([a-z0-9-]*[a-z0-9])?\.)+[a-z][a-z0-9-]*[a-z0-9]")
PLAIN_PATH = re.compile(r"(/[\w.+@-]+)+")  # needs no quoting in any of the files
HIDDEN_FOLDERS = ("/home", "/root", "/run/user", "/tmp", "/var/tmp")  # by the unit's ProtectHome and PrivateTmp
UNPRIVILEGED_PORTS = range(1024, 65536)


class DeploymentError(Exception):
    """The files would not work. The message is for the operator."""


@dataclass(frozen=True)
class Deployment:
    domain: str
    backups: Path
    static_copy: Path
    port: int
    public_key: str = ""  # encrypts the backups


def parse_domain(typed: str) -> str:
    """Return a domain in ASCII. It may have accents, or be typed as the site's https URL."""
    name = typed.strip().lower().removeprefix("https://").removesuffix("/")
    try:
        domain = name.encode("idna").decode()
    except UnicodeError:
        domain = ""
    if not DOMAIN.fullmatch(domain):
        raise DeploymentError(_("“%(name)s” is not a domain name, such as entraide.example.") % {"name": typed})
    return domain


def write_files(deployment: Deployment) -> list[Path]:
    """Write the unit, both proxies' configurations and the matching settings, in the data folder. Validate first."""
    data = Path(settings.DATA)
    contents = {data / "deploy" / name: _render(name, deployment) for name in FILE_NAMES}
    settings_file = data / archive.SETTINGS_FILE
    contents[settings_file] = _merge_settings(settings_file, deployment)
    for file, content in contents.items():
        _write_keeping_previous(file, content)
    return list(contents)


def read_shipped_file(name: str) -> str:
    folder = PACKAGED_FOLDER if PACKAGED_FOLDER.is_dir() else Path(settings.ROOT) / "deploy"
    return (folder / name).read_text(encoding="utf-8")


def validate(deployment: Deployment) -> None:
    if deployment.port not in UNPRIVILEGED_PORTS:
        raise DeploymentError(_("Choose a port between 1024 and 65535."))
    public = deployment.static_copy
    for path in (deployment.backups, public, *_list_data_folders(), _get_program()):
        _validate_path(path)
    for private in (deployment.backups, *_list_data_folders()):
        if private.is_relative_to(public) or public.is_relative_to(private):
            message = _("The static copy is public: keep %(public)s apart from %(private)s.")
            raise DeploymentError(message % {"public": public, "private": private})
    for folder, mode in ((deployment.backups, "0700"), (public, "0755")):
        if _is_on_read_only_disk(folder):
            message = _("%(path)s is on a read-only disk: mount it for writing, or choose another folder.")
            raise DeploymentError(message % {"path": folder})
        if not (folder.is_dir() and os.access(folder, os.W_OK)):
            # By number, which is all that a container's host knows of its user.
            command = f"install -d -o {os.getuid()} -g {os.getgid()} -m {mode} {folder}"
            message = _("Boucle cannot write to %(path)s. As root, run: %(command)s")
            raise DeploymentError(message % {"path": folder, "command": command})


def _is_on_read_only_disk(folder: Path) -> bool:
    existing = next(each for each in (folder, *folder.parents) if os.access(each, os.F_OK))
    return bool(os.statvfs(existing).f_flag & os.ST_RDONLY)


def _validate_path(path: Path) -> None:
    if not PLAIN_PATH.fullmatch(str(path)):
        raise DeploymentError(_("%(path)s: choose a folder without spaces or special characters.") % {"path": path})
    for hidden in HIDDEN_FOLDERS:
        if path.is_relative_to(hidden):
            message = _("The service cannot see %(path)s: choose a folder outside %(hidden)s.")
            raise DeploymentError(message % {"path": path, "hidden": hidden})


def _list_data_folders() -> list[Path]:
    """Return the data folder, then those that `BOUCLE_STATIC` and `DATABASE_URL` have moved out of it."""
    data = Path(settings.DATA)
    others = {Path(settings.STATIC_ROOT).resolve()}
    if connection.vendor == "sqlite":
        others.add(Path(connection.settings_dict["NAME"]).resolve().parent)
    return [data, *sorted(folder for folder in others if not folder.is_relative_to(data))]


def _get_program() -> Path:
    return Path(sysconfig.get_path("scripts")) / "boucle"


def _render(name: str, deployment: Deployment) -> str:
    values = {
        "entraide.example": deployment.domain,
        "8000": deployment.port,
        "/opt/boucle/bin/boucle": _get_program(),
        "ReadWritePaths=/var/lib/boucle": "ReadWritePaths=" + " ".join(map(str, _list_data_folders())),
        "/var/lib/boucle": settings.DATA,
        "/var/backups/boucle": deployment.backups,
        "/var/www/saved": deployment.static_copy,
    }
    # One pass, because a new value may contain another example.
    examples = "|".join(map(re.escape, values))
    return re.sub(examples, lambda found: str(values[found[0]]), read_shipped_file(name))


def _merge_settings(file: Path, deployment: Deployment) -> str:
    values = {
        "BOUCLE_ORIGIN": f"https://{deployment.domain}",
        "BOUCLE_BEHIND_PROXY": "1",
        "BOUCLE_COPIES": deployment.backups,
        "BOUCLE_STATIC_COPY": deployment.static_copy,
    }
    if deployment.public_key:
        values[age.SETTING] = deployment.public_key
    return archive.merge_settings(file, values)


def _write_keeping_previous(file: Path, content: str) -> None:
    if file.exists():
        if file.read_bytes() == content.encode():
            return
        numbered = (file.with_name(f"{file.name}.{number}") for number in count(1))
        shutil.copy2(file, next(each for each in numbered if not each.exists()))
    file.parent.mkdir(exist_ok=True)
    partial = file.with_name(f"{file.name}.partial")
    partial.touch(mode=0o600)  # the settings hold passwords
    partial.write_text(content, encoding="utf-8")
    partial.replace(file)
