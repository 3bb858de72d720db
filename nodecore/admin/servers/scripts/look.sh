# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015,SC2153,SC2154 # the caller sets $folder, $cluster, $unit and $members
# Functions that only read. server_findings.cpp interprets what they tell.

has_systemd() { [ -d /run/systemd/system ] && systemctl --version >/dev/null 2>&1; }
lingers() { [ -e "/var/lib/systemd/linger/$(id -un)" ]; }
units=${XDG_CONFIG_HOME:-$HOME/.config}/systemd/user

# Not every server has "hostname -I", and it leaves out addresses on the loopback interface.
own_addresses() {
    {
        hostname -I || sed -n '/^[0-9a-f]* [0-9a-f]* .. 00 /{s/ .*//; s/..../&:/g; s/:$//p;}' /proc/net/if_inet6
        sed -n '/|--/h; /32 host LOCAL/{g; s/.* //; /^127\./!p;}' /proc/net/fib_trie
    } 2>/dev/null | tr ' ' '\n' | sort -u | tr '\n' ' '
}

# look_at_node NODE, after find_process
look_at_node() {
    at=$folder/$1
    tell node "$1"
    if [ -n "$pid" ]; then
        read -r uptime _ </proc/uptime
        tell "$1.pid" "$pid"
        tell "$1.uptime" $((${uptime%.*} - since / 100))
        tell "$1.generation" "$generation"
        tr '\0' '\n' 2>/dev/null <"/proc/$pid/cmdline" | grep -E '^--(http|peer)=' | tell_lines "$1.endpoint"
        ! grep -qs '^State:.T' "/proc/$pid/status" || tell "$1.paused"
    else
        tell "$1.down" "$(marked "$at/down")"
        [ -z "$boot" ] || [ "$boot" = "$(this_boot)" ] || tell "$1.rebooted"
        tail -n 5 "$at/node.log" 2>/dev/null | cut -c 1-4000 | tell_lines "$1.log"
    fi
    [ ! -r "$at/cluster.name" ] || tell_lines "$1.cluster" <"$at/cluster.name"
    tell "$1.build" "$(marked "$at/build")"
    [ ! -r "$at/build/bundle.txt" ] || tell_lines "$1.bundle" <"$at/build/bundle.txt"
    [ ! -f "$at/tls/node.key" ] || tell "$1.key"
    [ ! -r "$at/tls/node.crt" ] || tell_lines "$1.certificate" <"$at/tls/node.crt"
    [ ! -d "$at/data" ] || tell "$1.data"
    [ ! -L "$units/default.target.wants/$unit-$1.service" ] || tell "$1.enabled"
}

# look_at_member NODE: a member is there as long as its process or its store is, whatever else is gone.
look_at_member() {
    find_member "$1"
    if may_have_store "$1"; then
        tell "$1.store"
    elif [ -z "$pid" ] && { [ -z "$present" ] || [ ! -f "$folder/$1/tls/node.key" ]; }; then
        return 0
    fi
    [ -n "$held" ] || judge_server
    held="$held $1"
    tell "$1.held"
    look_at_node "$1"
    judge_node "$1"
}

