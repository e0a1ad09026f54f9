#!/usr/bin/env bash
# Makes the installer, installs Flotilla with it, plays a scenario with what was installed, and removes it again.
# Usage: tests/soak/windows/install.sh FLOTILLA_CLI, which is the program of this system
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
build=$root/build/windows/flotilla
wine=$root/tests/soak/windows/wine.sh
installed="$root/build/windows/wine/drive_c/Program Files/Flotilla"
scenario=share/flotilla/scenarios/walkthrough.flotilla
classes=(flotilla Flotilla.Scenario Flotilla.Assignment Flotilla.Recording Flotilla.Trace)

registered() { # key
    "$wine" reg query "HKCR\\$1" 2>/dev/null
}
is_registered() {
    local class
    for class in "${classes[@]}"; do
        ! registered "$class" >/dev/null || return 0
    done
    return 1
}

work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT
rm -rf "$build/packages"
# Debian's wine runs programs for 64 bits only, and NSIS makes others unless told otherwise.
echo "Target amd64-unicode" >"$work/.nsisconf.nsh"
(cd "$build" && HOME=$work cpack -G NSIS -D CPACK_NSIS_COMPRESSOR=zlib)
"$wine" "$build"/packages/*.exe /S
# Without Qt's folder in the PATH it has to find all libraries where they were installed.
WINEPATH="" "$wine" "$installed/bin/flotilla-cli.exe" run "$installed/$scenario" --quiet --trace "$work/windows"
"$1" run "$installed/$scenario" --quiet --trace "$work/here"
cmp "$work/here" "$work/windows"
for class in "${classes[@]}"; do
    registered "$class\\shell\\open\\command" | grep -F 'flotilla.exe" -- "%1"'
done
registered flotilla | grep 'URL Protocol'
registered .flotilla | grep 'Flotilla.Scenario'
"$wine" "$installed/Uninstall.exe" /S
for ((second = 0; second < 60; ++second)); do # it goes on in the background
    [ -e "$installed" ] || is_registered || exit 0
    sleep 1
done
echo "Files or keys of the registry are left after removal:" >&2
find "$installed" >&2
exit 1
