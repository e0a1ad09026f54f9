#!/usr/bin/env bash
# Puts Flotilla and the libraries of Qt into one folder, Flotilla.AppDir, that runs on every desktop as old as
# this system or younger; with appimagetool (https://github.com/AppImage/appimagetool) it becomes one file.
# `packaging/pack.sh AppImage` builds first and then calls this. Usage: appimage.sh BUILD
set -euo pipefail

build=$(realpath "$1")
dir=$build/Flotilla.AppDir
# Every desktop has these, and its drivers want its own.
system='ld-linux.*|lib(c|m|dl|rt|pthread|resolv|gcc_s|stdc\+\+|z|expat|fontconfig|freetype|harfbuzz)'
system+='|lib(GL|GLX|GLdispatch|EGL|OpenGL|drm|gbm|X11|X11-xcb|xcb|wayland-client|com_err)'
# Loaded at run time, so no program asks for them.
plugins='platforms/libq(xcb|offscreen|wayland.*)|wayland-(shell-integration|decoration-client)/.*|sqldrivers/libqsqlite'
plugins+='|iconengines/libqsvgicon|imageformats/libq(svg|gif)|platforminputcontexts/.*'
plugins+='|platformthemes/libqxdgdesktopportal|tls/libqopensslbackend' # which loads the system's OpenSSL

for tool in patchelf qtpaths6; do
    if ! command -v "$tool" >/dev/null; then
        echo "An AppImage is packed with $tool: please install the package that has it." >&2
        exit 1
    fi
done

rm -rf "$dir"
cmake --install "$build" --prefix "$dir/usr" --strip >/dev/null
mkdir -p "$dir/usr/lib" "$dir/usr/plugins"

from=$(qtpaths6 --query QT_INSTALL_PLUGINS)
(cd "$from" && find . -name '*.so' | grep -E "^\./($plugins)\.so$" | xargs cp --parents -t "$dir/usr/plugins")
find "$dir/usr/bin" "$dir/usr/plugins" -type f -print0 | xargs -0 ldd \
    | awk '$2 == "=>" && $3 ~ /^\// { print $3 }' | sort -u | grep -vE "/($system)\.so" \
    | xargs cp -L -t "$dir/usr/lib"

# With each library its license, where the system says which package it is of.
if command -v dpkg-query >/dev/null; then
    find "$dir/usr/lib" "$dir/usr/plugins" -type f -printf '*/%f\n' | xargs dpkg-query -S \
        | cut -d: -f1 | sort -u | while read -r package; do
            license=/usr/share/doc/$package/copyright
            install -D -m 644 "$license" "$dir$license"
        done
fi

# Of the old kind, for it holds for the libraries of libraries too.
patchelf --force-rpath --set-rpath "\$ORIGIN/../lib" "$dir"/usr/bin/*
printf '[Paths]\nPrefix = ..\nPlugins = plugins\n' > "$dir/usr/bin/qt.conf"

ln -s usr/bin/flotilla "$dir/AppRun"
cp "$dir/usr/share/applications/flotilla.desktop" "$dir"
cp "$dir/usr/share/icons/hicolor/256x256/apps/flotilla.png" "$dir"
ln -s flotilla.png "$dir/.DirIcon"

if command -v appimagetool >/dev/null; then
    mkdir -p "$build/packages"
    # Without APPIMAGE_RUNTIME, appimagetool downloads the newest one.
    appimagetool ${APPIMAGE_RUNTIME:+--runtime-file "$APPIMAGE_RUNTIME"} "$dir" "$build/packages/Flotilla-$(uname -m).AppImage"
else
    echo "$dir/AppRun starts it. There is no appimagetool here to make one file of the folder."
fi
