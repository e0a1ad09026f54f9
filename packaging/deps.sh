#!/usr/bin/env bash
# Gets what building Flotilla needs and this computer lacks; with everything there it touches no network. It asks for
# root only if something required is missing. README.md has the rules.
# Usage: packaging/deps.sh [pack|tests|ci|soak|web|browsers]: what packing, the test suite, .ci/run, the long tests,
# the page for browsers or its test need too.
# shellcheck source-path=SCRIPTDIR/deps
set -euo pipefail

parts=$(dirname "${BASH_SOURCE[0]}")/deps
source "$parts/tools.sh"
source "$parts/packages.sh"
source "$parts/managers.sh"
source "$parts/conda.sh"

say() { printf '%s\n' "$*" >&2; }

# The groups of packages.sh that the purpose needs, and those that it can do without.
purpose=${1:-build}
required=build
optional=
case $purpose in
build) optional=extra ;;
tests) if [ -n "${FLOTILLA_NO_SKIPS-}" ]; then required+=" extra tests"; else optional="extra tests"; fi ;;
ci) required+=" extra tests ci" ;;
soak) required+=" extra tests ci soak" ;;
pack) required+=" pack" optional=extra ;;
web | browsers) required+=" extra $purpose" ;;
*)
    say "deps.sh knows pack, tests, ci, soak, web and browsers, not \"$purpose\"."
    exit 2
    ;;
esac
if [ -n "${WAYLAND_DISPLAY-}" ] && [ -z "${DISPLAY-}" ]; then
    required+=" wayland"
fi

# Packages and the checks for contributors are built with the system's Qt and compiler.
can_use_conda() { [ "$purpose" = build ] || [ "$purpose" = tests ]; }
can_use_fetched_cmake() { can_use_conda || [ "$purpose" = pack ] || [ "$purpose" = web ]; }

use_what_was_fetched() {
    if can_use_conda; then
        use_tools
    elif can_use_fetched_cmake; then
        use_fetched_cmake
    fi
}

is_there() { # second column of packages.sh, then the package's names
    local qt
    case $1 in
    cmake) has_cmake ;;
    compiler) [ "$purpose" = web ] || find_compiler >/dev/null ;; # Emscripten compiles the page
    opengl) ! lacks_opengl ;;
    qt)
        qt=$(find_qt) || return 1
        if [[ $manager =~ apt|dnf|pacman ]] && { [[ $qt == /usr/lib* ]] || ! can_use_conda; }; then
            is_installed "${@:2}" # the system's Qt has its plugins in further packages
        fi
        ;;
    fonts) grep -qs dejavu "$fetched/tools/packages" || is_installed "${@:2}" ;;
    *.h) { can_use_conda && [ -f "$(find_qt)/../../../include/$1" ]; } || is_installed "${@:2}" ;;
    *) has_command "$1" || is_installed "${@:2}" ;;
    esac
}

# Prints the lines of packages.sh that are missing, without their groups.
missing() { # groups
    local -a row
    "packages_$manager" | while read -ra row; do
        [[ " $1 " != *" ${row[0]} "* ]] || is_there "${row[@]:1}" </dev/null || echo "${row[*]:1}"
    done
}

