#!/usr/bin/env bash
# Builds both programs in build/release, as the packages have them. With GCC, the engine is compiled twice: the first
# flotilla-cli records a profile of some runs, which guides the optimisation of the second.
# Usage: packaging/build.sh [OPTION OF CMAKE ..]
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
source packaging/deps/tools.sh
use_fetched_cmake
use_compiler
build=build/release

# Seven servers with two clients, and a leader that crashes every three seconds.
long_scenario() {
    local round call
    printf '%s\n' 'cluster 7 seed=5' 'client C1' 'client C2'
    for round in {1..60}; do
        for call in {1..30}; do
            printf '%s\n' "call C1 put k$call $round" "call C2 get k$call"
        done
        printf '%s\n' 'run 2s' 'run until leader' 'crash leader' 'run 1s' 'restart all'
    done
}

# Windows looks for libstdc++-6.dll in the PATH, where Git Bash puts its own first. The program needs the compiler's.
prefer_compilers_libraries() {
    local compiler
    has_command cygpath || return 0
    compiler=$(sed -n 's/^set(CMAKE_CXX_COMPILER "\(.*\)").*/\1/p' $build/CMakeFiles/*/CMakeCXXCompiler.cmake)
    PATH=$(dirname "$(cygpath -u "${compiler##*$'\n'}")"):$PATH
}

# One thread and fixed seeds, so the profile leads to the same code each time. No workload of `bench` is among
# these runs, since its figures would be better than what users get.
train() {
    local cli=$build/bin/flotilla-cli file
    find $build -name '*.gcda' -delete
    for file in resources/scenarios/*.flotilla; do
        $cli run "$file" --engine pure --quiet --trace - >/dev/null
    done
    long_scenario >$build/training.flotilla
    $cli run $build/training.flotilla --engine pure >/dev/null
    $cli render $build/training.flotilla --at 1s --out $build/training.svg # it keeps a timeline
}

# CMake also searches the folder that it is installed in, which may have a fetched Qt.
configure release "-DCMAKE_IGNORE_PREFIX_PATH=$fetched/tools" "$@"
if grep -qs 'CMAKE_CXX_COMPILER_ID "GNU"' $build/CMakeFiles/*/CMakeCXXCompiler.cmake; then
    export CCACHE_BASEDIR= # with a base_dir, ccache gives the two builds different paths, and the profile does not fit
    cmake $build -DFLOTILLA_PROFILE=generate
    cmake --build $build --target flotilla-cli
    prefer_compilers_libraries
    train
    cmake $build -DFLOTILLA_PROFILE=use
fi
cmake --build $build --target flotilla flotilla-cli
