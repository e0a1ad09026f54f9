#!/usr/bin/env bash
# Builds the parts of Qt for Windows that Flotilla needs, from the sources of this Debian release, and installs
# them in build/windows/qt. This takes half an hour of CPU time. Usage: tests/soak/windows/qt.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
mkdir -p "$root/build/windows"
cd "$root/build/windows"
qt=$PWD/qt
mingw=$(bash "$root/tests/build/conda.sh" windows)

# Features that Flotilla does not use, and libraries of which Qt has a copy in its own sources.
off=(androiddeployqt concurrent dbus direct2d1_1 dnslookup glib graphicsview
    icu mdiarea networklistmanager pkg_config printsupport qmake sql_odbc sqlmodel system_doubleconversion
    system_freetype system_harfbuzz system_jpeg system_pcre2 system_png system_sqlite system_zlib tabletevent
    tuiotouch udpsocket vulkan wizard xml zstd)
# Qt 6.8 does not compile without Direct2D and DirectWrite, and its style for Windows needs the graphics view.
if dpkg --compare-versions "$(dpkg-query -W -f '${Version}' qt6-base-dev)" lt 6.8; then
    off+=(direct2d directwrite directwrite3)
else
    off+=(style_windowsvista)
fi
off=("${off[@]/#/-DFEATURE_}")

# This Qt is for tests only, so the time of its build counts for more than its speed.
# Its SBOM would need a file that Debian removes from the sources.
quick=(-DQT_UNITY_BUILD=ON -DQT_GENERATE_SBOM=OFF -DQT_USE_DEFAULT_CMAKE_OPTIMIZATION_FLAGS=ON
    "-DCMAKE_C_FLAGS_RELEASE=-Og -DNDEBUG" "-DCMAKE_CXX_FLAGS_RELEASE=-Og -DNDEBUG")

install_module() { # name sources [option of cmake ..]
    cmake -S "$2" -B "$1-build" -G Ninja --toolchain "$root/tests/soak/windows/toolchain.cmake" \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$qt" "${quick[@]}" "${@:3}"
    cmake --build "$1-build" --parallel "$(count_jobs build)"
    cmake --install "$1-build" >"$1-install.log"
}

bash "$root/packaging/qt_sources.sh"
install_module base "$(echo "$PWD"/sources/qt6-base-*/)" -DQT_QMAKE_TARGET_MKSPEC=win32-g++ -DQT_BUILD_EXAMPLES=OFF \
    -DQT_BUILD_TESTS=OFF -DINPUT_opengl=no -DINPUT_openssl=no "${off[@]/%/=OFF}"
cp "$mingw"/x86_64-w64-mingw32/lib/{libgcc_s_seh-1,libstdc++-6}.dll "$qt/bin/"
mkdir -p "$qt/lib/fonts" # The offscreen platform has no others, and takes any of them for one that is missing.
cp /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf "$qt/lib/fonts/"
install_module svg "$(echo "$PWD"/sources/qt6-svg-*/)"
