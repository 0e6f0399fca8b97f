#!/bin/sh
# Usage: unpack.sh FOLDER PACKAGE…
# Unpacks Debian packages into a folder of the virtual environment. Unpacking needs no root rights, and starts no
# service. If they cannot be downloaded, the tests that use them are skipped, except in CI.
set -eu
BIN=${BIN:-.venv/bin}
home=$(cd "$BIN/.." && pwd)/$1
shift
packages=$*
if [ -d "$home/root/usr" ] || ! command -v apt-get >/dev/null 2>&1; then
    exit 0
fi
mkdir -p "$home/lists/partial" "$home/cache/archives/partial"
set -- -qq -o "Dir::State::lists=$home/lists" -o "Dir::Cache=$home/cache" -o Debug::NoLocking=1
apt-get "$@" update || exit 0
# shellcheck disable=SC2086  # split into one argument per package
apt-get "$@" install -y --reinstall --download-only --no-install-recommends $packages >/dev/null || exit 0
for archive in "$home"/cache/archives/*.deb; do
    dpkg-deb --extract "$archive" "$home/unfinished"
done
mv -T "$home/unfinished" "$home/root"
rm -r "$home/lists" "$home/cache"
