"""Read an installation's settings from the environment, with types and defaults."""

import os
import re
import secrets
import sys
from contextlib import suppress
from decimal import Decimal
from pathlib import Path
from tempfile import NamedTemporaryFile
from typing import Any, NamedTuple
from urllib.parse import parse_qsl, unquote, urlsplit

ROOT = Path(__file__).resolve().parent.parent
SYSTEM_DATA_DIR = Path("/var/lib/boucle")

# Names accepted by `BOUCLE_MAP`: tile URL and required attribution.
TILE_SERVERS = {
    "ign": (
        "https://data.geopf.fr/wmts?SERVICE=WMTS&VERSION=1.0.0&REQUEST=GetTile&STYLE=normal&FORMAT=image/png"
        "&LAYER=GEOGRAPHICALGRIDSYSTEMS.PLANIGNV2&TILEMATRIXSET=PM&TILEMATRIX={z}&TILEROW={y}&TILECOL={x}",
        "© IGN, Plan IGN",
    ),
    "osm": ("https://tile.openstreetmap.org/{z}/{x}/{y}.png", "© OpenStreetMap contributors"),
}


# Without these timeouts, a request would hang for minutes if the database server lost power.
POSTGRESQL_TIMEOUTS = {
    "connect_timeout": "5",
    "keepalives_idle": "5",
    "keepalives_interval": "2",
    "keepalives_count": "5",
}

PROCONNECT_DOMAINS = (".agentconnect.gouv.fr", ".dev-agentconnect.fr", ".proconnect.gouv.fr")
PROCONNECT_SETTINGS = {
    "is_proconnect": True,
    "scope": ["openid", "email", "given_name", "usual_name", "uid", "siret"],
    "oauth_pkce_enabled": False,  # ProConnect rejects parameters that it does not list
    "token_auth_method": "client_secret_post",
    "verified_email": True,  # ProConnect sends no `email_verified`; the user's employer vouches for the address
}


class TileServer(NamedTuple):
    url: str
    attribution: str
    hosts: list[str]  # allowed in the CSP's img-src


def get_str(name: str, default: str = "") -> str:
    return os.environ.get(name, default).strip()


def get_bool(name: str, default: bool = False) -> bool:
    value = get_str(name)
    return default if not value else value.lower() in {"1", "true", "yes", "on", "oui"}


def get_language() -> str:
    """Return the language of the site and of command output. Only the demo has another than French."""
    return "en" if get_bool("BOUCLE_DEMO") and get_str("BOUCLE_DEMO_LANGUAGE") == "en" else "fr"


class InvalidNumberError(ValueError):
    def __init__(self, name: str, value: str) -> None:
        super().__init__(f"{name}={value}")
        self.name = name
        self.value = value


def get_int(name: str, default: int) -> int:
    value = get_str(name)
    try:
        return int(value) if value else default
    except ValueError:
        raise InvalidNumberError(name, value) from None


def get_euros(name: str, *, is_required: bool = False) -> Decimal:
    """Read an amount in euros, such as "0.045" or "0,045 €"; 0 if it is not set."""
    value = get_str(name)
    amount = value.removesuffix("€").strip().replace(",", ".") or "0"
    if not re.fullmatch(r"[0-9]{1,9}(\.[0-9]+)?", amount) or (is_required and not Decimal(amount)):
        raise InvalidNumberError(name, value)
    return Decimal(amount)


def get_list(name: str, default: str = "") -> list[str]:
    return [word.strip() for word in get_str(name, default).split(",") if word.strip()]


def prepare_data_dir() -> Path:
    """Create the data directory, readable only by its owner, and load the `boucle.env` file in it."""
    folder = Path(get_str("BOUCLE_DATA") or _get_default_data_dir()).resolve()
    folder.mkdir(mode=0o700, parents=True, exist_ok=True)
    for name, value in read_env_file(folder / "boucle.env").items():
        os.environ.setdefault(name, value)
    return folder


def _get_default_data_dir() -> Path:
    """Return the default data directory: `var/` in a source checkout, otherwise the system's data directory.

    Older versions used `var/` outside checkouts too. If `var/` still holds a database, keep using that folder. `boucle
    doctor` then advises moving the data.
    """
    local_dir = ROOT / "var"
    return local_dir if _is_checkout() or (local_dir / "boucle.sqlite3").exists() else get_system_data_dir()


