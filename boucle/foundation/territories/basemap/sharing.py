"""Share the basemap file between servers through PostgreSQL.

The file is stored as a large object, whose comment holds the version. A table is not used, because backups would then
contain the basemap twice. The version REMOVED means that the basemap was deleted.
"""

import os

from django.db import connection, transaction

from boucle.foundation.territories.basemap import tilefile

LABEL = "boucle basemap "
REMOVED = "removed"
CHUNK_BYTES = 4 * 1024 * 1024
LOCK = 0x626173656D6170  # "basemap", as the key of an advisory lock


def publish() -> None:
    """Upload this server's basemap to PostgreSQL. If this server has none, mark the shared basemap as removed."""
    if connection.vendor != "postgresql":
        return
    with transaction.atomic(), connection.cursor() as cursor:
        cursor.execute("SELECT pg_advisory_xact_lock(%s)", [LOCK])
        if shared := _find_shared():
            cursor.execute("SELECT lo_unlink(%s)", [shared[0]])
        cursor.execute("SELECT lo_create(0)")
        (oid,) = cursor.fetchone()
        version = _read_local_version()
        if version != REMOVED:
            with tilefile.get_path().open("rb") as file:
                while chunk := file.read(CHUNK_BYTES):
                    cursor.execute("SELECT lo_put(%s, %s, %s)", [oid, file.tell() - len(chunk), chunk])
        cursor.execute("COMMENT ON LARGE OBJECT %s IS %s", [oid, LABEL + version])


def synchronize() -> bool:
    """Download the shared basemap if it differs from this server's. Publish this server's if none is shared.

    Return whether anything changed.
    """
    if connection.vendor != "postgresql":
        return False
    shared = _find_shared()
    local = _read_local_version()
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
