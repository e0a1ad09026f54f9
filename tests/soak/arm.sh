#!/usr/bin/env bash
# Builds flotilla-cli for 64-bit ARM on Debian, and runs it under qemu-user. It has to give the traces of FLOTILLA_CLI.
# Usage: tests/soak/arm.sh FLOTILLA_CLI
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
cli=$(realpath "$1")
folder=$root/build/arm
system=$folder/system
triplet=aarch64-linux-gnu

# Unpacks Qt's arm64 packages and all that they need. Installing them would add an architecture to this system.
unpack_qt() {
    local package options=(-q -o APT::Architecture=arm64 -o APT::Architectures=arm64 -o APT::Sandbox::User=root
        -o "Dir::State=$folder/apt" -o "Dir::State::Status=$folder/apt/status" -o "Dir::Cache=$folder/apt")
    rm -rf "$folder/apt" "$system.part"
    mkdir -p "$folder"/apt/{lists,archives} "$system.part/usr/lib"
    ln -s usr/lib "$system.part/lib"
    touch "$folder/apt/status"
    apt-get "${options[@]}" update
    apt-get "${options[@]}" install -y --download-only --no-install-recommends qt6-base-dev qt6-svg-dev libqt6sql6-sqlite
    for package in "$folder"/apt/archives/*.deb; do
        dpkg-deb --fsys-tarfile "$package" | tar -x --keep-directory-symlink -C "$system.part"
    done
    mv "$system.part" "$system"
}

for program in $triplet-g++ qemu-aarch64; do
    command -v "$program" >/dev/null || {
        echo "arm.sh needs $program. On Debian, packaging/deps.sh soak installs it." >&2
        exit 1
    }
done
[ -d "$system" ] || unpack_qt

# Libraries come from the unpacked packages, and Qt's tools from this system.
host=/usr/lib/$(dpkg-architecture -q DEB_HOST_MULTIARCH)/cmake
libraries=$system/usr/lib/$triplet
cmake -S "$root" --preset quick -B "$folder/flotilla" -DBUILD_TESTING=OFF -DCMAKE_SYSTEM_NAME=Linux \
    -DCMAKE_SYSTEM_PROCESSOR=aarch64 -DCMAKE_CXX_COMPILER=$triplet-g++ "-DCMAKE_FIND_ROOT_PATH=$system" \
    -DCMAKE_FIND_ROOT_PATH_MODE_{LIBRARY,INCLUDE,PACKAGE}=ONLY -DCMAKE_FIND_ROOT_PATH_MODE_PROGRAM=NEVER \
    -DQT_HOST_PATH=/usr "-DQT_HOST_PATH_CMAKE_DIR=$host" "-DQt6LinguistTools_DIR=$host/Qt6LinguistTools" \
    "-DCMAKE_EXE_LINKER_FLAGS=-Wl,--allow-shlib-undefined"
cmake --build "$folder/flotilla" --target flotilla-cli
bash "$root/tests/soak/same_traces.sh" "$cli" qemu-aarch64 -L "$system" -E "QT_PLUGIN_PATH=$libraries/qt6/plugins" \
    "$folder/flotilla/bin/flotilla-cli"
