#!/usr/bin/env bash
# Installs GCC and CMake from conda-forge in FOLDER, and prints the folder to put first in the PATH.
# Usage: install.sh FOLDER
set -euo pipefail

folder=${1:?name a folder}
# shellcheck source=packaging/deps/conda.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../../packaging/deps/conda.sh"
fetch_from_conda "$folder" gxx=16 cmake=4.4

# Packages link the compiler's libraries statically, and must not name this folder as their place.
sed -i 's/%{!static:-rpath /%{!static-libgcc:-rpath /' "$folder"/lib/gcc/*/*/*specs
mkdir "$folder/path"
ln -s "$folder"/bin/{cmake,cpack,ctest} "$folder/path"
for name in cc gcc c++ g++; do
    cat >"$folder/path/$name" <<END
#!/bin/sh
exec "$folder/bin/$name" --sysroot=/ "\$@"
END
    chmod +x "$folder/path/$name"
done
echo "$folder/path"
