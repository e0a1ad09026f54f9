#!/usr/bin/env bash
# Builds Flotilla and its tests in build/quick, and runs them. The arguments go to ctest.
# Usage: tests/run.sh [-L FOLDER | -R NAME | ..]
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
cd "$root"

bash packaging/deps.sh tests
source packaging/deps/tools.sh
use_tools
# Each compiler warns of something else, so only CI takes a warning for an error.
configure_quick OFF -DBUILD_TESTING=ON "-DFLOTILLA_WERROR=${FLOTILLA_WERROR:-OFF}"
cmake --build --preset quick 2>&1 | tee build/quick/build.log || stop_after_build build/quick/build.log
bash tests/build/ctest.sh --preset quick "$@"
