#!/usr/bin/env bash
# Real etcd members, those of PATH:
# - The leader is killed during a write, RUNS / 2 times. No run may show a violation.
# - RUNS random scenarios with clients, faults, snapshots and changes of members. Every acknowledged write has to be read
#   back, every message understood, and at rest etcd's status has to agree with the cluster state.
# - The cost of having Flotilla between the members.
# Usage: tests/soak/etcd.sh BUILD [RUNS]
set -euo pipefail

build=$1
runs=${2:-100}
here=$(dirname "${BASH_SOURCE[0]}")
first=$((RANDOM))

for _ in $(seq $((runs / 2))); do
    "$build/bin/flotilla-cli" etcd "$here/killed-during-put.flotilla" --quiet
done
for seed in $(seq "$first" $((first + runs - 1))); do
    echo "seed $seed"
    FLOTILLA_ETCD_SECONDS=12 FLOTILLA_ETCD_SEED=$seed "$build/tests/etcd/tst_etcd_cluster" survivesFaults
done
python3 "$here/etcd_cost.py" "$build/bin/flotilla-cli"
