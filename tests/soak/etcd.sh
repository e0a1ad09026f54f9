#!/usr/bin/env bash
# Random faults over five real etcd members, while a client writes. Every acknowledged write has to be read back, every
# message understood, and no member may end by itself. Then the cost of having Flotilla between the members.
# Usage: tests/soak/etcd.sh BUILD [SECONDS]
set -euo pipefail

build=$1
seconds=${2:-1800}
seed=$((RANDOM))

echo "seed $seed, $seconds s"
FLOTILLA_ETCD_SECONDS=$seconds FLOTILLA_ETCD_SEED=$seed QTEST_FUNCTION_TIMEOUT=$(((seconds + 1800) * 1000)) \
    "$build/tests/etcd/tst_etcd_cluster" survivesFaults
python3 "$(dirname "${BASH_SOURCE[0]}")/etcd_cost.py" "$build/bin/flotilla-cli"
