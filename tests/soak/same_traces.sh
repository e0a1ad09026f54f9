#!/usr/bin/env bash
# Every scenario and lesson gives the same trace and exit code with two builds of flotilla-cli.
# Usage: tests/soak/same_traces.sh FLOTILLA_CLI [LAUNCHER] OTHER_CLI
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
work=$(mktemp -d)
trap 'rm -rf "$work"' EXIT

play() { # name file flotilla-cli ..
    local code=0
    rm -f "$work/$1"
    "${@:3}" run "$2" --quiet --trace "$work/$1" >"$work/out" 2>&1 || code=$?
    echo "exit code $code" >>"$work/$1"
}

failed=0
for file in "$root"/resources/{scenarios,lessons,lessons/production}/*.flotilla; do
    play one "$file" "$1"
    play other "$file" "${@:2}"
    if cmp "$work/one" "$work/other"; then
        echo "$(basename "$file"): the same $(wc -l <"$work/one") lines"
    else
        failed=1
    fi
done
exit $failed
