#!/usr/bin/env bash
# Builds Flotilla for Windows with conda-forge's MinGW on Debian and runs it under wine. Steps:
#   qt       builds Qt for Windows, if it is not there yet
#   program  builds both programs
#   traces   every scenario and lesson gives the trace and the exit code that it gives on this system
#   close    the program ends each time its window is closed; saves a picture of it in build/windows/window.png
#   install  the installer works, and the installed program runs
#   tests    the test suite
# Usage: tests/soak/windows.sh FLOTILLA_CLI [STEP ..]; FLOTILLA_CLI is the program of this system.
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
cli=$(realpath "$1")
shift
tools=$root/tests/soak/windows
folder=$root/build/windows
build=$folder/flotilla

build_flotilla() { # target ..
    cmake -S "$root" -B "$build" -G Ninja --toolchain "$tools/toolchain.cmake" -DCMAKE_BUILD_TYPE=Release \
        -DCMAKE_UNITY_BUILD=ON -DFLOTILLA_ALL_TESTS=ON "-DCMAKE_CXX_FLAGS_RELEASE=-O2 -DNDEBUG" \
        -DWINDEPLOYQT_EXECUTABLE="$tools/deploy.sh"
    cmake --build "$build" --target "$@"
}

bash "$root/tests/build/conda.sh" windows >/dev/null # the compiler of toolchain.cmake
if [ $# -eq 0 ]; then
    set -- qt program traces close install tests
fi
failed=()
for step in "$@"; do
    echo "-- $step"
    case $step in
    qt) [ -d "$folder/qt/lib/cmake/Qt6Svg" ] || bash "$tools/qt.sh" ;;
    program) build_flotilla flotilla flotilla-cli ;;
    traces) bash "$root/tests/soak/same_traces.sh" "$cli" "$tools/wine.sh" "$build/bin/flotilla-cli.exe" || failed+=("$step") ;;
    close)
        WINEPREFIX=$folder/wine wineserver -w # or the window would open on the desktop of the step before
        FLOTILLA_PICTURE=$folder/window.png \
            bash "$root/tests/soak/close.sh" 50 "$tools/wine.sh" "$build/bin/flotilla.exe" || failed+=("$step")
        ;;
    install) bash "$tools/install.sh" "$cli" || failed+=("$step") ;;
    tests)
        "$tools/wine.sh" wineboot # creates wine's folder, which can fail if two tests try it at once
        build_flotilla all
        ctest --test-dir "$build" --parallel "$(count_jobs test)" --output-on-failure || failed+=("$step")
        ;;
    *)
        echo "windows.sh has the steps qt, program, traces, close, install and tests, not $step." >&2
        exit 2
        ;;
    esac
done
if [ ${#failed[@]} -gt 0 ]; then
    echo "Failed under wine: ${failed[*]}" >&2
    exit 1
fi
