#!/usr/bin/env bash
# Builds Flotilla for browsers: a folder, build/web/page, that any web server can serve. For Debian 13, Ubuntu 25.04, and
# later ones. The first call also builds Qt for WebAssembly, which takes about 25 minutes of CPU time; QT_WASM=FOLDER
# uses one that is there (with threads, and the module Svg). REPOSITORY=URL is the address of the sources that the page
# links to; without it, the page has no such links.
# Usage: packaging/web.sh
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
build=$root/build/web
qt=${QT_WASM:-$build/qt}
page=$build/page
repository=${REPOSITORY-}
font=/usr/share/fonts/truetype/droid/DroidSansFallbackFull.ttf
export EMSDK=${EMSDK:-/usr/share/emscripten} # Qt looks for Emscripten there

if ! command -v apt-get >/dev/null; then
    echo "packaging/web.sh needs Debian 13, Ubuntu 25.04 or later, since it builds with their Emscripten." >&2
    exit 1
fi
bash "$root/packaging/deps.sh" web
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
use_fetched_cmake
if [ -n "${QT_WASM-}" ] && [ ! -f "$qt/lib/cmake/Qt6Svg/Qt6SvgConfig.cmake" ]; then
    echo "There is no Qt for WebAssembly with the module Svg in QT_WASM=$QT_WASM. Without QT_WASM, this script builds" \
        "one." >&2
    exit 1
fi
[ -n "${QT_WASM-}" ] || [ -d "$qt/lib/cmake/Qt6Svg" ] || bash "$root/packaging/web/qt.sh"

mkdir -p "$build"
cmake -S "$root" --preset release -B "$build/program" --toolchain "$qt/lib/cmake/Qt6/qt.toolchain.cmake" \
    -DCMAKE_CXX_FLAGS=-pthread -DQT_SKIP_AUTO_PLUGIN_INCLUSION=OFF \
    -DQT_WASM_PTHREAD_POOL_SIZE=navigator.hardwareConcurrency+2 -DCMAKE_EXE_LINKER_FLAGS=-sDYNAMIC_EXECUTION=0 \
    >"$build/configure.log"
cmake --build "$build/program" --target flotilla

# Puts the texts of this build into a page.
fill_in() { # file name=text ..
    local text pair
    text=$(<"$root/packaging/web/$1")
    if [ -z "$repository" ]; then
        text=$(sed -E 's|<a href="@REPOSITORY@">([^<]*)</a>|\1|g; s|@REPOSITORY@|from the publisher of this page|' <<<"$text")
    fi
    for pair in "${@:2}"; do
        text=${text//@${pair%%=*}@/"${pair#*=}"}
    done
    printf '%s\n' "$text" >"$page/$1"
}

rm -rf "$page"
mkdir -p "$page"
cp "$root"/packaging/web/{page.css,page.js,requests.js,storage.js,worker.js} "$root/resources/icons/flotilla.svg" \
    "$build/program/bin/flotilla.js" "$page/"
# Not every web server compresses what it sends.
gzip -9 --no-name <"$build/program/bin/flotilla.wasm" >"$page/flotilla.wasm.pack"
# Qt's own font has no Chinese: this one has the characters of the translation.
cat "$root"/resources/translations/*.ts >"$build/texts"
python3 -m fontTools.subset "$font" --text-file="$build/texts" --no-hinting --layout-features= --output-file="$page/zh.ttf"
# The page loads the whole font only when a text needs it.
gzip -9 --no-name <"$font" >"$page/zh-whole.ttf.pack"
# Qt's font has no bold face either, and Qt imitates none for the stage's weight.
cp /usr/share/fonts/truetype/dejavu/DejaVuSans-Bold.ttf "$page/bold.ttf"

version=$(cat "$page"/* | sha256sum | cut -c -12)
qt_sources=https://sources.debian.org/src/qt6-base/
[ -z "${QT_WASM-}" ] || qt_sources=https://download.qt.io/archive/qt/
qt_version=$(sed -n 's/^set(PACKAGE_VERSION "\(.*\)")/\1/p' "$qt/lib/cmake/Qt6/Qt6ConfigVersionImpl.cmake")
fill_in index.html VERSION="$version" BYTES="$(stat -c %s "$page/flotilla.wasm.pack")" REPOSITORY="$repository"
fill_in about.html REPOSITORY="$repository" QT="$qt_version" QT_SOURCES="$qt_sources" \
    RELEASE="$(sed -n 's/^project(Flotilla VERSION \([0-9.]*\).*/\1/p' "$root/CMakeLists.txt")"

cat <<END
The page is in ${page#"$PWD/"}: copy the folder to any web server.
To open it on this machine: ${root#"$PWD/"}/packaging/web/serve.py
END
