#!/usr/bin/env bash
# Builds the page for browsers, uses it in Chromium and Firefox, and compares its traces with the desktop's, on Debian 13.
# Usage: tests/soak/web.sh [chromium|firefox ..]
set -euo pipefail

root=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
bash "$root/packaging/web.sh"
bash "$root/packaging/build.sh"
bash "$root/packaging/deps.sh" browsers
python3 "$root/tests/soak/web/page_test.py" "$@"
python3 "$root/tests/soak/web/storage_test.py"
python3 "$root/tests/soak/web/figures.py" "$@"
