"""Pass the basemap file from one server to the others through PostgreSQL.

It is a large object whose comment holds its version. Unlike a table, that stays out of backups, which have the file.
An empty object means that the basemap was removed.
"""

import os

from django.db import connection, transaction

from boucle.foundation.territories.basemap import tilefile

LABEL = "boucle basemap "
REMOVED = "removed"
CHUNK_BYTES = 4 * 1024 * 1024
LOCK = 0x626173656D6170  # "basemap", as the key of an advisory lock


def publish() -> None:
    """Make this server's basemap, or its absence, that of the whole site."""
    if connection.vendor != "postgresql":
        return
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(%s)", [LOCK])
        if shared := _find_shared():
            cursor.execute("SELECT lo_unlink(%s)", [shared[0]])
        cursor.execute("SELECT lo_create(0)")
        (oid,), version = cursor.fetchone(), _read_local_version()
        if version != REMOVED:
            with tilefile.get_path().open("rb") as file:
                while chunk := file.read(CHUNK_BYTES):
                    cursor.execute("SELECT lo_put(%s, %s, %s)", [oid, file.tell() - len(chunk), chunk])
        cursor.execute("COMMENT ON LARGE OBJECT %s IS %s", [oid, LABEL + version])


def synchronize() -> bool:
    """Fetch the site's basemap if it differs, or publish this server's if the site has none. Return whether it did."""
    if connection.vendor != "postgresql":
        return False
    shared, local = _find_shared(), _read_local_version()
    if (shared[1] if shared else REMOVED) == local:
        return False
    if shared is None:
        publish()
    else:
        _download()
    return True


@transaction.atomic
def _download() -> None:
    target = tilefile.get_path()
    new = target.with_name(f".{target.name}.shared.{os.getpid()}")
    with connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(%s)", [LOCK])
        oid, version = _find_shared() or (0, REMOVED)
        if version == REMOVED:
            target.unlink(missing_ok=True)
            return
        try:
            new.touch(mode=0o600)
            with new.open("wb") as file:
                while file.tell() % CHUNK_BYTES == 0:
                    cursor.execute("SELECT lo_get(%s, %s, %s)", [oid, file.tell(), CHUNK_BYTES])
                    if not file.write(cursor.fetchone()[0]):
                        break
            new.replace(target)
        finally:
            new.unlink(missing_ok=True)


def _find_shared() -> tuple[int, str] | None:
    with connection.cursor() as cursor:
        cursor.execute(
            "SELECT objoid, description FROM pg_description"
            " WHERE classoid = 'pg_largeobject'::regclass AND starts_with(description, %s)",
            [LABEL],
        )
        found = cursor.fetchone()
    return (found[0], found[1].removeprefix(LABEL)) if found else None


def _read_local_version() -> str:
    tilefile.clear_basemap_cache()
    basemap = tilefile.get_basemap()
    return basemap.metadata["version"] if basemap else REMOVED
