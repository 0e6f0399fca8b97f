"""Run the main benchmarks in sequence.

python -m benchmarks [number of fiches]
"""

import subprocess
import sys

BENCHMARKS = ("start", "propose", "lists", "datasette", "export", "coordinators", "room", "after_alert", "failover")
STANDALONE = ("start", "propose", "after_alert", "failover")  # these use their own database


def main() -> None:
    """Run each benchmark in its own process; exit with an error if any misses its target."""
    number = sys.argv[1] if sys.argv[1:] else "100000"
    missed = []
    for name in BENCHMARKS:
        print(f"== {name}", flush=True)
        command = [sys.executable, "-m", f"benchmarks.{name}", *([] if name in STANDALONE else [number])]
        if subprocess.run(command, check=False).returncode:
            missed.append(name)
    if missed:
        raise SystemExit(f"Missed or not measured: {', '.join(missed)}.")


if __name__ == "__main__":
    main()
