#!/usr/bin/env bash
# Checks the workflows with actionlint, and the annotated Python with mypy.
set -euo pipefail

cd "$(dirname "${BASH_SOURCE[0]}")/../.."
tools=$(bash tests/build/conda.sh scripts)
export PATH=$tools/bin:$PATH # actionlint calls shellcheck
actionlint .github/workflows/*.yml
MYPYPATH=tests/build mypy --strict --cache-dir=/dev/null tests/build/{answers,macos,conda_tools}.py tests/packaging/*.py \
    tests/cli/killed_serve.py
