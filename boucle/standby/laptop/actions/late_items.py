"""Remember the items that phones tried to send after the laptop stopped, so that its screen can say so."""

from pathlib import Path
from uuid import UUID

from django.conf import settings

MAX_COUNT = 200


def list_markers() -> list[Path]:
    return list(Path(settings.DATA).glob("late-*"))


def record(key: UUID) -> None:
    if len(list_markers()) < MAX_COUNT:
        (Path(settings.DATA) / f"late-{key}").touch()


def forget_all() -> None:
    for path in list_markers():
        path.unlink(missing_ok=True)
