#!/usr/bin/env bash
# Builds the parts of Qt for Windows that Flotilla needs, from the sources of this Debian release, and installs
# them in build/windows/qt. This takes about an hour of CPU time. Usage: tests/soak/windows/qt.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
mkdir -p "$root/build/windows"
cd "$root/build/windows"
qt=$PWD/qt

# Features that Flotilla does not use, and libraries of which Qt has a copy in its own sources.
off=(androiddeployqt concurrent dbus direct2d1_1 dnslookup glib graphicsview
    icu mdiarea networklistmanager pkg_config qmake sql_odbc system_doubleconversion
    system_freetype system_harfbuzz system_jpeg system_pcre2 system_png system_sqlite system_zlib tabletevent
    tuiotouch udpsocket vulkan wizard xml zstd)
# Qt 6.8 does not compile without Direct2D and DirectWrite, and its style for Windows needs the graphics view.
if dpkg --compare-versions "$(dpkg-query -W -f '${Version}' qt6-base-dev)" lt 6.8; then
    off+=(direct2d directwrite directwrite3)
else
    off+=(style_windowsvista)
fi
off=("${off[@]/#/-DFEATURE_}")

install_module() { # name sources [option of cmake ..]
    cmake -S "$2" -B "$1-build" -G Ninja --toolchain "$root/tests/soak/windows/toolchain.cmake" \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$qt" "${@:3}"
    cmake --build "$1-build"
    cmake --install "$1-build" >"$1-install.log"
}

bash "$root/packaging/qt_sources.sh"
install_module base "$(echo "$PWD"/sources/qt6-base-*/)" -DQT_QMAKE_TARGET_MKSPEC=win32-g++ -DQT_BUILD_EXAMPLES=OFF \
    -DQT_BUILD_TESTS=OFF -DINPUT_opengl=no -DINPUT_openssl=no "${off[@]/%/=OFF}"
for library in libgcc_s_seh-1 libstdc++-6 libwinpthread-1; do
    cp "$(x86_64-w64-mingw32-g++-posix -print-file-name=$library.dll)" "$qt/bin/"
done
mkdir -p "$qt/lib/fonts" # The offscreen platform has no others, and takes any of them for one that is missing.
cp /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf "$qt/lib/fonts/"
install_module svg "$(echo "$PWD"/sources/qt6-svg-*/)"
