#!/usr/bin/env bash
# Runs a program that was built for Windows. Usage: tests/soak/windows/wine.sh PROGRAM.exe [ARGUMENT ..]
set -euo pipefail

folder=$(cd "$(dirname "${BASH_SOURCE[0]}")/../../.." && pwd)/build/windows
export WINEPREFIX=$folder/wine WINEPATH=${WINEPATH-Z:$folder/qt/bin} WINEDEBUG=${WINEDEBUG:--all}
export WINEDLLOVERRIDES="mscoree,mshtml=" # without them wine would ask to download Mono and Gecko
for name in $(compgen -e QT_); do
    export "WINE$name=${!name}" # wine drops variables that begin with QT_
done
# Debian's wine fails to start a program whose heap the kernel happens to put at an address that Windows reserves.
wine=(setarch --addr-no-randomize wine)
setarch --addr-no-randomize true 2>/dev/null || wine=(wine) # a container may not allow it
if [ ! -p /dev/stderr ]; then
    exec "${wine[@]}" "$@"
fi
# wine leaves programs in the background with this standard error, and the reader of a pipe would wait for them.
errors=$(mktemp)
trap 'cat "$errors" >&2; rm "$errors"' EXIT
"${wine[@]}" "$@" 2>"$errors"
