#!/bin/sh
# Installs a headless Chromium for the browser tests unless one is on PATH. Needs no root rights.
set -eu
BIN=${BIN:-.venv/bin}
PACKAGE=chromium-headless-shell
has() { command -v "$1" >/dev/null 2>&1; }

# Unpacks Debian's package and its missing dependencies into the virtual environment.
unpack() {
    home=$(cd "$BIN/.." && pwd)/browser
    mkdir -p "$home/lists/partial" "$home/cache/archives/partial" "$home/root"
    set -- -qq -o "Dir::State::lists=$home/lists" -o "Dir::Cache=$home/cache" -o Debug::NoLocking=1
    apt-get "$@" update && apt-get "$@" install -y --download-only --no-install-recommends $PACKAGE || return 1
    for archive in "$home"/cache/archives/*.deb; do
        dpkg-deb --extract "$archive" "$home/root" || return 1
    done
    rm -r "$home/lists" "$home/cache"
    cat >"$BIN/$PACKAGE" <<END
#!/bin/sh
export LD_LIBRARY_PATH="$home/root/usr/lib/$(uname -m)-linux-gnu:$home/root/lib/$(uname -m)-linux-gnu"
export XDG_DATA_HOME="$home/root/usr/share" # its fonts
[ -d /etc/fonts ] || export FONTCONFIG_PATH="$home/root/etc/fonts"
exec "$home/root/usr/lib/chromium/$PACKAGE" "\$@"
END
    chmod +x "$BIN/$PACKAGE"
}

if has $PACKAGE || [ -x "$BIN/$PACKAGE" ]; then
    exit 0
fi
# The headless shell is preferred to a full Chromium: it renders pages in two thirds of the time.
if [ "$(id -u)" = 0 ] && has apt-get; then
    (apt-get update -qq && apt-get install -y -qq $PACKAGE) >/dev/null && exit 0
fi
if has chromium || (has apt-get && unpack >/dev/null) || "$BIN/playwright" install --only-shell chromium; then
    exit 0
fi
echo "The browser tests need Chromium, which could not be downloaded. Install $PACKAGE or chromium." >&2
exit 1
