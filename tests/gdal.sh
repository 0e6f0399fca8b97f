#!/bin/sh
# Unpacks Debian's GDAL into the virtual environment unless ogr2ogr is on PATH. Unpacking needs no root rights. If it
# cannot be downloaded, the test that uses it is skipped, except in CI.
set -eu
BIN=${BIN:-.venv/bin}
home=$(cd "$BIN/.." && pwd)/gdal
if [ -x "$BIN/ogr2ogr" ] || command -v ogr2ogr >/dev/null 2>&1 || ! command -v apt-get >/dev/null 2>&1; then
    exit 0
fi
mkdir -p "$home/lists/partial" "$home/cache/archives/partial" "$home/root"
set -- -qq -o "Dir::State::lists=$home/lists" -o "Dir::Cache=$home/cache" -o Debug::NoLocking=1
apt-get "$@" update || exit 0
apt-get "$@" install -y --download-only --no-install-recommends gdal-bin >/dev/null || exit 0
for archive in "$home"/cache/archives/*.deb; do
    dpkg-deb --extract "$archive" "$home/root"
done
rm -r "$home/lists" "$home/cache"
lib=$home/root/usr/lib/$(uname -m)-linux-gnu
cat >"$BIN/ogr2ogr" <<END
#!/bin/sh
export LD_LIBRARY_PATH="$lib:$lib/blas:$lib/lapack:$home/root/usr/lib:$home/root/lib/$(uname -m)-linux-gnu"
export PROJ_DATA="$home/root/usr/share/proj" GDAL_DATA="$home/root/usr/share/gdal"
exec "$home/root/usr/bin/ogr2ogr" "\$@"
END
chmod +x "$BIN/ogr2ogr"