def get_system_data_dir() -> Path:
    if sys.platform == "win32":
        return Path(os.environ.get("LOCALAPPDATA") or Path.home() / "AppData" / "Local") / "Boucle"
    if sys.platform == "darwin":
        return Path.home() / "Library" / "Application Support" / "Boucle"
    if os.geteuid() == 0 or os.access(SYSTEM_DATA_DIR, os.W_OK):
        return SYSTEM_DATA_DIR
    return Path(os.environ.get("XDG_DATA_HOME") or Path.home() / ".local" / "share") / "boucle"


def _is_checkout() -> bool:
    return (ROOT / "pyproject.toml").exists()


def read_env_file(file: Path) -> dict[str, str]:
    lines = file.read_text(encoding="utf-8").splitlines() if file.exists() else []
    pairs = [line.partition("=") for line in lines if not line.lstrip().startswith("#")]
    return {name.strip(): _strip_quotes(value.strip()) for name, is_set, value in pairs if is_set}


def _strip_quotes(value: str) -> str:
    return value[1:-1] if len(value) > 1 and value[0] == value[-1] and value[0] in "\"'" else value


def _restrict_permissions(path: Path) -> None:
    """Remove other users' access to a file. Remove the group's access too, unless the group has write access."""
    with suppress(OSError):  # missing, or owned by another account
        mode = path.stat().st_mode
        if mode & 0o077 and mode & 0o027 != 0o020:
            path.chmod(mode & (0o770 if mode & 0o020 else 0o700))


def load_secret_key(folder: Path) -> str:
    """Return `BOUCLE_SECRET_KEY`, else a key generated once and stored owner-only in the data directory."""
    configured = get_str("BOUCLE_SECRET_KEY")
    if configured:
        return configured
    key_file = folder / "secret_key"
    if not key_file.exists():
        _save_key(secrets.token_urlsafe(50), key_file)
    return key_file.read_text(encoding="ascii").strip()


def _save_key(key: str, key_file: Path) -> None:
    """Write the key file atomically unless it exists, because several processes may race on first start."""
    # Created with mode 0600.
    with NamedTemporaryFile("w", encoding="ascii", dir=key_file.parent, prefix=".key-") as file:
        file.write(key)
        file.flush()
        try:
            os.link(file.name, key_file)
        except FileExistsError:
            return
        except OSError:  # the file system has no hard links, as on a USB stick
            key_file.touch(mode=0o600)
            key_file.write_text(key, encoding="ascii")


def configure_database(folder: Path) -> dict[str, Any]:
    """Use `DATABASE_URL` (sqlite:///path or postgresql://user:pass@host/name), else the embedded SQLite file."""
    url = get_str("DATABASE_URL")
    if url.startswith(("postgres://", "postgresql://")):
        return _build_postgresql_settings(url)
    path = unquote(urlsplit(url).path[1:]) if url.startswith("sqlite:///") else str(folder / "boucle.sqlite3")
    _protect_database_file(Path(path))
    return _build_sqlite_settings(path)


def _protect_database_file(file: Path) -> None:
    """Make the database file readable only by its owner. SQLite gives its journals the same mode."""
    if str(file) == ":memory:":
        return
    if file.parent.is_dir() and not file.exists():
        with suppress(OSError):  # SQLite then reports a clearer error
            file.touch(mode=0o600)
    for path in (file, *(file.with_name(file.name + end) for end in ("-wal", "-shm"))):
        _restrict_permissions(path)


def _build_sqlite_settings(path: str) -> dict[str, Any]:
    """Return SQLite's settings.

    WAL mode keeps readers from waiting for a writer. FULL sync makes a commit survive a power cut. IMMEDIATE
    transactions make two writers queue at BEGIN instead of failing halfway.
    """
    return {
        "ENGINE": "django.db.backends.sqlite3",
        "NAME": path,
        "CONN_MAX_AGE": None,
        "OPTIONS": {
            "timeout": 30,
            "cached_statements": 512,  # the default of 128 is fewer than a few staff pages use
            "transaction_mode": "IMMEDIATE",
            "init_command": (
                "PRAGMA journal_mode=WAL; PRAGMA synchronous=FULL; PRAGMA cache_size=-32768;PRAGMA temp_store=MEMORY;"
            ),
        },
    }


