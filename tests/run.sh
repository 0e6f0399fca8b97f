#!/bin/sh
# Run one tier of the tests: quick (`make test`), slow (`make test-slow`) or all (`make test-all`).
set -eu
BIN=${BIN:-.venv/bin}
tier=$1
unset DATABASE_URL
# Tests already run in parallel, so numpy's own threads would only compete with them.
export OPENBLAS_NUM_THREADS=1
# A failure in CI must be reproducible, so only `make test-all` draws a new order of tests.
[ -n "${ALL:-}" ] || export PYTEST_ADDOPTS="--randomly-seed=1 ${PYTEST_ADDOPTS:-}"
# PYTEST_ADDOPTS=--durations=0 lists the time of every test.
export PYTEST_ADDOPTS="--durations=20 ${PYTEST_ADDOPTS:-}"
pytest="$BIN/python -m pytest --dist worksteal -q"

sh tests/unpack.sh age age

if [ "$tier" = quick ]; then
    sh tests/browser.sh
    # shellcheck disable=SC2046  # split into one argument per path
    exec $pytest -n auto -m "not slow and not exhaustive" $([ -z "${CHANGED:-}" ] || "$BIN/python" -m tests.changed)
fi

on_sqlite="slow and not exhaustive"
on_postgresql="engine and not browser and not exhaustive"
postgresql_files=$("$BIN/python" -m tests.engines)
postgresql_processes=1
if [ "$tier" = all ]; then
    on_sqlite=""
    on_postgresql="database and not browser"
    postgresql_files=tests
    postgresql_processes=2
fi

sh tests/browser.sh &
sh tests/unpack.sh kannel kannel kannel-extras &
sh tests/unpack.sh proxies caddy nginx systemd openssl &
sh tests/unpack.sh pgbouncer pgbouncer &
sh tests/unpack.sh voice baresip-core espeak-ng iproute2 &
sh tests/gdal.sh &
sh tests/twilio_api.sh &
"$BIN/python" -m tests.postgresql true & # migrates during the downloads
wait

results=$(mktemp -d)
trap 'rm -rf "$results"' EXIT

test_postgresql() {
    # shellcheck disable=SC2086  # split into one argument per path
    "$BIN/python" -m tests.postgresql $pytest -n $postgresql_processes -m "$on_postgresql" $postgresql_files \
        >"$results/log" 2>&1 && touch "$results/passed"
}

failed=0
echo "== SQLite"
# Both engines at once, as these tests often wait for a server or a browser. A third SQLite process only slows the run.
# Ctrl-C stops a pipeline, unlike `&`.
test_postgresql | $pytest -n 2 -m "$on_sqlite" || failed=1
echo "== PostgreSQL"
cat "$results/log"
[ -e "$results/passed" ] || failed=1
exit $failed
