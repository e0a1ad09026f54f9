#!/usr/bin/env bash
# Fetches the sources of this Debian release's Qt into ./sources, with the copy of SQLite that Debian removes from them.
# It keeps the packages that are there already. The system's own list of package sources does not change.
# Usage: cd FOLDER && packaging/qt_sources.sh
set -euo pipefail

fetch() { # package ..
    rm -rf apt sources.part
    mkdir -p apt/from apt/lists sources.part sources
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
    (cd sources.part && apt-get "${options[@]}" source "$@")
    mv sources.part/*/ sources/
    rm -r sources.part
}

missing=()
for package in qt6-base qt6-svg sqlite3; do
    compgen -G "sources/$package-*/" >/dev/null || missing+=("$package")
done
[ ${#missing[@]} -eq 0 ] || fetch "${missing[@]}"

sqlite=$(echo sources/qt6-base-*/)src/3rdparty/sqlite
[ ! -f "$sqlite/sqlite3.h" ] || exit 0
mkdir -p sqlite "$sqlite"
sqlite_sources=$(echo "$PWD"/sources/sqlite3-*/)
make -C sqlite -f "$sqlite_sources/main.mk" TOP="$sqlite_sources" BCC=cc sqlite3.c >sqlite.log
cp sqlite/sqlite3.[ch] "$sqlite/"
