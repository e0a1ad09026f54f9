#!/usr/bin/env bash
# Builds the parts of Qt for Windows that Flotilla needs, from the sources of this Debian release, and installs
# them in build/windows/qt. This takes about an hour of CPU time. Usage: tests/soak/windows/qt.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)
mkdir -p "$root/build/windows"
cd "$root/build/windows"
qt=$PWD/qt

# Features that Flotilla does not use, and libraries of which Qt has a copy in its own sources.
off=(androiddeployqt concurrent dbus direct2d direct2d1_1 directwrite directwrite3 dnslookup glib graphicsview
    icu mdiarea networklistmanager pkg_config qmake sql_odbc system_doubleconversion
    system_freetype system_harfbuzz system_jpeg system_pcre2 system_png system_sqlite system_zlib tabletevent
    tuiotouch udpsocket vulkan wizard xml zstd)
off=("${off[@]/#/-DFEATURE_}")

# Fetches Debian source packages. The system's own list of package sources does not change.
fetch_sources() { # package ..
    mkdir -p apt/from apt/lists sources
    local file
    for file in /etc/apt/sources.list /etc/apt/sources.list.d/*; do
        [ -f "$file" ] || continue
        case $file in
        *.list) sed -n 's/^deb /deb-src /p' "$file" >"apt/from/$(basename "$file")" ;;
        *.sources) sed 's/^Types:.*/Types: deb-src/' "$file" >"apt/from/$(basename "$file")" ;;
        esac
    done
    local options=(-q -o Dir::Etc::SourceList=/dev/null -o "Dir::Etc::SourceParts=$PWD/apt/from"
        -o "Dir::State::Lists=$PWD/apt/lists" -o APT::Sandbox::User=root)
    apt-get "${options[@]}" update
    (cd sources && apt-get "${options[@]}" source "$@")
}

# Debian removes the copy of SQLite from Qt's sources.
restore_sqlite() { # Qt's sources
    mkdir -p sqlite "$1/src/3rdparty/sqlite"
    (cd sqlite && bash ../sources/sqlite3-*/configure --disable-tcl && make sqlite3.c) >sqlite.log
    cp sqlite/sqlite3.[ch] "$1/src/3rdparty/sqlite/"
}

install_module() { # name sources [option of cmake ..]
    cmake -S "$2" -B "$1-build" -G Ninja --toolchain "$root/tests/soak/windows/toolchain.cmake" \
        -DCMAKE_BUILD_TYPE=Release -DCMAKE_INSTALL_PREFIX="$qt" "${@:3}"
    cmake --build "$1-build"
    cmake --install "$1-build" >"$1-install.log"
}

missing=()
for package in qt6-base qt6-svg sqlite3; do
    compgen -G "sources/$package-*/" >/dev/null || missing+=("$package")
done
[ ${#missing[@]} -eq 0 ] || fetch_sources "${missing[@]}"
base=$(echo "$PWD"/sources/qt6-base-*/)
[ -f "$base/src/3rdparty/sqlite/sqlite3.c" ] || restore_sqlite "$base"

install_module base "$base" -DQT_QMAKE_TARGET_MKSPEC=win32-g++ -DQT_BUILD_EXAMPLES=OFF -DQT_BUILD_TESTS=OFF \
    -DINPUT_opengl=no -DINPUT_openssl=no "${off[@]/%/=OFF}"
for library in libgcc_s_seh-1 libstdc++-6 libwinpthread-1; do
    cp "$(x86_64-w64-mingw32-g++-posix -print-file-name=$library.dll)" "$qt/bin/"
done
mkdir -p "$qt/lib/fonts" # The offscreen platform has no others, and takes any of them for one that is missing.
cp /usr/share/fonts/truetype/dejavu/DejaVuSans{,-Bold,Mono,Mono-Bold}.ttf "$qt/lib/fonts/"
install_module svg "$(echo "$PWD"/sources/qt6-svg-*/)"
