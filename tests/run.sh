#!/bin/sh
# Run the test suite. Called by `make test` and, with ALL=1, by `make test-all`.
# Every test runs on SQLite. PostgreSQL gets the database-specific tests (see tests/engines.py), or all with ALL=1.
set -eu
BIN=${BIN:-.venv/bin}
unset DATABASE_URL
# Tests already run in parallel, so numpy's own threads would only compete with them.
export OPENBLAS_NUM_THREADS=1
# A failure in CI must be reproducible, so only `make test-all` draws a new order of tests.
[ -n "${ALL:-}" ] || export PYTEST_ADDOPTS="--randomly-seed=1 ${PYTEST_ADDOPTS:-}"
if [ -n "${CHANGED:-}" ]; then
    chosen=$("$BIN/python" -m tests.changed)
    # shellcheck disable=SC2086  # split into one argument per path
    set -- $chosen "$@"
fi
# In parallel: install the browser, Kannel and GDAL, and rebuild both test databases if the migrations changed.
sh tests/browser.sh &
browser=$!
sh tests/kannel.sh &
kannel=$!
sh tests/gdal.sh &
gdal=$!
"$BIN/python" -m tests.databases &
database=$!
"$BIN/python" -m tests.postgresql true
wait $browser
wait $kannel
wait $gdal
wait $database
echo "== SQLite"
# Three processes for two processors: some tests wait for a server or a browser.
"$BIN/python" -m pytest -n 3 --dist worksteal -q --durations=10 "$@"
if [ -n "${CHANGED:-}" ]; then
    exit 0
fi
echo "== PostgreSQL"
chosen="database and not browser"
if [ -z "${ALL:-}" ]; then
    chosen="engine and not browser"
    # shellcheck disable=SC2046  # split into one argument per path
    [ $# -gt 0 ] || set -- $("$BIN/python" -m tests.engines)
fi
"$BIN/python" -m tests.postgresql "$BIN/python" -m pytest -n 2 --dist worksteal -q --durations=10 -m "$chosen" "$@"
