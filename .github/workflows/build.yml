# Builds, tests and packs on the three systems. The window's tests need Linux's Xvfb or no screen at all.
name: build
on: [push, pull_request]

jobs:
  linux:
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
        with: { fetch-depth: 0 } # tests/build/added_files.py compares with an older commit
      - run: .ci/run
      - run: packaging/run.sh --cli run resources/scenarios/walkthrough.flotilla # README's first command
      - run: sudo apt-get install -y rpm lintian file
      - run: packaging/pack.sh
      - run: lintian --fail-on error build/release/packages/*.deb
      - name: AppImage
        env: { APPIMAGE_EXTRACT_AND_RUN: 1 }
        run: |
          sudo apt-get install -y patchelf
          sudo curl -fLo /usr/local/bin/appimagetool \
            https://github.com/AppImage/appimagetool/releases/download/continuous/appimagetool-x86_64.AppImage
          sudo chmod +x /usr/local/bin/appimagetool
          packaging/pack.sh AppImage
      - uses: actions/upload-artifact@v7
        with: { name: linux, path: "build/release/packages/*lotilla*" }

  dev: # compiles and links each file separately; tests/run.sh uses a unity build
    runs-on: ubuntu-24.04
    steps:
      - uses: actions/checkout@v6
      - run: packaging/deps.sh tests
      - run: cmake --preset dev -DBUILD_TESTING=ON
      - run: cmake --build build/dev

  macos:
    runs-on: macos-15
    steps:
      - uses: actions/checkout@v6
      - run: packaging/deps.sh tests
      - run: cmake --preset quick -DFLOTILLA_WERROR=OFF
      - run: tests/run.sh
      - run: packaging/pack.sh
      - uses: actions/upload-artifact@v7
        with: { name: macos, path: "build/release/packages/*.dmg" }

  windows:
    runs-on: windows-2025
    steps:
      - uses: actions/checkout@v6
      - uses: jurplel/install-qt-action@v4 # with the compiler that tests/build/elsewhere.py reads the code with
        with: { version: 6.8.3, arch: win64_mingw, tools: tools_mingw1310 }
      - run: cmake --preset quick -DFLOTILLA_WERROR=OFF -DCMAKE_CXX_COMPILER=g++
      - run: cmake --build build/quick
      - run: ctest --preset quick
      - run: packaging/build.sh -DCMAKE_CXX_COMPILER=g++
        shell: bash
      - run: choco install nsis -y --no-progress # makes the installer
      - run: cd build/release && cpack
      - uses: actions/upload-artifact@v7
        with: { name: windows, path: "build/release/packages/flotilla*" }
