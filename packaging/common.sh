# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Functions for the scripts in this folder; source this file from bash. Each function skips work that is
# already done, so a second run takes about a second.

set -euo pipefail

ringmaster_source="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"
ringmaster_logs="$ringmaster_source/build/logs"
source "$ringmaster_source/packaging/progress.sh"

say() {
    if [ -t 2 ]; then
        printf '\033[1m%s\033[0m\n' "$*" >&2
    else
        echo "$*" >&2
    fi
}
fail() {
    printf '%s\n' "$@" >&2
    exit 1
}

# packages_of GROUP...: prints the packages of the groups.
packages_of() {
    local group
    for group in "$@"; do
        awk -v group="$group" '$1 == group { print $2 }' "$ringmaster_source/packaging/debian-packages.txt"
    done
}

# missing_packages GROUP...: prints the packages of the groups that are neither installed nor provided by an installed one.
missing_packages() {
    comm -23 <(packages_of "$@" | sort -u) \
        <(dpkg-query -W -f '${db:Status-Status} ${Package} ${Provides}\n' | sed -n 's/^installed //p' |
            sed 's/([^)]*)//g' | tr -s ', ' '\n' | sort -u)
}

# other_packages_advice: prints the command that installs what a build needs with dnf or pacman; nothing on other systems.
other_packages_advice() {
    local list="$ringmaster_source/packaging/other-packages.txt" column install
    if command -v dnf >/dev/null; then
        column=2 install="dnf install gcc-c++ cmake"
    elif command -v pacman >/dev/null; then
        column=3 install="pacman -S --needed gcc cmake"
    else
        return 0
    fi
    echo "On this system, run:"
    awk -v column="$column" -v line="    sudo $install" \
        '/^[^#]/ && $column !~ /^[-?]$/ { line = line " " $column } END { print line }' "$list"
    awk -v column="$column" '/^[^#]/ && $column == "?" { print "We know of no package for " $1 ". If it is missing, " \
        "name the folder above its include/ in CMAKE_PREFIX_PATH." }' "$list"
}

# refuse_old_qt: ends the script if apt offers a Qt that is too old, and no other Qt is named.
refuse_old_qt() {
    local least=6.4.2 offered
    offered=$(LC_ALL=C apt-cache policy qt6-base-dev 2>/dev/null | sed -n 's/^ *Candidate: \([0-9][0-9.]*\).*/\1/p')
    if [ -n "$offered" ] && [ -z "${CMAKE_PREFIX_PATH:-}" ] && dpkg --compare-versions "$offered" lt "$least"; then
        fail "This system has Qt $offered, and Ringmaster needs $least or later. Nothing was installed." \
            "The portable archive brings its own Qt, and runs here: see resources/manual/operating/install.md."
    fi
}

# is_at_least VERSION COMMAND...: true if the command prints that version or a later one.
is_at_least() {
    local found
    found=$("${@:2}" 2>/dev/null | grep -o -m1 -E '[0-9]+(\.[0-9]+)*' | sed -n 1p) || return
    printf '%s\n' "$1" "$found" | sort -C -V
}

