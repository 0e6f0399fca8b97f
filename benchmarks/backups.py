"""Benchmark the memory of encryption, and the restore of an encrypted backup on a new server.

python -m benchmarks.backups [backup]

Without an unencrypted backup to start from, seeds the demo.
"""

import os
import resource
import sys
import tempfile
import time
from pathlib import Path

from benchmarks import figures, ground
from tests.journeys import servers

MAX_RESTORE_SECONDS = 60
MAX_GROWTH_MIB = 16
STREAM_BYTES = 1 << 30


def main() -> None:
    ground.setup_database("backups", fresh=True)
    for measure in (_measure_streams, _measure_restore):
        with tempfile.TemporaryDirectory(dir=ground.DATA_DIR) as name:
            measure(Path(name))


def _measure_streams(folder: Path) -> None:
    from boucle.foundation.server.backups import age

    private_key, public_key = age.generate_keys()
    with (folder / "clear").open("wb") as file:
        file.truncate(STREAM_BYTES)
    before = resource.getrusage(resource.RUSAGE_SELF).ru_maxrss
    started = time.perf_counter()
    age.encrypt(folder / "clear", folder / "encrypted", [public_key])
    age.decrypt(folder / "encrypted", folder / "clear", [private_key])
    figures.report("encrypting and decrypting 1 GiB", time.perf_counter() - started, "s")
    growth = (resource.getrusage(resource.RUSAGE_SELF).ru_maxrss - before) / 1024
    figures.report("growth of peak memory", growth, "MiB", at_most=MAX_GROWTH_MIB)


def _measure_restore(folder: Path) -> None:
    from boucle.foundation.server.backups import age

    private_key, public_key = age.generate_keys()
    old = {**os.environ, "BOUCLE_DATA": str(folder / "old"), age.SETTING: public_key}
    new = {**os.environ, "BOUCLE_DATA": str(folder / "new")}
    if sys.argv[1:]:
        seconds = _time(old, "restore", sys.argv[1], "--yes")
        figures.report("restore of the given backup", seconds, "s", at_most=MAX_RESTORE_SECONDS)
    else:
        servers.run(old | {"BOUCLE_DEMO": "1"}, "demo", "--only-make")
    backup = str(folder / "backup")
    figures.report("encrypted backup", _time(old, "backup", backup), "s")
    seconds = _time(new, "restore", backup, "--yes", "--key=-", stdin=private_key)
    figures.report("its restore", seconds, "s", at_most=MAX_RESTORE_SECONDS)


def _time(environment: dict[str, str], *arguments: str, stdin: str = "") -> float:
    started = time.perf_counter()
    servers.run(environment, *arguments, stdin=stdin)
    return time.perf_counter() - started


if __name__ == "__main__":
    figures.run(main)
