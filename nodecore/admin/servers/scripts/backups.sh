# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015,SC2154 # the caller sets $folder, $cluster and $unit
# Functions for the backups that a server makes. run_backup.sh makes them, and describes the links in backup/.

look_at_backups() {
    set -- backups/*.manifest
    result=$(marked backup/result)
    if [ ! -f "$1" ] && [ "${result%% *}" = verified ]; then
        tell backup "failed ${result#* }"
        tell backup.words "Its files are gone."
    else
        tell backup "$result"
        [ ! -r backup/words ] || tell_lines backup.words <backup/words
    fi
    [ ! -f "$1" ] || tell backup.verified "$(marked backup/verified)"
    tell backup.copied "$(marked backup/copied)"
    [ ! -f backup/copy-words ] || tell_lines backup.copied.words <backup/copy-words
    [ ! -L backup/begun ] || [ ! -f "$1" ] || tell backup.kept $#
}

# put_backup OPTIONS SCRIPT
put_backup() {
    mkdir -p backup || exit
    put backup/options "$1"
    put backup/run "$2"
    /bin/sh backup/run settle
}

# set_timer OWN CALENDAR TIMER...: each server of the schedule has a timer of its own name, because servers may share the
# account's home. TIMER names them all. OWN is that of this server, and empty if it has none.
set_timer() {
    enter
    own=$1 calendar=$2
    shift 2
    [ -n "$own" ] || end_timer
    for found in "$units/$unit".*backup.timer; do
        timer=${found##*/}
        case " $* " in *" ${timer%.timer} "*) ;; *) remove_unit "$timer" "${timer%.timer}.service" ;; esac
    done
    [ -n "$own" ] || return 0
    (start_timer "$own" "$calendar")
    started=$?
    mark backup/timer "$units/timers.target.wants/$own.timer"
    return $started
}

# start_timer NAME CALENDAR: leaves a timer alone that runs as it should.
start_timer() {
    can_use_systemd || die "Backups on a schedule need systemd with lingering."
    mkdir -p "$units/timers.target.wants" || exit
    is_new=
    ! put_unit "$1.service" "[Unit]
Description=Backup of a Ringmaster cluster

[Service]
ExecStart=$(once_mounted "$folder/backup/run" timer "$1")
Nice=10
" || is_new=yes
    ! put_unit "$1.timer" "[Timer]
OnCalendar=$2
AccuracySec=1s
Persistent=true

[Install]
WantedBy=timers.target
" || is_new=yes
    [ -n "$is_new" ] || [ ! -e "$units/timers.target.wants/$1.timer" ] || ! systemctl --user --quiet is-active "$1.timer" || return 0
    mark "$units/timers.target.wants/$1.timer" "$units/$1.timer"
    systemctl --user daemon-reload && systemctl --user restart "$1.timer"
}

# Ends the timer of this server, and that of an earlier release, which had one name on all servers.
end_timer() {
    remove_unit "$unit.backup.timer" "$unit.backup.service"
    timer=$(marked backup/timer)
    timer=${timer##*/}
    [ -n "$timer" ] || return 0
    systemctl --user stop "$timer" >/dev/null 2>&1 # another server of this home may have removed the files
    remove_unit "$timer" "${timer%.timer}.service"
    rm -f backup/timer
    case $(marked backup/result) in failed*) rm -f backup/result backup/words ;; esac
}

back_up() {
    enter
    /bin/sh backup/run
    case $? in
    0) ;;
    3) die "The backup is verified, but its hand-over has failed: $(tail -n 2 backup/copy-words | tr '\n' ' ')" ;;
    *) die "$(tail -n 1 backup/words)" ;;
    esac
}

# Starts a backup as the timer would, and does not wait for it.
begin_backup() {
    enter
    timer=$(marked backup/timer)
    timer=${timer##*/}
    systemctl --user --no-block start "${timer%.timer}.service"
}

# send_backup_files NAME...: prints "NAME BYTES", a line break and the bytes for each of these files of backups/ that
# exists. A name may be a pattern. It needs no lock, because a file never changes once it has its name.
send_backup_files() {
    cd "$folder/backups" 2>/dev/null || return 0
    for pattern in "$@"; do
        for file in $pattern; do
            [ -f "$file" ] || continue
            { printf '%s %s\n' "$file" "$(stat -L -c %s /proc/self/fd/3)" && cat <&3; } 3<"$file" || exit
        done
    done
}
