#!/bin/sh
# The suite, with a real browser. Called by `make test` and, with ALL=1, by `make test-all`.
# SQLite runs everything; PostgreSQL what can differ there (see tests/engines.py), or everything with ALL=1.
set -eu
BIN=${BIN:-.venv/bin}
unset DATABASE_URL
# Tests run side by side already: the threads of numpy would only wait for one another.
export OPENBLAS_NUM_THREADS=1
if [ -n "${CHANGED:-}" ]; then
    chosen=$("$BIN/python" -m tests.changed)
    # shellcheck disable=SC2086  # one path a word
    set -- $chosen "$@"
fi
# Side by side: the browser, Kannel, and both migrated databases where the migrations are new.
sh tests/browser.sh &
browser=$!
sh tests/kannel.sh &
kannel=$!
"$BIN/python" -m tests.databases &
database=$!
"$BIN/python" -m tests.postgresql true
wait $browser
wait $kannel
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
    # shellcheck disable=SC2046  # one path a word
    [ $# -gt 0 ] || set -- $("$BIN/python" -m tests.engines)
fi
"$BIN/python" -m tests.postgresql "$BIN/python" -m pytest -n 2 --dist worksteal -q --durations=10 -m "$chosen" "$@"
