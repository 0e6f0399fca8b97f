"""Count the forms that phones queued offline and sent after the standby laptop stopped accepting input.

Each such form leaves an empty marker file in the data folder.
"""

from pathlib import Path
from uuid import UUID

from django.conf import settings

MAX_COUNT = 200


def list_markers() -> list[Path]:
    return list(Path(settings.DATA).glob("late-*"))


def create_marker(key: UUID) -> None:
    if len(list_markers()) < MAX_COUNT:
        (Path(settings.DATA) / f"late-{key}").touch()


def delete_markers() -> None:
    for path in list_markers():
        path.unlink(missing_ok=True)
