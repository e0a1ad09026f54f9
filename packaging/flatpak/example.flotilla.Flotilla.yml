# flatpak-builder --user --install --force-clean build/flatpak packaging/flatpak/example.flotilla.Flotilla.yml
id: example.flotilla.Flotilla
runtime: org.kde.Platform
runtime-version: '6.11'
sdk: org.kde.Sdk
command: flotilla
rename-desktop-file: flotilla.desktop
rename-icon: flotilla
rename-mime-file: flotilla.xml
finish-args: # the servers talk over the loopback
  - --share=network
  - --share=ipc
  - --socket=wayland
  - --socket=fallback-x11
  - --device=dri
modules:
  - name: cmake # only for the build, since that of the SDK may be too old
    buildsystem: cmake-ninja
    config-opts: [-DBUILD_TESTING=OFF]
    cleanup: ['*']
    sources:
      - type: git
        url: https://gitlab.kitware.com/cmake/cmake.git
        tag: v4.4.4
  - name: flotilla
    buildsystem: simple
    build-commands:
      - bash packaging/build.sh -DBUILD_TESTING=OFF -DCMAKE_INSTALL_PREFIX=/app
      - cmake --install build/release
    sources:
      - type: dir
        path: ../..
