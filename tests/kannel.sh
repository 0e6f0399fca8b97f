#!/bin/sh
# Unpacks Debian's Kannel into the virtual environment, for the SMS tests. Unpacking needs no root rights, and starts no
# service. If it cannot be downloaded, those tests are skipped, except in CI.
set -eu
BIN=${BIN:-.venv/bin}
home=$(cd "$BIN/.." && pwd)/kannel
if [ -x "$home/root/usr/lib/kannel/test/fakesmsc" ] || ! command -v apt-get >/dev/null 2>&1; then
    exit 0
fi
mkdir -p "$home/lists/partial" "$home/cache/archives/partial" "$home/root"
set -- -qq -o "Dir::State::lists=$home/lists" -o "Dir::Cache=$home/cache" -o Debug::NoLocking=1
apt-get "$@" update || exit 0
apt-get "$@" install -y --reinstall --download-only --no-install-recommends kannel kannel-extras >/dev/null || exit 0
for archive in "$home"/cache/archives/*.deb; do
    dpkg-deb --extract "$archive" "$home/root"
done
rm -r "$home/lists" "$home/cache"
