#!/usr/bin/env bash
# Installs tools from conda-forge in build/conda/NAME, unless they are there, and prints that folder.
# Exits with 77 if there is neither micromamba nor conda, which ctest reports as a skipped test.
# Usage: tests/build/conda.sh macos|libcxx18|windows|scripts|newest
set -euo pipefail

# The checks of every change have fixed versions. `newest` has none, so that it meets new warnings.
case ${1-} in
macos) packages=(clangxx=23 libcxx-devel=22 zig=0.15) ;; # zig brings the C headers of macOS
libcxx18) packages=(clangxx=18 libcxx-devel=18 zig=0.15) ;;
windows) packages=(gxx_impl_win-64=13) ;;
scripts) packages=(actionlint=1.7 shellcheck=0.11 powershell=7 mypy=2 ruff=0.14) ;;
newest) packages=(qt6-main clangxx gxx cmake ninja) ;;
*)
    echo "conda.sh knows macos, libcxx18, windows, scripts and newest, not \"${1-}\"." >&2
    exit 2
    ;;
esac

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
# shellcheck source=packaging/deps/conda.sh
source "$root/packaging/deps/conda.sh"
folder=$root/build/conda/$1
mkdir -p "$(dirname "$folder")"
exec 9>"$folder.lock" # tests run side by side
flock 9
# What conda has installed works only where it was installed.
if [ "$(cat "$folder/packages" "$folder/place" 2>/dev/null)" != "${packages[*]}"$'\n'"$folder" ]; then
    if ! find_conda >/dev/null; then
        echo "This check needs ${packages[*]} from conda-forge. Install micromamba, and run it again." >&2
        exit 77
    fi
    fetch_from_conda "$folder" "${packages[@]}"
    echo "$folder" >"$folder/place"
fi
echo "$folder"
