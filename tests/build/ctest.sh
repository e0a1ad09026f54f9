#!/usr/bin/env bash
# Runs ctest with these arguments. The last lines name the skipped tests, and the failed checks with file and line.
# Usage: tests/build/ctest.sh --preset NAME [ARGUMENT ..]
set -uo pipefail

here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=packaging/deps/tools.sh
source "$here/../../packaging/deps/tools.sh"
use_test_programs

# SQLite waits for the disk at every commit, so the tests have their homes in memory if there is room.
room=$(df -Pm /dev/shm 2>/dev/null | awk 'END { print $4 + 0 }')
if [ "${room:-0}" -gt 1000 ]; then
    home=$(mktemp -d /dev/shm/flotilla-tests-XXXXXX)
    export HOME=$home TMPDIR=$home
else
    home=$(mktemp -d)
fi
trap 'rm -rf "$home"' EXIT

CTEST_PARALLEL_LEVEL=$(count_jobs test) # a -j among the arguments counts for more
export CTEST_PARALLEL_LEVEL
report=$home/report.xml
previous=
for argument in "$@"; do # ctest writes only one report
    [ "$previous" != --output-junit ] || report=$argument
    previous=$argument
done
[[ $report == /* ]] || report=$PWD/$report
ctest --test-output-size-passed 1000000 "$@" --output-junit "$report" 2>&1 | tee "$home/ctest.log"
result=$?
cmake "-DREPORT=$report" -P "$here/skips.cmake" 2>&1 || result=1
[ "$result" -ne 0 ] || exit 0

# ctest prints the output of a failed test after the line with its result.
awk '
    /Test +#[0-9]+: / {
        test = $0
        sub(/.*Test +#[0-9]+: /, "", test)
        sub(/ .*/, "", test)
        if (/\*\*\*(Timeout|Exception|Not Run)/) print test ": " substr($0, index($0, "***") + 3)
        shown = 0
    }
    /^(FAIL!|QFATAL|SUMMARY:|AssertionError)|^ +(Loc: |File ".*", line )|: (runtime )?error: / && shown++ < 6 {
        print test ": " substr($0, 1, 200)
    }
' "$home/ctest.log" | tail -n 12
exit 1
