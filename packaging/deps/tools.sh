# shellcheck shell=bash
# Finds the tools that this computer has. Like all scripts of the first build, it has to work in macOS's bash 3.2.

# CMakeLists.txt, cmake/language.cmake and windows/tools.ps1 ask for the same versions of CMake, Qt and GCC.
cmake_least=4.4
qt_least=6.4.2
gcc_least=16
clang_least=22
apple_clang_least=16 # Apple counts in its own way; this is Xcode 16
mingw_least=13       # the compiler that comes with Qt 6.8 to 6.11 for Windows

tree=$(cd "$(dirname "${BASH_SOURCE[0]}")/../.." && pwd)
builds=$tree/build
# What conda installs cannot be moved, and its compiler fails in a path with a space. So it is not in the tree.
fetched=${XDG_CACHE_HOME:-${HOME-}/.cache}/flotilla

has_command() { command -v "$1" >/dev/null 2>&1; }

at_least() { # version least
    [ "$(printf '%s\n%s\n' "$2" "$1" | sort -V | head -n 1)" = "$2" ]
}

has_cmake() {
    at_least "$(cmake --version 2>/dev/null | sed -n 's/^cmake version //p')" $cmake_least
}

is_fit_compiler() { # command, perhaps with arguments
    local clang gcc apple mingw macros="__clang_major__ __GNUC__ __apple_build_version__ __MINGW32__"
    read -r clang gcc apple mingw < <(echo "$macros" | $1 -E -P -x c++ - 2>/dev/null | grep .) || return 1
    if [[ $apple == [0-9]* ]]; then
        at_least "$clang" $apple_clang_least
    elif [[ $clang == [0-9]* ]]; then
        at_least "$clang" $clang_least
    elif [[ $mingw == [0-9]* ]]; then
        at_least "$gcc" $mingw_least
    else
        at_least "$gcc" $gcc_least
    fi
}

# On Linux, even a new clang uses the library of the system's GCC.
has_fit_library() { # compiler
    [[ $(echo __cpp_lib_ranges_contains | $1 -std=c++2b -include version -E -P -x c++ - 2>/dev/null) != *__cpp_lib* ]]
}

# Prints the compiler to build with: CXX if it is set, or else the first one that is new enough.
find_compiler() {
    local name
    local -a compilers=(c++ g++ "g++-$gcc_least" clang++ "clang++-$clang_least")
    [ -z "${CXX-}" ] || compilers=("$CXX")
    for name in "${compilers[@]}"; do
        if is_fit_compiler "$name" && { [[ -n ${CXX-} || $name != clang* ]] || has_fit_library "$name"; }; then
            echo "$name"
            return
        fi
    done
    return 1
}

is_fit_qt() { # folder of Qt6Config.cmake
    local module
    for module in Network Sql Svg Test Widgets LinguistTools; do
        # If the folder is a link, as Homebrew's can be, the modules are beside the link or beside its target.
        [ -d "${1%/*}/Qt6$module" ] || [ -d "$1/../Qt6$module" ] || return 1
    done
    at_least "$(sed -n 's/^set(PACKAGE_VERSION "\(.*\)")/\1/p' "$1"/Qt6ConfigVersion*.cmake 2>/dev/null)" $qt_least
}

# Prints the folders in which CMake looks for Qt, in its order. A fetched Qt counts only after use_tools.
qt_folders() {
    local prefix
    local -a prefixes
    sed -n 's/^Qt6_DIR:PATH=//p' "$builds/quick/CMakeCache.txt" 2>/dev/null | grep -vF "$fetched/" || true
    IFS=: read -ra prefixes <<<"${Qt6_ROOT-}:${Qt6_DIR-}:${CMAKE_PREFIX_PATH-}:$PATH"
    for prefix in "${prefixes[@]}"; do
        prefix=${prefix%/}
        prefix=${prefix%/bin}
        [ -z "$prefix" ] || printf '%s\n' "$prefix"{,/Qt6} "$prefix"/{lib,lib64,lib/*-linux-*}/cmake/Qt6
    done
}

# Prints the folder of each Qt that is new enough and has all modules.
find_every_qt() {
    local folder
    while IFS= read -r folder; do
        if [ -f "$folder/Qt6Config.cmake" ] && is_fit_qt "$folder"; then
            echo "$folder"
        fi
    done <<<"$(qt_folders || true)"
}

find_qt() {
    local folders
    folders=$(find_every_qt)
    [ -n "$folders" ] && echo "${folders%%$'\n'*}"
}

# Qt from its own installer needs the system's headers of OpenGL.
lacks_opengl() {
    local qt
    qt=$(find_qt) && grep -qs WrapOpenGL "$qt/../Qt6Gui/Qt6GuiDependencies.cmake" \
        && [ ! -f "$qt/../../../include/GL/gl.h" ] && [ ! -f /usr/include/GL/gl.h ]
}

# Sets the environment for a build: the compiler, and what deps.sh has fetched.
use_tools() {
    local tools=$fetched/tools
    if grep -qs qt6 "$tools/packages"; then
        export PATH=$tools/bin:$PATH CMAKE_PREFIX_PATH=$tools${CMAKE_PREFIX_PATH:+:$CMAKE_PREFIX_PATH}
        [ ! -x "$tools/bin/c++" ] || unset CXX # its Qt needs its standard library
    else
        use_fetched_cmake
    fi
    use_test_programs
    use_compiler
}

# Puts the CMake and Ninja that deps.sh has fetched first in the PATH. They get a folder of links, because CMake would
# find the Qt and the other libraries beside their own folder.
use_fetched_cmake() {
    local tools=$fetched/tools
    [ -f "$tools/packages" ] || return 0
    if [ ! -L "$tools/links/ninja" ]; then
        mkdir -p "$tools/links" && ln -sf "$tools"/bin/{cmake,cpack,ctest,ninja} "$tools/links"
    fi
    export PATH=$tools/links:$PATH
}

use_compiler() {
    local compiler
    if compiler=$(find_compiler); then
        export CXX=$compiler
    fi
}

use_test_programs() {
    export PATH=$PATH:$builds/unpacked/usr/bin:$fetched/tests/bin
}

count_jobs() { # build or test
    cmake "-DKIND=$1" -P "$tree/packaging/cmake/jobs.cmake"
}

configure() { # preset, then options of CMake
    cmake "-DPRESET=$1" -P "$tree/packaging/cmake/configure.cmake" -- "${@:2}"
}

# Configures build/quick with the first Qt that fits the compiler.
configure_quick() { # IF_NEEDED of configure.cmake, then options of CMake
    local folders
    folders=$(find_every_qt)
    [ -z "${MSYSTEM-}" ] || folders=$(cygpath -m -f - <<<"$folders")
    cmake -DPRESET=quick "-DQT_FOLDERS=${folders//$'\n'/;}" "-DIF_NEEDED=$1" \
        -P "$tree/packaging/cmake/configure.cmake" -- "${@:2}"
}

# Ends the script after a build that has failed.
stop_after_build() { # its log
    cmake "-DLOG=$1" -P "$tree/packaging/cmake/lack_of_memory.cmake"
    exit 1
}
