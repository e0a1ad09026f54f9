#!/usr/bin/env bash
# Builds Flotilla with the newest Qt, CMake, clang and g++ of conda-forge, with warnings as errors. The window's tests
# run in clang's build, and the programs of both have to give the traces of FLOTILLA_CLI.
# Usage: tests/soak/newest.sh FLOTILLA_CLI [clang++|g++ ..]
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cli=$(realpath "$1")
shift
[ $# -gt 0 ] || set -- clang++ g++
tools=$(bash "$root/tests/build/conda.sh" newest)
export PATH=$tools/bin:$PATH

for compiler in "$@"; do
    build=$root/build/newest/$compiler
    tests=ON
    [ "$compiler" = clang++ ] || tests=OFF
    echo "-- $("$compiler" --version | head -n 1), $(cmake --version | head -n 1), Qt $(qmake6 -query QT_VERSION)"
    cmake -S "$root" --preset quick -B "$build" -Werror=deprecated "-DCMAKE_CXX_COMPILER=$compiler" \
        "-DCMAKE_PREFIX_PATH=$tools" -DCMAKE_CXX_FLAGS_RELEASE=-DNDEBUG -DFLOTILLA_WERROR=ON \
        "-DBUILD_TESTING=$tests" -DFLOTILLA_TESTS=^gui/
    cmake --build "$build"
    bash "$root/tests/soak/same_traces.sh" "$cli" "$build/bin/flotilla-cli"
    [ $tests = OFF ] || bash "$root/tests/build/ctest.sh" --test-dir "$build" --output-on-failure -R ^gui/tst_
done
