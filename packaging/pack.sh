#!/usr/bin/env bash
# Packs the release build into build/release/packages: .deb, .tar.gz and, where there is rpmbuild, .rpm on Linux,
# a .dmg on macOS. The same sources give the same packages on the same system:
# no path, no time and no machine's name gets into them.
# Usage: packaging/pack.sh [GENERATOR], one of CPack's or AppImage
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)
build=$root/build/release

if [ -z "${SOURCE_DATE_EPOCH-}" ]; then
    SOURCE_DATE_EPOCH=$(git -C "$root" log -1 --format=%ct 2>/dev/null || date -r "$root/CHANGELOG.md" +%s)
fi
export SOURCE_DATE_EPOCH

bash "$root/packaging/deps.sh" pack
# shellcheck source=packaging/deps/tools.sh
source "$root/packaging/deps/tools.sh"
use_fetched_cmake
options=()
if [ "$(uname -s)" = Linux ]; then # the compiler's library is newer than that of the system, which Qt keeps using
    options=("-DCMAKE_EXE_LINKER_FLAGS=-static-libstdc++ -static-libgcc -Wl,--exclude-libs,ALL")
fi
bash "$root/packaging/build.sh" ${options[@]+"${options[@]}"}
if [ "${1-}" = AppImage ]; then
    exec bash "$root/packaging/linux/appimage.sh" "$build"
fi
cd "$build"
cpack ${1:+-G "$1"}