# look REVISION: also tells the server's copy of the record, unless it is of this revision.
look() {
    # shellcheck source=/dev/null
    tell system "$(. /etc/os-release 2>/dev/null && echo "${NAME%% GNU/Linux} ${VERSION_ID-}")"
    tell account "$(id -un)"
    tell reached "$(echo "${SSH_CONNECTION-}" | cut -d ' ' -f 3)"
    tell addresses "$(own_addresses)"
    ! has_systemd || tell systemd
    ! lingers || tell lingers
    tell disk "$(df -Pk "$(nearest_to "$folder")" | tail -n 1)"
    present=$(cluster_of_folder) held=
    if [ -z "$present" ] || [ "$present" = "$cluster" ]; then
        for member in $members; do look_at_member "$member"; done
    fi
    cd "$folder" 2>/dev/null || return 0
    tell id "$present"
    tell revision "$(marked cluster.revision)"
    tell lock "$(lock_holder)"
    [ ! -r cluster.json ] || [ "$(marked cluster.revision)" = "$1" ] || tell_lines record <cluster.json
    for node in */cluster.name; do
        node=${node%/*}
        case "$held " in *" $node "*) continue ;; esac
        case $node in *[!A-Za-z0-9._-]*) continue ;; esac
        find_process "$node"
        look_at_node "$node"
    done
    [ ! -e backup/timer ] && [ ! -f "$units/$unit.backup.timer" ] || tell timer
    look_at_backups
}

# examine PROGRAM: look, and what the checks of a job need.
examine() {
    tell kernel "$(uname -s)"
    tell architecture "$(uname -m)"
    for tool in tar gzip sha256sum flock setsid sed; do command -v $tool >/dev/null || tell lacks $tool; done
    program=$(command -v "$1") && case $program in /*) ;; *) program=$PWD/$program ;; esac
    [ -z "$program" ] || { tell installed "$program" && "$program" --version 2>&1 | tell_lines says; }
    # The listeners come first. The rest of these tables takes long to read.
    for table in /proc/net/tcp /proc/net/tcp6; do sed -n '1d; / 0A /!q; p' $table 2>/dev/null; done | tell_lines socket
    cat /proc/net/udp /proc/net/udp6 2>/dev/null | grep ' 07 ' | tell_lines socket
    (look none)
    tell folder "$folder"
    nearest=$(nearest_to "$folder")
    [ -d "$nearest" ] && [ -w "$nearest" ] || tell unwritable "$nearest"
    case $(stat -f -c %T "$nearest" 2>/dev/null) in nfs* | cifs | smb* | afs | ceph) tell network-disk ;; esac
    if cd "$folder" 2>/dev/null; then
        for entry in * .[!.]*; do
            case $entry in lost+found | backups | backups-until-*) ;; *) [ ! -e "$entry" ] || tell entry "$entry" ;; esac
        done
        for build in builds/*; do ! judge_build "$build" >/dev/null || tell build "${build##*/}"; done
    fi
    tell time "$(date +%s)"
}

# Prints who runs a job, if that job has given a sign of life in the last 45 s.
lock_holder() {
    [ -L job.lock ] && [ $(($(date +%s) - $(stat -c %Y job.lock))) -lt 45 ] && marked job.lock
    return 0
}

# Tells the usual folders that hold a cluster, of this release or an earlier one.
find_clusters() {
    for id in ringmaster/*/cluster.id ringmaster/cluster.id; do [ ! -L "$id" ] || tell folder "${id%/*}"; done
    for name in ringmaster/*/cluster.name; do [ ! -f "$name" ] || tell folder ringmaster; done
}

# read_log NODE LINES
read_log() {
    [ -d "$folder/$1" ] || die "There is no folder $folder/$1."
    tail -q -c 2000000 "$folder/$1/node.log.old" "$folder/$1/node.log" 2>/dev/null | tail -n "$2" | tell_lines log
}

# read_identity NODE: its certificates, its key, and the last line of its log that has its addresses.
read_identity() {
    cd "$folder/$1" || exit
    for file in ca.crt node.crt node.key; do [ ! -f tls/$file ] || tell_lines $file <tls/$file; done
    tell listening "$(cat node.log.old node.log 2>/dev/null | grep -aF " info $1 listening " | tail -n 1)"
}

# check_options NODE BUILD ARGUMENT...: tells what "ringnode --check" says.
check_options() {
    cd "$folder/$1" || exit
    build=../builds/$2
    shift 2
    # Only a link to an installed program has this line, and a package may have replaced the program since.
    said=$(sed -n 's/^says //p' "$build/bundle.txt")
    [ -z "$said" ] || [ "$said" = "$("$build/bin/ringnode" --version)" ] ||
        die "$(marked "$build/bin/ringnode") is no longer $said. Install that release again."
    words=$("$build/bin/ringnode" "$@" --check 2>&1) || die "$(echo "$words" | head -n 1)"
    echo "$words" | tell_lines says
}

pack_build() { tar -C "$folder/builds/$1" -czf - .; }