def _build_postgresql_settings(url: str) -> dict[str, Any]:
    """Parse a libpq URL, which may list several hosts: `postgresql://a:5432,b:5432/name`."""
    scheme, credentials, listed, rest = re.split(r"//([^/?]*@|)([^/?]*)", url, maxsplit=1)
    parts = urlsplit(f"{scheme}//{credentials}{rest}")
    servers = [urlsplit(f"//{each}") for each in listed.split(",")]
    query = dict(parse_qsl(parts.query))
    hosts = query.pop("host", ",".join(unquote(server.hostname or "") for server in servers))
    ports = [str(server.port or "") for server in servers]
    return {
        "ENGINE": "django.db.backends.postgresql",
        "NAME": unquote(parts.path[1:]),
        "USER": unquote(parts.username or ""),
        "PASSWORD": unquote(parts.password or ""),
        "HOST": hosts,
        "PORT": ",".join(ports) if any(ports) else "",
        "CONN_MAX_AGE": None,
        "CONN_HEALTH_CHECKS": True,
        "OPTIONS": {**POSTGRESQL_TIMEOUTS, **({"target_session_attrs": "read-write"} if "," in hosts else {}), **query},
    }


def build_cache_settings(folder: Path, database: dict[str, Any]) -> dict[str, Any]:
    """Return the settings of a cache that all processes share.

    With SQLite it uses files, so that a flood of sign-ins never blocks a writer. With PostgreSQL it uses a table, which
    every machine can reach.
    """
    if database["ENGINE"].endswith("postgresql"):
        backend = "boucle.foundation.core.database_cache.DatabaseCache"
        location = "accounts_cache"
    else:
        backend = "boucle.foundation.core.file_cache.FileCache"
        location = str(folder / "cache")
    return {"BACKEND": backend, "LOCATION": location, "OPTIONS": {"MAX_ENTRIES": 20000}}


def build_oidc_providers() -> dict[str, Any]:
    issuer = get_str("BOUCLE_OIDC_ISSUER")
    if not issuer:
        return {}
    is_proconnect = get_bool("BOUCLE_OIDC_PROCONNECT", (urlsplit(issuer).hostname or "").endswith(PROCONNECT_DOMAINS))
    app = {
        "provider_id": "sso",
        "name": get_str("BOUCLE_OIDC_NAME", "ProConnect" if is_proconnect else "SSO"),
        "client_id": get_str("BOUCLE_OIDC_CLIENT_ID"),
        "secret": get_str("BOUCLE_OIDC_SECRET"),
        "settings": {"server_url": issuer, **(PROCONNECT_SETTINGS if is_proconnect else {})},
    }
    return {"openid_connect": {"OAUTH_PKCE_ENABLED": True, "APPS": [app]}}


def build_allowed_hosts(configured: list[str], origin: str) -> list[str]:
    own = urlsplit(origin).hostname
    return list(dict.fromkeys([*configured, *([own] if own else [])]))


def choose_mail_encryption(port: int, wanted: bool) -> tuple[bool, bool]:
    """Return whether to use implicit TLS (as on port 465, RFC 8314), and whether to use STARTTLS."""
    return wanted and port == 465, wanted and port != 465


def get_tile_server() -> TileServer:
    """Return the tile server set by `BOUCLE_MAP` ("ign", "osm" or a URL template), or else by `BOUCLE_TILES_URL`."""
    chosen = get_str("BOUCLE_MAP")
    attribution = get_str("BOUCLE_TILES_ATTRIBUTION")
    if not chosen:
        return TileServer(get_str("BOUCLE_TILES_URL"), attribution, get_list("BOUCLE_TILES_HOSTS"))
    url, owner = TILE_SERVERS.get(chosen.lower(), (chosen, ""))
    server = urlsplit(url.replace("{s}", "*"))
    is_host = re.fullmatch(r"[\w*.:\[\]-]+", server.netloc)  # it is inserted in the CSP header
    if server.scheme not in ("http", "https") or not is_host or "{z}" not in url:
        return TileServer("", "", [])  # reported by `boucle doctor`
    attribution = attribution or owner or (server.hostname or "").removeprefix("*.")
    return TileServer(url, attribution, [f"{server.scheme}://{server.netloc}", *get_list("BOUCLE_TILES_HOSTS")])
