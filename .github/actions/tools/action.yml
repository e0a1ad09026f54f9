name: tools
description: Puts GCC 16 and CMake 4.4 first in the PATH of a Linux job. They build against the system's Qt and C library.
runs:
  using: composite
  steps:
    - uses: mamba-org/setup-micromamba@v3
      with: { init-shell: none }
    - run: bash "$GITHUB_ACTION_PATH/install.sh" "$RUNNER_TEMP/tools" >>"$GITHUB_PATH"
      shell: bash
