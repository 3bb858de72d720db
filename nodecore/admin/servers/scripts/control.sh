# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015,SC2154 # the caller sets $folder, $cluster, $unit, $owner and $revision
# Functions that start and stop nodes.

# Enters the cluster's folder. Nothing is ever changed in a folder of another cluster, or beside another job.
enter() {
    cd "$folder" 2>/dev/null && [ "$(marked cluster.id)" = "$cluster" ] || die "$folder does not hold this cluster."
    holder=$(lock_holder)
    [ -n "$owner" ] || return 0
    [ -z "$holder" ] || [ "$holder" = "$owner" ] || die "Another job runs, from ${holder#* }."
    # The job's machine may have slept for longer than its lock lasts.
    stored=$(marked cluster.revision)
    [ "${stored:-0}" -le "$revision" ] || die "Another job has changed the cluster since this one began. Run this one again."
}

enter_for_node() {
    [ -f "$folder/$1/run" ] && [ -f "$folder/$1/tls/node.key" ] ||
        die "$folder does not hold $1, or not all its files. \"ringctl health\" names the job that helps."
    enter
}

# Without lingering, systemd would stop the node when the last login ends.
can_use_systemd() { has_systemd && lingers && systemctl --user show-environment >/dev/null 2>&1; }
has_unit() { [ -f "$units/$unit-$1.service" ] && can_use_systemd; }

# await SECONDS COMMAND...
await() {
    tries=$(($1 * 20))
    shift
    until "$@"; do
        tries=$((tries - 1))
        [ $tries -gt 0 ] || return 1
        sleep 0.05
    done
}
has_ended() { [ "$since" != "$(started_at "$pid")" ]; }
has_started() { [ "$(marked "$1/process")" != "$2" ]; }

start_keeper() { setsid /bin/sh "$folder/$1/run" keep </dev/null >/dev/null 2>&1 & }

# start_node NODE [first]
start_node() {
    enter_for_node "$1"
    ! is_locked maintenance.log || die "The command of a maintenance still runs there. \"ringctl cluster continue\" starts $1 after it."
    before=$(marked "$1/process")
    [ ! -L "$1/down" ] || { rm -f "$1/down" && sync "$1" 2>/dev/null; } # or a power cut would bring the mark back
    find_process "$1"
    if [ -n "$pid" ]; then
        [ -n "$before" ] || start_keeper "$1" # an earlier release has started the node, without a supervisor
        return 0
    fi
    [ -z "${2-}" ] || mark "$1/first-start" yes
    if has_unit "$1"; then
        systemctl --user restart "$unit-$1.service" || exit
    else
        start_keeper "$1"
    fi
    await 20 has_started "$1" "$before" || die "$1 was not started."
}

# end_node NODE SIGNAL WORD: the node stays down afterwards, also after a reboot.
end_node() {
    # "run" looks at the mark and notes its process under the same lock.
    exec 9<"$1" && flock 9
    (mark "$1/down" "$3") 2>/dev/null # on a disk that takes no writes, no node starts either
    find_process "$1"
    exec 9<&-
    [ -n "$pid" ] || return 0
    kill "-$2" "$pid" 2>/dev/null
    kill -CONT "$pid" 2>/dev/null
    await 75 has_ended || { kill -KILL "$pid" && await 10 has_ended; } || die "$1 (pid $pid) does not end. It may wait for a disk."
}

stop_node() { enter_for_node "$1" && end_node "$1" TERM stopped; }
kill_node() { signal_node "$1" 0 && end_node "$1" KILL killed; }
restart_node() { enter_for_node "$1" && end_node "$1" TERM restarting && start_node "$1"; }

# signal_node NODE SIGNAL
signal_node() {
    enter_for_node "$1"
    find_process "$1"
    [ -n "$pid" ] || die "$1 does not run."
    kill "-$2" "$pid"
}

# The words of a unit file have escapes of their own.
unit_word() { printf '"%s"' "$(printf '%s' "$1" | sed 's/[\\"]/\\&/g; s/%/%%/g; s/\$/$$/g')"; }

# once_mounted SCRIPT ARGUMENT...: prints the ExecStart of a script in the cluster's folder. The folder's disk may be mounted long
# after the account's units start. A server that only shares the account's home does not have the script.
once_mounted() {
    # shellcheck disable=SC2016 # the unit's shell expands these
    wait_and_run='until [ -L "$1/cluster.id" ]; do sleep 2; done; cd "$1" || exit; [ "$(readlink cluster.id)" = "$2" ] && [ -f "$3" ] || exit 0; shift 2; exec /bin/sh "$@"'
    printf /bin/sh
    for word in -c "$wait_and_run" ringmaster "$folder" "$cluster" "$@"; do printf ' %s' "$(unit_word "$word")"; done
}

# put_unit FILE TEXT: succeeds if that has changed the unit.
put_unit() {
    [ "$(cat "$units/$1" 2>/dev/null && echo .)" != "$2." ] || return 1
    put "$units/$1" "$2"
}

put_node_unit() {
    put_unit "$unit-$1.service" "[Unit]
Description=Ringmaster node $1
StartLimitIntervalSec=0

[Service]
ExecStart=$(once_mounted "$folder/$1/run")
Restart=on-failure
RestartSec=1
RestartPreventExitStatus=2 3 5 6 7
TimeoutStopSec=90

[Install]
WantedBy=default.target
"
}

# renew_unit NODE: replaces the unit of an earlier release, if it can. The node keeps running.
renew_unit() {
    [ -f "$units/$unit-$1.service" ] || return 0
    (put_node_unit "$1" && systemctl --user daemon-reload) >/dev/null 2>&1 || true
}

# remove_unit FILE...
remove_unit() {
    for file in "$@"; do
        [ -f "$units/$file" ] || [ -L "$units/timers.target.wants/$file" ] || continue
        systemctl --user disable --now "$file" >/dev/null 2>&1
        rm -f "${XDG_DATA_HOME:-$HOME/.local/share}/systemd/timers/stamp-$file"
        rm -f "$units/$file" "$units/default.target.wants/$file" "$units/timers.target.wants/$file"
        systemctl --user daemon-reload >/dev/null 2>&1
        systemctl --user reset-failed "$file" >/dev/null 2>&1
    done
    return 0
}

# supervise NODE...: lets systemd start the nodes from now on, where this account may do that.
supervise() {
    enter
    has_systemd || return 0
    if ! { lingers || loginctl --no-ask-password enable-linger >/dev/null 2>&1; } || ! await 10 can_use_systemd; then
        tell denied
        return 0
    fi
    mkdir -p "$units"
    for node in "$@"; do
        put_node_unit "$node"
        systemctl --user --quiet enable "$unit-$node.service" || exit
    done
}

# listen_on BUILD ENDPOINT...: answers the other servers' check of the ports, until stop_listening.
listen_on() {
    stop_listening
    ringctl=$folder/builds/$1/bin/ringctl
    shift
    setsid "$ringctl" __ports listen 60 "$@" </dev/null >ports.log 2>&1 &
    mark ports "$!:$(started_at $!)"
    await 20 test -s ports.log
    tell_lines says <ports.log
}

stop_listening() {
    enter
    IFS=: read -r pid since <<END
$(marked ports)
END
    if [ -n "$since" ] && ! has_ended; then kill "$pid" && await 10 has_ended; fi
    rm -f ports ports.log
}

# reach BUILD ENDPOINT...
reach() {
    ringctl=$folder/builds/$1/bin/ringctl
    shift
    "$ringctl" __ports reach 4 "$@" 2>/dev/null | tell_lines says
}
