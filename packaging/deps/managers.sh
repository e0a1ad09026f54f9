# shellcheck shell=bash
# The system's package manager: what it has, what it offers, and how it installs. It needs tools.sh.

# For other Macs, Homebrew makes no new binary packages, so it would compile Qt for hours.
is_mac_for_homebrew() {
    [ "$(uname -s) $(uname -m)" = "Darwin arm64" ] && at_least "$(sw_vers -productVersion)" 15
}

find_manager() {
    if [ "$(uname -s)" = Darwin ]; then
        if has_command brew && is_mac_for_homebrew; then echo brew; else echo none; fi
    elif has_command apt-get; then
        echo apt
    elif has_command dnf; then
        echo dnf
    elif has_command pacman; then
        if [ -n "${MSYSTEM-}" ]; then echo msys2; else echo pacman; fi
    elif has_command brew; then
        echo brew
    else
        echo none
    fi
}
manager=$(find_manager)

is_installed() { # the names of one package
    local name
    for name in "$@"; do
        case $manager in
        apt) [ "$(dpkg-query -W -f='${db:Status-Status}' "$name" 2>/dev/null)" = installed ] ;;
        dnf) rpm -q --whatprovides "$name" ;;
        pacman | msys2) pacman -Qq "$name" ;;
        brew) brew list "$name" ;;
        none) false ;;
        esac >/dev/null 2>&1 && return
        [ "$name" != "${!#}" ] && ! apt_offers "$name" || return 1
    done
}

apt_offers() { # package
    [ "$manager" = apt ] && [ -n "$(apt-cache madison "$1" 2>/dev/null)" ]
}

# Prints the name that a package has in this release of the system.
name_here() { # the names of one package
    local name
    for name in "$@"; do
        if [ $# -gt 1 ] && apt_offers "$name"; then
            echo "$name"
            return
        fi
    done
    echo "$1"
}

# Prints nothing if the version is not known.
offered_version() { # package
    case $manager in
    apt) # where it has no lists yet, it takes "g++" for a pattern, and answers for other packages
        LC_ALL=C apt-cache policy "$1" | grep -A 2 -Fx "$1:" \
            | sed -n 's/^ *Candidate: \([0-9]*:\)\{0,1\}\([0-9][0-9.]*\).*/\2/p'
        ;;
    dnf) dnf -q repoquery --latest-limit=1 --qf '%{version}\n' "$1" | grep . | tail -n 1 ;;
    pacman) LC_ALL=C pacman -Si "$1" | sed -n 's/^Version *: //p' ;;
    esac 2>/dev/null || true
}

needs_sudo() {
    [ "$manager" != brew ] && [ "$manager" != msys2 ] && [ "$(id -u)" -ne 0 ]
}

# False if that is known without a password.
may_use_sudo() {
    has_command sudo && [[ $(LC_ALL=C sudo -n -v 2>&1) != *"may not run sudo"* ]]
}

privileged() { # command
    if needs_sudo; then sudo "$@"; else "$@"; fi >&2
}

update_offers() {
    [ "$manager" != apt ] || privileged apt-get -q update
}

install_command() {
    case $manager in
    apt) echo apt-get -q install -y --no-install-recommends ;;
    dnf) echo dnf install -y -q ;;
    pacman | msys2) echo pacman -S --noconfirm --needed ;;
    brew) echo brew install --quiet ;;
    esac
}

install_packages() { # names, separated by spaces
    local -a words
    read -ra words <<<"$(install_command) $1"
    [ "$manager" != apt ] || words=(env DEBIAN_FRONTEND=noninteractive "${words[@]}")
    privileged "${words[@]}"
}

# Takes the files out of a package of apt. That needs no root, and runs none of the package's scripts.
unpack_package() ( # package folder
    work=$(mktemp -d) && cd "$work" || exit
    trap 'rm -rf "$work"' EXIT
    options=(-qq -o "APT::Sandbox::User=$(id -un)")
    if ! apt-get "${options[@]}" download "$1" 2>/dev/null; then # the system's lists are old, or there are none
        mkdir -p lists/partial
        options+=(-o "Dir::State::Lists=$work/lists" -o "Dir::Cache=$work")
        apt-get "${options[@]}" update && apt-get "${options[@]}" download "$1" || exit
    fi
    mkdir -p "$2" && dpkg-deb -x ./*.deb "$2"
) >&2
