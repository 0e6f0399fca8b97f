#!/bin/sh
# Downloads Twilio's OpenAPI description (MIT) into the virtual environment, from Twilio's own npm package.
# If it cannot be downloaded, the test that uses it is skipped, except in CI.
set -eu
BIN=${BIN:-.venv/bin}
home=$(cd "$BIN/.." && pwd)/twilio
if [ -e "$home/twilio_api_v2010.json" ] || ! command -v npm >/dev/null 2>&1; then
    exit 0
fi
mkdir -p "$home"
cd "$home"
archive=$(npm pack --silent @twilio/cli-core@8.3.2) || exit 0
tar -xzf "$archive" --strip-components=4 package/src/services/twilio-api/twilio_api_v2010.json
rm "$archive"
