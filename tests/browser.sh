#!/bin/sh
# Download a Chromium for the browser tests unless one is on PATH. Needs no root rights, and never fails.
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
    libraries=$home/root/usr/lib/$(uname -m)-linux-gnu
    cat >"$BIN/$PACKAGE" <<END
#!/bin/sh
export LD_LIBRARY_PATH="$libraries:$libraries/pulseaudio:$home/root/lib/$(uname -m)-linux-gnu"
export XDG_DATA_HOME="$home/root/usr/share" # its fonts
[ -d /etc/fonts ] || export FONTCONFIG_PATH="$home/root/etc/fonts"
exec "$home/root/usr/lib/chromium/$PACKAGE" "\$@"
END
    chmod +x "$BIN/$PACKAGE"
}

# The headless shell is preferred to a full Chromium: it renders pages in two thirds of the time.
if has $PACKAGE || [ -x "$BIN/$PACKAGE" ] || has chromium; then
    exit 0
fi
if (has apt-get && unpack >/dev/null 2>&1) || "$BIN/playwright" install chromium >/dev/null 2>&1; then
    exit 0
fi
echo "Chromium could not be downloaded, so the browser tests are skipped. To run them, install $PACKAGE or chromium." >&2
