#!/usr/bin/env bash
# Builds Flotilla and opens its window. The next call builds only what has changed.
# Usage: packaging/run.sh [FILE.flotilla]
#        packaging/run.sh --cli [ARGUMENT ..]: builds and runs the command line instead
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
build=$root/build/quick

program=flotilla
walks_through=
if [ "${1-}" = --cli ]; then
    program=flotilla-cli
    shift
fi

# Prints why no window can be opened, and fails if one can.
lacks_display() {
    local words
    [ "$(uname -s)" = Linux ] && [ -z "${QT_QPA_PLATFORM-}" ] || return 1
    if [ -z "${DISPLAY-}${WAYLAND_DISPLAY-}" ]; then
        echo "DISPLAY and WAYLAND_DISPLAY are not set"
    else
        words=$("$build/probe/probe" display 2>&1) && return 1
        echo "Qt says: ${words%%$'\n'*}"
    fi
}

# Shows the share of the units that are compiled; each takes about as long, and all other steps are short.
show_progress() { # number of units
    local line finished=0
    while IFS= read -r line; do
        [[ $line == @*/Unity/* ]] || continue
        finished=$((finished + 1))
        printf "%3d %% built$([ -t 2 ] && echo '\r' || echo '\n')" $((100 * finished / $1)) >&2
    done
    [ ! -t 2 ] || printf '           \r' >&2
}

# Piped input is meant for the program, so no step before it may read any. At a terminal, deps.sh may ask questions.
if [ -t 0 ]; then
    bash "$root/packaging/deps.sh"
else
    bash "$root/packaging/deps.sh" </dev/null
fi
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
use_tools
configure_quick ON -DBUILD_TESTING=OFF </dev/null >&2

if [ $program = flotilla ] && why=$(lacks_display); then
    echo "There is no display to open the window on ($why), so here is a scenario in the terminal." >&2
    program=flotilla-cli
    if [ $# -eq 0 ]; then
        walks_through=yes
    else
        set -- run --story "$@"
    fi
fi

units=$(ninja -C "$build" -t commands "$program" </dev/null | grep -c -- '-c .*/Unity/')
# Each compiler warns of something else, so its words are shown only if it fails.
if ! NINJA_STATUS=@ cmake --build "$build" --target "$program" </dev/null 2>&1 \
    | tee "$build/build.log" | show_progress "$units"; then
    grep -v '^@' "$build/build.log" >&2 || true
    stop_after_build "$build/build.log"
fi

if [ -n "$walks_through" ]; then
    exec bash "$root/packaging/walkthrough.sh" "$build/bin/$program" "$root/build"
fi
if [ "$program" = flotilla ] && [ -x "$build/bin/flotilla.app/Contents/MacOS/flotilla" ]; then
    program=flotilla.app/Contents/MacOS/flotilla
fi
exec "$build/bin/$program" "$@"
