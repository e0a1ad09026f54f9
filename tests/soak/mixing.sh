#!/usr/bin/env bash
# Tries seeds of the mixing generator on all cores, a thousand at a time; some run on real servers too.
# Usage: mixing.sh TST_MIXING [THOUSANDS [SLOT [REAL_EVERY]]]
set -euo pipefail

# shellcheck source=packaging/deps/tools.sh
source "$(dirname "${BASH_SOURCE[0]}")/../../packaging/deps/tools.sh"

export QT_QPA_PLATFORM=offscreen FLOTILLA_REAL_EVERY=${4:-50} SLOT=${3:-runsAreRight}
thousands=${2:-100}

# shellcheck disable=SC2016 # expanded by the inner shell
seq 0 $((thousands - 1)) | xargs -P "$(count_jobs test)" -I BLOCK \
    bash -c 'FLOTILLA_SEEDS=$(($1 * 1000 + 1))..$(($1 * 1000 + 1000)) "$0" -silent "$SLOT"' "$1" BLOCK
echo "$((thousands * 1000)) seeds without a fault"
