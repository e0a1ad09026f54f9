#!/usr/bin/env bash
# Builds the parts of Qt for WebAssembly that Flotilla needs, from the sources of this Debian release, and installs
# them in build/web/qt. This takes about 25 minutes of CPU time. Usage: packaging/web/qt.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
mkdir -p "$root/build/web"
cd "$root/build/web"
qt=$PWD/qt
export EMSDK=/usr/share/emscripten # Qt looks for Emscripten there

# Features that Flotilla does not use, and libraries of which Qt has a copy in its own sources.
off=(androiddeployqt concurrent dbus graphicsview mdiarea pkg_config qmake ssl system_doubleconversion system_freetype
    system_harfbuzz system_jpeg system_pcre2 system_png system_sqlite system_zlib wizard xml zstd)
off=("${off[@]/#/-DFEATURE_}")

bash "$root/packaging/qt_sources.sh"
cmake -S "$(echo sources/qt6-base-*/)" -B base-build -G Ninja --toolchain "$root/packaging/web/toolchain.cmake" \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$qt" -DBUILD_SHARED_LIBS=OFF -DQT_UNITY_BUILD=ON \
    -DQT_QMAKE_TARGET_MKSPEC=wasm-emscripten -DQT_BUILD_EXAMPLES=OFF -DQT_BUILD_TESTS=OFF -DQT_GENERATE_SBOM=OFF \
    -DQT_FEATURE_thread=ON -DFEATURE_optimize_size=ON "${off[@]/%/=OFF}"
cmake --build base-build --parallel "$(count_jobs build)"
cmake --install base-build >base-install.log
cmake -S "$(echo sources/qt6-svg-*/)" -B svg-build -G Ninja --toolchain "$qt/lib/cmake/Qt6/qt.toolchain.cmake" \
    -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$qt" -DQT_UNITY_BUILD=ON -DQT_GENERATE_SBOM=OFF
cmake --build svg-build --parallel "$(count_jobs build)"
cmake --install svg-build >svg-install.log
