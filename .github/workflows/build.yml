# Tests and packs Flotilla on the three systems, and starts what was packed. A tag publishes the packages.
name: build
on: [push, pull_request]

permissions: { contents: read }

env:
  QT_VERSION: 6.12.1 # of the packages for macOS and Windows. It needs macOS 14.4, and MinGW 15.1
  # The installer of Qt. Its release 3.3.0 cannot find Qt 6.11 or later for Windows.
  AQT: git+https://github.com/miurahr/aqtinstall.git@4c759852b1108cc801d8e24979136b895b5155d4
  FLOTILLA_NO_SKIPS: 1 # a test that lacks a program fails
  SCENARIO: resources/scenarios/walkthrough.flotilla

jobs:
  linux-tests:
    runs-on: ubuntu-24.04
    container: { image: "debian:12", options: --init } # it has clang 22 and clang-format 14
    timeout-minutes: 90
    steps:
      - run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
        with: { fetch-depth: 0 } # tests/build/added_files.py compares with an older commit
      - uses: ./.github/actions/tools
      - run: .ci/run
      - run: packaging/run.sh --cli run "$SCENARIO" # README's first command

  dev: # compiles and links each file separately; tests/run.sh uses a unity build
    runs-on: ubuntu-24.04
    timeout-minutes: 150
    steps:
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: packaging/deps.sh tests
      - run: cmake --preset dev -DBUILD_TESTING=ON
      - run: cmake --build build/dev
      - run: tests/build/ctest.sh --preset dev

  thread-sanitizer:
    runs-on: ubuntu-24.04
    # The sanitizer turns off random addresses, which Docker's filter of system calls forbids.
    container: { image: "debian:12", options: --init --security-opt seccomp=unconfined }
    timeout-minutes: 150
    steps:
      - run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates git
          git config --system --add safe.directory "$GITHUB_WORKSPACE"
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: tests/soak.sh tsan

  macos-tests:
    runs-on: macos-15
    timeout-minutes: 90
    steps:
      - uses: actions/checkout@v7
      - uses: lukka/get-cmake@latest
      - run: tests/run.sh
      - run: packaging/run.sh --cli run "$SCENARIO"

  windows-tests: # with MSYS2, as in the README
    runs-on: windows-2025
    timeout-minutes: 120
    steps:
      - uses: actions/checkout@v7
      - run: powershell -ExecutionPolicy Bypass -File tests\run.ps1
      - run: powershell -ExecutionPolicy Bypass -File packaging\run.ps1 --cli run $env:SCENARIO

  visual-studio:
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: lukka/get-cmake@latest
      - uses: jurplel/install-qt-action@v4
        with: { version: "${{ env.QT_VERSION }}", aqtsource: "${{ env.AQT }}", arch: win64_msvc2022_64 }
      - run: |
          $studio = & "${env:ProgramFiles(x86)}\Microsoft Visual Studio\Installer\vswhere.exe" -latest -property installationPath
          & "$studio\Common7\Tools\Launch-VsDevShell.ps1" -Arch amd64 -HostArch amd64 -SkipAutomaticLocation
          $env:CMAKE_PREFIX_PATH = $env:QT_ROOT_DIR
          $env:CXX = 'cl'
          powershell -ExecutionPolicy Bypass -File packaging\run.ps1 --cli run $env:SCENARIO
          if ($LASTEXITCODE) { exit $LASTEXITCODE }
          cmake --build --preset quick --target flotilla

  linux-pack:
    strategy:
      matrix:
        include:
          - { image: "debian:12", release: debian12 }
          - { image: "debian:13", release: debian13 }
          - { image: "ubuntu:24.04", release: ubuntu24.04 }
    runs-on: ubuntu-24.04
    container: ${{ matrix.image }}
    env: { DEBIAN_FRONTEND: noninteractive }
    timeout-minutes: 60
    steps:
      - run: |
          apt-get update
          apt-get install -y --no-install-recommends bzip2 ca-certificates curl desktop-file-utils git lintian patchelf qt6-wayland rpm
          git config --system --add safe.directory "$GITHUB_WORKSPACE" # pack.sh asks for the time of the commit
      - uses: actions/checkout@v7
      - uses: ./.github/actions/tools
      - run: packaging/pack.sh
      - run: lintian --fail-on error build/release/packages/*.deb
      - name: AppImage # on the oldest system, since it needs the C library that it was built with, or a later one
        if: matrix.release == 'debian12'
        env: { APPIMAGE_EXTRACT_AND_RUN: 1 }
        run: |
          mkdir build/tools && cd build/tools
          curl -fLo appimagetool https://github.com/AppImage/appimagetool/releases/download/1.9.1/appimagetool-x86_64.AppImage
          curl -fLo runtime https://github.com/AppImage/type2-runtime/releases/download/20251108/runtime-x86_64
          sha256sum --check <<'END'
          ed4ce84f0d9caff66f50bcca6ff6f35aae54ce8135408b3fa33abfc3cb384eb0  appimagetool
          2fca8b443c92510f1483a883f60061ad09b46b978b2631c807cd873a47ec260d  runtime
          END
          chmod +x appimagetool
          PATH=$PWD:$PATH APPIMAGE_RUNTIME=$PWD/runtime ../../packaging/pack.sh AppImage
      - uses: actions/upload-artifact@v7
        with: { name: "linux-${{ matrix.release }}", path: "build/release/packages/*lotilla*", if-no-files-found: error }

  macos-pack: # with Qt's own build, since Homebrew's Qt and libzip are for one processor and the newest macOS
    runs-on: macos-15
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: lukka/get-cmake@latest
      - uses: jurplel/install-qt-action@v4
        with: { version: "${{ env.QT_VERSION }}", aqtsource: "${{ env.AQT }}" }
      - run: >
          packaging/build.sh "-DCMAKE_PREFIX_PATH=$QT_ROOT_DIR" "-DCMAKE_OSX_ARCHITECTURES=arm64;x86_64"
          -DCMAKE_OSX_DEPLOYMENT_TARGET=14.4 -DLIBZIP_LIBRARY=OFF
      - name: Pack, in up to three tries # CPack calls hdiutil, which fails at random on runners
        working-directory: build/release
        run: cpack || { sleep 20 && cpack; } || { sleep 60 && cpack; }
      - uses: actions/upload-artifact@v7
        with: { name: macos, path: "build/release/packages/*.dmg", if-no-files-found: error }

  windows-pack: # with Qt's own build, whose windeployqt finds all libraries
    runs-on: windows-2025
    timeout-minutes: 60
    steps:
      - uses: actions/checkout@v7
      - uses: lukka/get-cmake@latest
      - uses: jurplel/install-qt-action@v4
        with: { version: "${{ env.QT_VERSION }}", aqtsource: "${{ env.AQT }}", arch: win64_mingw, tools: tools_mingw1510 }
      - run: packaging/build.sh -DCMAKE_CXX_COMPILER=g++
        shell: bash
      - run: choco install nsis -y --no-progress # makes the installer
      - run: cd build/release && cpack
      - uses: actions/upload-artifact@v7
        with: { name: windows, path: "build/release/packages/flotilla*", if-no-files-found: error }

  # Each package is started on a new machine, which has no Qt.
  linux-start:
    needs: linux-pack
    strategy:
      fail-fast: false
      matrix:
        include:
          - { image: "debian:12", deb: debian12 }
          - { image: "debian:13", deb: debian13 }
          - { image: "ubuntu:22.04" } # its Qt is too old for a .deb
          - { image: "ubuntu:24.04", deb: ubuntu24.04 }
          - { image: "ubuntu:26.04", deb: debian13 }
    runs-on: ubuntu-24.04
    container: ${{ matrix.image }}
    env: { DEBIAN_FRONTEND: noninteractive }
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v8
        with: { pattern: linux-*, merge-multiple: true }
      - name: What every desktop has
        run: |
          apt-get update
          apt-get install -y --no-install-recommends xvfb xauth libegl1 libopengl0 libfontconfig1 libharfbuzz0b libcom-err2
      - run: chmod +x ./*.AppImage && xvfb-run -a ./*.AppImage --appimage-extract-and-run --quit-after-first-frame
      - if: matrix.deb
        run: |
          apt-get install -y ./*_${{ matrix.deb }}_*.deb
          xvfb-run -a flotilla --quit-after-first-frame
          flotilla-cli run /usr/share/flotilla/scenarios/walkthrough.flotilla

  macos-start:
    needs: macos-pack
    strategy:
      matrix: { mac: [macos-15, macos-15-intel] }
    runs-on: ${{ matrix.mac }}
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v8
        with: { name: macos }
      - name: Open the image, in up to three tries # hdiutil fails at random on runners
        run: |
          attach() { hdiutil attach ./*.dmg -mountpoint image; }
          attach || { sleep 20 && attach; } || { sleep 60 && attach; }
      - run: ditto image/flotilla.app flotilla.app
      - run: codesign --verify --deep --strict flotilla.app
      - run: flotilla.app/Contents/MacOS/flotilla --quit-after-first-frame
      - run: flotilla.app/Contents/MacOS/flotilla-cli run flotilla.app/Contents/Resources/flotilla/scenarios/walkthrough.flotilla

  windows-start:
    needs: windows-pack
    runs-on: windows-2025
    timeout-minutes: 15
    steps:
      - uses: actions/download-artifact@v8
        with: { name: windows }
      - run: |
          Start-Process (Get-Item flotilla*.exe) -ArgumentList /S -Wait
          $installed = "$env:ProgramFiles\Flotilla"
          $window = Start-Process "$installed\bin\flotilla.exe" -ArgumentList --quit-after-first-frame -Wait -PassThru
          if ($window.ExitCode) { exit $window.ExitCode }
          & "$installed\bin\flotilla-cli.exe" run "$installed\share\flotilla\scenarios\walkthrough.flotilla"

  publish:
    if: github.ref_type == 'tag'
    needs: [linux-tests, dev, thread-sanitizer, macos-tests, windows-tests, visual-studio, linux-start, macos-start, windows-start]
    runs-on: ubuntu-24.04
    timeout-minutes: 15
    permissions: { contents: write }
    steps:
      - uses: actions/download-artifact@v8
        with: { merge-multiple: true }
      - run: |
          packages=(*.deb *.AppImage *.dmg *.exe)
          sha256sum -- "${packages[@]}" >SHA256SUMS
          gh release create "$GITHUB_REF_NAME" --verify-tag --generate-notes -- "${packages[@]}" SHA256SUMS
        env: { GH_TOKEN: "${{ github.token }}", GH_REPO: "${{ github.repository }}" }
