#!/usr/bin/env bash
# Builds both programs in build/release, as the packages have them. With GCC, the engine is compiled twice: the first
# flotilla-cli records a profile of some runs, which guides the optimisation of the second.
# Usage: packaging/build.sh [OPTION OF CMAKE ..]
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/.."
build=build/release

# One thread and fixed seeds, so the profile leads to the same code each time.
train() {
    local cli=$build/bin/flotilla-cli file
    find $build -name '*.gcda' -delete
    for file in resources/scenarios/*.flotilla; do
        $cli run "$file" --engine pure --quiet --trace - >/dev/null
    done
    if $cli bench --help >/dev/null 2>&1; then              # Windows has no bench
        $cli bench pure timeline >/dev/null || [ $? -eq 1 ] # recording makes it miss its limits
    fi
}

cmake --preset release -DFLOTILLA_WARNINGS=OFF "$@"
if grep -qs 'CMAKE_CXX_COMPILER_ID "GNU"' $build/CMakeFiles/*/CMakeCXXCompiler.cmake; then
    cmake $build -DFLOTILLA_PROFILE=generate
    cmake --build $build --target flotilla-cli
    train
    cmake $build -DFLOTILLA_PROFILE=use
fi
cmake --build $build --target flotilla flotilla-cli
