# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2034 # the other scripts read the variables
# Functions for every script that runs on a server. They need only POSIX sh, the usual tools, and Linux's /proc.

umask 077
XDG_RUNTIME_DIR=${XDG_RUNTIME_DIR:-/run/user/$(id -u)}
export XDG_RUNTIME_DIR

die() {
    printf '%s\n' "$*" >&2
    exit 1
}

# tell KEY [LINE]: one fact for the caller. tell_lines KEY: one for each line of the input.
tell() { printf '%s %s\n' "$1" "${2-}"; }
tell_lines() { while IFS= read -r line || [ -n "$line" ]; do tell "$1" "$line"; done; }

# put FILE TEXT: replaces the file atomically and durably, unless it has that text.
put() {
    [ ! -f "$1" ] || [ "$(cat "$1" && echo .)" != "$2." ] || return 0
    printf '%s' "$2" >"$1.new" 2>/dev/null || die "$1 cannot be written. Is the disk full?"
    sync "$1.new" 2>/dev/null
    mv -f "$1.new" "$1" || exit
}

# mark NAME TEXT: keeps a short text as a symbolic link, which needs no free block on a full disk.
mark() { ln -sfn -- "$2" "$1" || exit; }
marked() { [ ! -L "$1" ] || readlink "$1" 2>/dev/null || true; }

# Prints the start time of the process, in hundredths of a second since the boot. Prints nothing if it has ended.
started_at() {
    { read -r stat <"/proc/$1/stat"; } 2>/dev/null || return 0
    # shellcheck disable=SC2086 # splits the fields
    set -- ${stat##*) }
    # The first thread of a killed process ends before the others, which still hold the store and the ports.
    [ "$1" = Z ] && [ "${18}" -le 1 ] || echo "${20}"
}

# A container shares the id of its host's boot, but has a process 1 of its own.
this_boot() {
    read -r id </proc/sys/kernel/random/boot_id
    echo "${id%%-*}-$(started_at 1)"
}

# find_process NODE: sets $pid, which is empty if the node does not run, and $since, $boot and $generation of its last start.
find_process() {
    IFS=: read -r pid since boot generation <<END
$(marked "$1/process")
END
    if [ -z "$pid" ] && [ -f "$1/node.pid" ]; then # an earlier release has started the node
        read -r pid <"$1/node.pid"
        since=$(started_at "$pid")
        boot=$(this_boot)
        [ "$(readlink "/proc/$pid/fd/2")" = "$(cd "$1" && pwd -P)/node.log" ] || pid=
    fi
    [ -n "$pid" ] && [ -n "$since" ] && [ "$boot" = "$(this_boot)" ] && [ "$since" = "$(started_at "$pid")" ] || pid=
}
