# Sourced by ./spacelike and tests/run: installs missing packages and builds. POSIX sh. Everything it says goes to
# stderr, because stdout belongs to the program. The caller sets `root` to the top of the source tree.
# shellcheck shell=sh
# shellcheck disable=SC2154 # root comes from the caller

# Meson uses ccache if it is installed. With these settings, a clone in another folder finds the same entries.
CCACHE_BASEDIR=$(cd "$root" && pwd -P)
export CCACHE_BASEDIR CCACHE_NOHASHDIR=1

say() {
    printf 'spacelike: %s\n' "$*" >&2
}

# Prints the packages of the named groups that dpkg does not report as installed, one per line. dpkg may list a package
# for several architectures.
missing_packages() {
    native=$(dpkg --print-architecture)
    for group in "$@"; do
        sed -n "s/^$group //p" "$root/.ci/packages.txt"
    done | while read -r package command; do
        [ -z "$command" ] || ! command -v "$command" >/dev/null 2>&1 || continue
        dpkg-query -W -f='${db:Status-Status} ${Architecture}\n' "$package" 2>/dev/null |
            grep -qx -e "installed $native" -e 'installed all' || printf '%s\n' "$package"
    done
}

# Prints the missing packages of the group "more" that apt-get knows; other distributions lack some of them. Meson looks
# for them only when it sets up the build, so installing them later has no effect.
missing_extras() {
    ! is_of_here "$root/build" || return 0
    missing_packages more | while read -r package; do
        ! apt-cache show "$package" >/dev/null 2>&1 || printf '%s\n' "$package"
    done
}

# Runs apt-get with arguments as root. $as_root is empty, or "sudo" with its options.
apt() {
    # shellcheck disable=SC2086 # $as_root is a list of words
    $as_root env DEBIAN_FRONTEND=noninteractive apt-get -q -y -o DPkg::Lock::Timeout=300 "$@" </dev/null
}

# Installs the missing packages of the named groups and, if possible, the optional ones. Exits with status 2 if a
# required package cannot be installed.
install_packages() {
    if ! command -v dpkg-query >/dev/null || ! command -v apt-get >/dev/null; then
        for tool in cc meson ninja pkg-config; do
            if ! command -v "$tool" >/dev/null; then
                say "$tool is missing, and without apt-get it cannot be installed from here."
                say "On Debian 12 these packages serve: $(sed -n 's/^build //p' "$root/.ci/packages.txt" | xargs)"
                exit 2
            fi
        done
        return 0
    fi
    missing=$(missing_packages "$@" | xargs)
    extras=$(missing_extras | xargs)
    [ -n "$missing$extras" ] || return 0
    as_root=
    if [ "$(id -u)" -ne 0 ]; then
        as_root=sudo
        [ -t 0 ] || as_root='sudo -n' # without a terminal, sudo cannot ask for a password
        if ! command -v sudo >/dev/null || ! $as_root true 2>/dev/null; then
            [ -n "$missing" ] || return 0
            say "missing packages: $missing"
            say "installing them takes root. Please run:"
            say "  apt-get update && apt-get install -y --no-install-recommends $missing"
            exit 2
        fi
    fi
    say "missing packages: $(echo "$missing $extras" | xargs)"
    say "installing them with apt-get ..."
    log=$(mktemp)
    # The lists may be absent (a fresh container) or stale: then they are fetched, and it is tried again.
    # shellcheck disable=SC2046,SC2086 # lists of words
    if ! apt install --no-install-recommends $missing $extras >"$log" 2>&1 &&
        ! { apt update && apt install --no-install-recommends $missing $(missing_extras); } >"$log" 2>&1 &&
        [ -n "$missing" ] && ! apt install --no-install-recommends $missing >"$log" 2>&1; then
        cat "$log" >&2
        rm -f "$log"
        say "apt-get could not install these packages; is there a network, and a package source in /etc/apt?"
        say "When there is, this does it:"
        say "  apt-get update && apt-get install -y --no-install-recommends $missing"
        exit 2
    fi
    rm -f "$log"
}

# quietly WHAT COMMAND...: shows the command's output only if it fails.
quietly() {
    what=$1
    shift
    log=$(mktemp)
    if "$@" >"$log" 2>&1 </dev/null; then
        rm -f "$log"
        return 0
    fi
    cat "$log" >&2
    rm -f "$log"
    say "$what failed."
    return 1
}

# Whether a build directory was made for this source tree. Meson stores absolute paths, so a moved or copied directory
# no longer works.
is_of_here() {
    grep -qxF "Source dir: $(cd "$root" && pwd -P)" "$1/meson-logs/meson-log.txt" 2>/dev/null
}

# Sets CC to Debian's clang 22, unless CC is set, or cc is gcc 16, clang 22 or later.
choose_compiler() {
    [ -z "${CC-}" ] || return 0
    ! printf '#if __GNUC__ < 16 && __clang_major__ < 22\n#error\n#endif\n' | cc -E - >/dev/null 2>&1 || return 0
    say "cc is older than gcc 16, so clang-22 builds the program."
    (install_packages compiler) && export CC=clang-22
}

# configure DIRECTORY OPTION...: sets up a tuned build, or changes options of a build that exists. A plain build stays
# plain.
configure() {
    directory=$1
    shift
    if [ -f "$directory/build.ninja" ] && ! is_of_here "$directory"; then
        say "$directory belongs to another folder: building anew ..."
        find "$directory" -mindepth 1 -maxdepth 1 ! -name lock -exec rm -rf {} +
    fi
    if [ ! -f "$directory/build.ninja" ]; then
        choose_compiler && quietly 'meson setup' meson setup "$directory" "$root" -Dtuned=auto "$@"
    elif [ $# -gt 0 ]; then
        quietly 'meson configure' meson configure "$@" "$directory"
    fi
}

# Reads ninja's output, and says when another tenth of the steps is done. A short build gets no line.
say_tenths() {
    said=0
    while IFS='[/] ' read -r before finished total _; do
        case $before:$finished:$total in
        :[0-9]*:[0-9]*) ;;
        *) continue ;;
        esac
        case $finished$total in
        *[!0-9]*) continue ;; # a compiler's message
        esac
        if [ "$total" -ge 50 ] && [ "$finished" -lt "$total" ] && [ $((finished * 10 / total)) -gt "$said" ]; then
            said=$((finished * 10 / total))
            say "${said}0% ($finished of $total steps)"
        fi
    done
}

# build DIRECTORY [TARGET...]: shows ninja's progress line on a terminal. A log gets a line at each tenth, and ninja's
# whole output only if the build fails.
build() {
    directory=$1
    shift
    say "building ..."
    if [ -t 2 ]; then
        NINJA_STATUS='[%f/%t] ' ninja -C "$directory" "$@" >&2 </dev/null || { say "the build failed."; return 1; }
        return 0
    fi
    log=$(mktemp)
    # A pipeline has the status of its last command, so a file tells that ninja succeeded.
    { NINJA_STATUS='[%f/%t] ' ninja -C "$directory" "$@" 2>&1 </dev/null && : >"$log.built"; } | tee "$log" | say_tenths
    if [ -e "$log.built" ]; then
        rm -f "$log" "$log.built"
        return 0
    fi
    cat "$log" >&2
    rm -f "$log"
    say "the build failed."
    return 1
}

# build_web DIRECTORY: builds the module for web pages in a build directory. Returns 2 if its packages cannot be
# installed, and 4 if the build fails.
build_web() {
    (install_packages web) || return 2
    say "building the laboratory for web pages; the first time takes some minutes ..."
    "$root/viz/ext/web/build" "$1/web" >&2 || return 4
}
