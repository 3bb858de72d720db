# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Functions for the scripts in this folder; source this file from bash. Each function skips work that is
# already done, so a second run takes about a second.

set -euo pipefail

ringmaster_source="$(cd "$(dirname "${BASH_SOURCE[0]}")/.." && pwd)"

say() { printf '\033[1m%s\033[0m\n' "$*" >&2; }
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

# need_tools: on a system without apt, names the missing build tools. CMake then names the missing libraries.
need_tools() {
    local -a missing=()
    command -v "${CXX:-c++}" >/dev/null || missing+=("a C++20 compiler (c++)")
    command -v cmake >/dev/null || missing+=("CMake 3.23 or later (cmake)")
    command -v ninja >/dev/null || missing+=("Ninja (ninja)")
    if [ ${#missing[@]} != 0 ]; then
        fail "This system has no apt, so nothing was installed. Install these, then run this script again:" \
            "${missing[@]/#/    }" \
            "packaging/debian-packages.txt lists every tool and library with its purpose."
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
    as_root env DEBIAN_FRONTEND=noninteractive apt-get install -q -y --no-install-recommends "$@" || exit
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
    if ! command -v apt-get >/dev/null || ! command -v dpkg-query >/dev/null; then
        need_tools
        return
    fi
    local -a missing
    mapfile -t missing < <(missing_packages "$@")
    if [ ${#missing[@]} = 0 ]; then
        return
    fi
    if ! can_be_root; then
        fail "These Debian packages are missing, and sudo is not available to install them:" \
            "    ${missing[*]}" \
            "Nothing was changed. As root, run:" \
            "    apt-get update && apt-get install --no-install-recommends ${missing[*]}" \
            "Then run this script again."
    fi
    say "Installing Debian packages: ${missing[*]}"
    as_root apt-get update -q ||
        fail "apt-get update failed; see its message above. Nothing was installed."
    install_without_services "${missing[@]}" ||
        fail "apt-get could not install: ${missing[*]}" \
            "See its message above. The packages are part of Debian 12 and 13."
}

# offer_consul: Debian has no Consul. Where micromamba is installed, this fetches conda-forge's into build/, and names it
# to the tests. Without it they use only their stub.
offer_consul() {
    local prefix="$ringmaster_source/build/consul"
    if [ -n "${RINGMASTER_CONSUL:-}" ] || command -v consul >/dev/null || ! command -v micromamba >/dev/null; then
        return
    fi
    if [ ! -x "$prefix/bin/consul" ]; then
        say "Installing Consul into build/consul"
        if ! timeout 120 micromamba create -q -y -p "$prefix" --override-channels -c conda-forge consul >&2; then
            say "Consul could not be installed. The tests use only their stub."
            return
        fi
    fi
    export RINGMASTER_CONSUL="$prefix/bin/consul"
}

warnings_are_errors() { grep -qs '^RINGMASTER_WERROR:BOOL=ON' "$ringmaster_source/build/$1/CMakeCache.txt"; }

# configure PRESET: configures build/PRESET if it is new or CMakePresets.json has changed.
# Warnings are errors, except with for_user=yes: a newer compiler's warning must not keep a user from the program. A user's
# script first tries a developer's folder as it is, because a change of this setting compiles everything again.
configure() {
    local preset="$1" build="$ringmaster_source/build/$1" errors=ON
    if [ "${for_user:-}" = yes ] && ! warnings_are_errors "$preset"; then
        errors=OFF
    fi
    if [ -f "$build/build.ninja" ] && [ "$build/.configured" -nt "$ringmaster_source/CMakePresets.json" ] &&
        grep -q "^RINGMASTER_WERROR:BOOL=$errors" "$build/CMakeCache.txt"; then
        return
    fi
    say "Configuring build/$preset"
    (cd "$ringmaster_source" && cmake --preset "$preset" "-DRINGMASTER_WERROR=$errors" >&2) ||
        fail "build/$preset could not be configured; see CMake's message above."
    touch "$build/.configured"
}

# build PRESET [TARGET...]: builds the targets, or everything if none is given.
build() {
    local preset="$1"
    shift
    configure "$preset"
    if ninja -C "$ringmaster_source/build/$preset" "${@:-all}" >&2; then
        return
    fi
    if [ "${for_user:-}" = yes ] && warnings_are_errors "$preset"; then
        say "Trying again, with warnings that are not errors"
        cmake -DRINGMASTER_WERROR=OFF "$ringmaster_source/build/$preset" >&2
        build "$preset" "$@"
        return
    fi
    fail "The build in build/$preset failed; see the compiler's message above."
}

# prepare_tests: installs and builds all that the tests need.
prepare_tests() {
    need_packages build run test deb lint
    offer_consul
    build release
}

# run_tests [ARGUMENT...]: runs ctest with two tests for each core, because most wait for processes, timers or the disk.
run_tests() {
    ctest --test-dir "$ringmaster_source/build/release" --output-on-failure --no-tests=error \
        --parallel "$((2 * $(nproc)))" "$@"
}
