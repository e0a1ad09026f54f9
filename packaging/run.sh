#!/usr/bin/env bash
# Builds Flotilla and opens its window. The next call builds only what has changed.
# Usage: packaging/run.sh [FILE.flotilla]
#        packaging/run.sh --cli [ARGUMENT ..]: builds and runs the command line instead
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
build=$root/build/quick

program=flotilla
if [ "${1-}" = --cli ]; then
    program=flotilla-cli
    shift
elif [ "$(uname -s)" = Linux ] && [ -z "${DISPLAY-}${WAYLAND_DISPLAY-}${QT_QPA_PLATFORM-}" ]; then
    echo "There is no display to open the window on (DISPLAY and WAYLAND_DISPLAY are not set)," \
        "so here is a scenario in the terminal." >&2
    program=flotilla-cli
    if [ $# -eq 0 ]; then
        set -- "$root/resources/scenarios/walkthrough.flotilla"
    fi
    set -- run "$@"
fi

# Shows how far the build is, and whatever a compiler says.
show_progress() {
    local line percent shown=-1
    while IFS= read -r line; do
        case $line in
        @*)
            percent=${line#@} percent=${percent%%%*} percent=$((percent))
            if [ -t 2 ]; then
                printf '\r%3d %% built' "$percent" >&2
            elif [ $((percent / 20)) -gt "$shown" ]; then
                shown=$((percent / 20))
                echo "$percent % built" >&2
            fi
            ;;
        ninja:*) ;;
        *) printf '%s\n' "$line" >&2 ;;
        esac
    done
    [ ! -t 2 ] || printf '\r             \r' >&2
}

bash "$root/packaging/deps.sh"
if [ ! -f "$build/build.ninja" ]; then
    echo "Building $program for the first time. This takes a few minutes." >&2
    # Each compiler warns of something else, which is no reason not to start.
    cmake -S "$root" --preset quick -DFLOTILLA_WARNINGS=OFF >/dev/null
fi
NINJA_STATUS='@%p ' cmake --build "$build" --target "$program" | show_progress

if [ "$program" = flotilla ] && [ -x "$build/bin/flotilla.app/Contents/MacOS/flotilla" ]; then
    program=flotilla.app/Contents/MacOS/flotilla
fi
exec "$build/bin/$program" "$@"
