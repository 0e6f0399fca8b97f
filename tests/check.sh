#!/bin/sh
# Run the static checks in parallel. Called by `make check`.
set -u
BIN=${BIN:-.venv/bin}
parts=$(mktemp -d)
trap 'rm -rf "$parts"' EXIT

check() {
    name=$1
    shift
    ("$@" >"$parts/$name.log" 2>&1 || touch "$parts/$name.failed") &
}

check types "$BIN/mypy"
check style "$BIN/ruff" check --quiet .
check format "$BIN/ruff" format --quiet --check .
check pages sh tests/lint_new.sh
check layers "$BIN/lint-imports" --no-cache
check django "$BIN/boucle" check
check migrations "$BIN/boucle" makemigrations --check --dry-run
wait
grep -h ^SKIPPED "$parts"/*.log
for failed in "$parts"/*.failed; do
    [ -e "$failed" ] || exit 0
    echo "== $(basename "$failed" .failed)"
    cat "${failed%.failed}.log"
done
exit 1