names_of() { # lines of `missing`
    local -a row
    local name names=
    while read -ra row; do
        [ ${#row[@]} -gt 0 ] || continue
        name=$(name_here "${row[@]:1}")
        [[ "$names " == *" $name "* ]] || names+=" $name"
    done <<<"$1"
    echo "${names# }"
}

lacks() { grep -q "^$1 " <<<"$lacking"; }

# True if conda-forge can supply what is lacking.
can_fetch() {
    can_use_conda || { can_use_fetched_cmake && ! grep -qvE '^(cmake|ninja) ' <<<"$lacking"; }
}

name_what_is_lacking() {
    local others
    say "Flotilla needs these, and has not found them:"
    ! lacks cmake || say "    CMake $cmake_least or later"
    ! lacks ninja || say "    Ninja"
    ! lacks compiler || say "    g++ $gcc_least, clang $clang_least or a later one${CXX:+ (CXX names $CXX)}"
    ! lacks qt || say "    Qt $qt_least or later, with Svg, the Linguist tools and the SQLite driver" \
        "(CMAKE_PREFIX_PATH can name your own)"
    others=$(names_of "$(grep -vE '^(cmake|ninja|compiler|qt) ' <<<"$lacking")")
    [ -z "$others" ] || say "    $others"
}

# Fails if the system offers too old a compiler or Qt. If only its CMake is too old, takes that out of `lacking`.
check_offers() {
    local need package version only_cmake=yes old=
    for need in cmake:$cmake_least compiler:$gcc_least qt:$qt_least; do
        package=$(sed -n "s/^${need%:*} \([^ ]*\).*/\1/p" <<<"$lacking" | head -n 1)
        [ -n "$package" ] || continue
        version=$(offered_version "$package")
        if [ -n "$version" ] && ! at_least "$version" "${need#*:}"; then
            old+=", $package $version"
            [ "${need%:*}" = cmake ] || only_cmake=
        fi
    done
    [ -n "$old" ] || return 0
    say "This system's packages are too old: ${old#, }."
    [ -n "$only_cmake" ] && can_use_fetched_cmake && grep -qvE '^(cmake|ninja) ' <<<"$lacking" || return 1
    lacking=$(grep -v '^cmake ' <<<"$lacking")
    cmake_is_too_old=yes
}

# Installs what is lacking, and the optional packages with it. If the system cannot supply it, says why and fails.
install_from_system() {
    local extras cmake_is_too_old=
    [ "$manager" != none ] && check_offers || return 1
    if needs_sudo && ! may_use_sudo; then
        say "You cannot use sudo here. An administrator could run: $(install_command) $(names_of "$lacking")"
        return 1
    fi
    extras=$(missing "$optional")
    say "These packages will be installed: $(names_of "$lacking"$'\n'"$extras")"
    ! needs_sudo || sudo true || return 1
    update_offers # one source that fails need not be ours
    check_offers || return 1
    if ! install_packages "$(names_of "$lacking"$'\n'"$extras")"; then
        # An optional package may be the one that this system does not have.
        [ -n "$extras" ] && install_packages "$(names_of "$lacking")" || return 1
    fi
    hash -r
    lacking=$(missing "$required")
    [ -n "$lacking" ] || return 0
    name_what_is_lacking
    [ -n "$cmake_is_too_old" ] || say "Their packages are installed. Look for an older version in PATH or CXX that hides them."
    return 1
}

may_fetch() { # question
    local answer=${FLOTILLA_FETCH-}
    if [ -z "$answer" ] && [ -t 0 ]; then
        read -rp "$1 [Y/n] " answer && answer=${answer:-yes}
    fi
    [[ $answer == [yY1]* ]]
}

is_git_bash() { [ "$manager" = none ] && [[ $(uname -s) =~ ^(MINGW|MSYS|CYGWIN) ]]; }

name_the_way_out() {
    if [ "$manager" = msys2 ]; then
        say 'MSYS2 could not install them. Check the network, run "pacman -Syu" twice in its shell, and try again.'
    elif is_git_bash && can_use_conda; then
        local script=packaging/run.ps1
        [ "$purpose" != tests ] || script=tests/run.ps1
        say "This shell cannot install them, but Flotilla's script for Windows can. In Flotilla's folder, run:"
        say "    powershell -ExecutionPolicy Bypass -File $script"
    elif is_git_bash; then
        say "Install them with Qt's own installer, add them to the PATH, and run this command again."
    elif [ "$manager" = none ] && is_mac_for_homebrew; then
        say "Flotilla can install them with Homebrew, which is not in the PATH. This line installs it:"
        # shellcheck disable=SC2016 # for the user's shell
        say '    /bin/bash -c "$(curl -fsSL https://raw.githubusercontent.com/Homebrew/install/HEAD/install.sh)"'
        say 'Follow the "Next steps" that it prints. Then run this command again.'
    elif can_fetch; then
        local installer
        installer=Miniforge3-$(uname -s)-$(uname -m).sh
        say "Flotilla can fetch them with conda, which needs no root. These lines install it in ~/miniforge3:"
        say "    $(has_command curl && echo curl -fLO || echo wget)" \
            "https://github.com/conda-forge/miniforge/releases/latest/download/$installer"
        say "    bash $installer -b"
        say "Then run this command again."
    else
        say "Install them, put them first in the PATH, and run this command again."
    fi
}

fetch_build_tools() {
    local size="about 50 MB"
    local -a packages=("cmake>=$cmake_least" ninja)
    if lacks qt || lacks compiler || lacks opengl; then
        size="about 350 MB, 2 GB on disk"
        packages+=("qt6-main>=$qt_least" libzip libedit font-ttf-dejavu)
        # That Qt needs a newer standard library than most systems have.
        [ "$(uname -s)" = Darwin ] || packages+=("gxx>=$gcc_least" binutils libgl-devel)
    fi
    if [[ $fetched == *[[:space:]]* && ${packages[*]} == *gxx* ]]; then
        say "conda-forge has them, but its compiler cannot work in $fetched, since that path has a space."
        say "Run this command again with XDG_CACHE_HOME=FOLDER before it, for a folder without one."
        exit 1
    fi
    say "conda-forge has them, and needs no root: ${packages[*]} ($size)."
    if ! may_fetch "Fetch them into $fetched/tools?"; then
        say "Nothing was fetched. To agree, run this command again with FLOTILLA_FETCH=yes before it."
        exit 1
    fi
    if ! fetch_from_conda "$fetched/tools" "${packages[@]}"; then
        say "They could not be fetched. Check the network and the room on the disk, and run this command again."
        exit 1
    fi
    rm -f "$builds"/quick/{CMakeCache.txt,build.ninja} # they name the tools of an earlier attempt
    use_what_was_fetched
}

get_required() {
    lacking=$(missing "$required")
    [ -n "$lacking" ] || return 0
    if [ "$manager $lacking" = "apt ninja ninja-build" ] && can_use_conda && needs_sudo; then
        say "Only Ninja is missing. Unpacking it into build/unpacked, which needs no root."
        unpack_package ninja-build "$builds/unpacked" && return
    fi
    name_what_is_lacking
    if [ "$(uname -s)" = Darwin ] && lacks compiler; then
        say 'The compiler comes first: run "xcode-select --install", and then this command again.' \
            "If it is installed, update it to that of Xcode $apple_clang_least or later."
        exit 1
    fi
    install_from_system && return
    lacking=$(missing "$required")
    if can_fetch && [ "$manager" != msys2 ] && ! is_git_bash && find_conda >/dev/null; then
        fetch_build_tools
    else
        name_the_way_out
        exit 1
    fi
}

fetch_test_programs() {
    local folder=$fetched/tests pair
    local -a packages=()
    [ ! -f "$folder/packages" ] && find_conda >/dev/null || return 0
    for pair in python3:python go:go-nocgo etcd:etcd openssl:openssl; do
        has_command "${pair%:*}" || packages+=("${pair#*:}")
    done
    [ ${#packages[@]} -gt 0 ] || return 0
    if [ -f "$fetched/tools/packages" ] || may_fetch "Some tests need ${packages[*]}. Fetch that with conda?"; then
        say "Fetching from conda-forge into $folder: ${packages[*]}"
        fetch_from_conda "$folder" "${packages[@]}" || say "That has failed, so some tests will be skipped."
    fi
}

# Gets what can be had without a password. Tests that lack a program say so themselves.
get_test_programs() {
    local wanted
    wanted=$(missing "$optional" | grep -v '^ccache ' || true)
    if [ -n "$wanted" ] && ! needs_sudo; then
        say "These packages will be installed for the tests: $(names_of "$wanted")"
        update_offers || true
        install_packages "$(names_of "$wanted")" || true
    fi
    if [ "$manager" = apt ] && ! has_command etcd; then # installed, it would be a service that starts at every boot
        say "Unpacking etcd-server into build/unpacked, for the tests."
        unpack_package etcd-server "$builds/unpacked" || say "That has failed."
    fi
    [ "$manager" = msys2 ] || fetch_test_programs
    wanted=$(missing "$optional" | grep -v '^ccache ' || true)
    if [ -n "$wanted" ]; then
        say "Some tests will be skipped. This installs what they need:"
        say "    $(! needs_sudo || echo 'sudo ')$(install_command) $(names_of "$wanted")"
    fi
}

if [ "$manager" = msys2 ] && [ -z "${MINGW_PACKAGE_PREFIX-}" ]; then
    say 'This shell of MSYS2 has no Qt. Open "MSYS2 UCRT64" from the Start menu, and run the command there.'
    exit 1
fi
use_what_was_fetched
get_required
if [ "$manager" = msys2 ] && ! has_cmake; then # MSYS2 does not support the update of a single package
    say "Flotilla needs CMake $cmake_least or later, and that of MSYS2 is older." \
        'Run "pacman -Syu" twice in its shell, and try again.'
    exit 1
fi
if [[ "$required $optional" == *tests* ]]; then
    use_test_programs
    get_test_programs
fi