# need_tools GROUP...: names the missing tools that apt does not bring. CMake names the missing libraries.
need_tools() {
    local -a missing=()
    [ -n "${CXX:-}" ] || is_at_least 16 g++ -dumpversion || missing+=("GCC 16 or later (g++)")
    is_at_least 4.4 cmake --version || missing+=("CMake 4.4 or later (cmake)")
    [[ " $* " != *@(" outside "|" lint ")* ]] || is_at_least 26 node --version || missing+=("Node.js 26 or later, with npm")
    command -v apt-get >/dev/null || command -v ninja >/dev/null || missing+=("Ninja (ninja)")
    if [ ${#missing[@]} != 0 ]; then
        fail "Nothing was installed. Put these on the PATH, then run this script again:" \
            "${missing[@]/#/    }" \
            "packaging/debian-packages.txt lists every tool and library with its purpose." "$(other_packages_advice)"
    fi
}

can_be_root() { [ "$(id -u)" = 0 ] || command -v sudo >/dev/null; }

# as_root COMMAND...: runs the command as root, with sudo if necessary.
as_root() {
    if [ "$(id -u)" = 0 ]; then
        "$@"
    else
        sudo "$@"
    fi
}

# install_without_services PACKAGE...: some packages bring a service that would start at once and at every boot, but
# tests need only their programs. policy-rc.d is Debian's way to say so; an existing one is respected.
install_without_services() (
    policy=/usr/sbin/policy-rc.d
    if [ ! -e "$policy" ]; then
        trap 'as_root rm -f "$policy"' EXIT
        printf '#!/bin/sh\nexit 101\n' | as_root tee "$policy" >/dev/null
        as_root chmod +x "$policy"
    fi
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends -o APT::Status-Fd=1 \
        "$@" || exit
    declare -A services=([openssh-server]=ssh [prometheus]=prometheus [etcd-server]=etcd
        [redis-server]=redis-server [nginx]=nginx)
    services+=([graphite-carbon]=carbon-cache [rsyslog]=rsyslog [haproxy]=haproxy)
    for package in "$@"; do
        if [ -n "${services[$package]:-}" ] && command -v systemctl >/dev/null; then
            as_root systemctl disable "${services[$package]}" || true
        fi
    done
)

# need_packages GROUP...: installs the missing packages of the groups.
need_packages() {
    need_tools "$@"
    if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        return
    fi
    local -a missing
    mapfile -t missing < <(missing_packages "$@")
    if [ ${#missing[@]} = 0 ]; then
        return
    fi
    refuse_old_qt
    if ! can_be_root; then
        fail "These Debian packages are missing, and sudo is not available to install them:" \
            "    ${missing[*]}" \
            "Nothing was changed. As root, run:" \
            "    apt-get update && apt-get install --no-install-recommends ${missing[*]}" \
            "Then run this script again."
    fi
    say "Installing Debian packages: ${missing[*]}"
    as_root true || fail "Nothing was installed." # sudo asks for its password before progress is shown
    with_progress "Reading the list of packages" "$ringmaster_logs/apt.log" as_root apt-get update -q ||
        fail "apt-get update failed; see its message above. Nothing was installed."
    refuse_old_qt # a new machine had no list of packages before
    with_progress "Installing" "$ringmaster_logs/apt.log" install_without_services "${missing[@]}" ||
        fail "apt-get could not install: ${missing[*]}" \
            "See its message above. The packages are part of Debian 12 and 13. The portable archive needs none of them."
    rm -f "$ringmaster_source"/build/*/.configured # so that CMake finds the new libraries
}

# configure PRESET: configures build/PRESET if it is new or CMakePresets.json has changed.
configure() {
    local preset="$1" build="$ringmaster_source/build/$1"
    if [ -f "$build/build.ninja" ] && [ "$build/.configured" -nt "$ringmaster_source/CMakePresets.json" ]; then
        return
    fi
    # CMake never changes the compiler of a folder, so one without the preset's choice starts anew.
    grep -qs '^RINGMASTER_PREFERRED_CXX' "$build/CMakeCache.txt" || rm -rf "$build/CMakeCache.txt" "$build/CMakeFiles"
    with_progress "Configuring build/$preset" "$ringmaster_logs/configure.log" \
        cmake -S "$ringmaster_source" --preset "$preset" ||
        fail "build/$preset could not be configured; see CMake's message above." "$(other_packages_advice)"
    sed -n '/nghttp2/d; s/^-- \(Building without .*\)/\1./p' "$ringmaster_logs/configure.log" >&2
    touch "$build/.configured"
}

# build PRESET [TARGET...]: builds the targets, or everything if none is given.
# Warnings are errors. With for_user=yes, a warning turns that off for the folder instead: a newer compiler or Qt must not
# keep a user from the program.
build() {
    local preset="$1" build="$ringmaster_source/build/$1" log="$ringmaster_logs/$1.log"
    shift
    # Two runs of ninja in one folder would write the same files, as when packaging/test starts beside packaging/run.
    local -a compile=(with_progress "Compiling in build/$preset" "$log" flock "$build/.lock" ninja -C "$build" "${@:-all}")
    configure "$preset"
    if "${compile[@]}"; then
        return
    fi
    if [ "${for_user:-}" = yes ] && grep -q '\[-Werror' "$log"; then
        say "Trying again, with warnings that are not errors."
        if cmake -DRINGMASTER_WERROR=OFF "$build" >/dev/null && "${compile[@]}"; then
            return
        fi
    fi
    fail "The build failed; see the compiler's message above. The whole log is build/logs/$preset.log."
}
