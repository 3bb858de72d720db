# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015,SC2154 # the caller sets $folder
# Functions for a server's turn in a maintenance. The link "maintenance" has TURN:BOOT:CODE of the user's command, without a
# code until the command has ended. maintenance.log has the command's output, and is locked while the command runs.

ask_logind() { has_systemd && busctl "$1" org.freedesktop.login1 /org/freedesktop/login1 org.freedesktop.login1.Manager "$2"; }

# Sets $way to a command that reboots the server without a password.
find_way_to_reboot() {
    PATH=$PATH:/usr/sbin:/sbin
    way="systemctl --no-ask-password reboot"
    [ "$(ask_logind call CanReboot)" != 's "yes"' ] || return 0
    for way in reboot "systemctl reboot"; do
        command -v "${way% *}" || continue
        [ "$(id -u)" != 0 ] || return 0
        way="sudo -n $way"
        # shellcheck disable=SC2086 # splits the words
        ! sudo -n -l ${way#sudo -n } || return 0
    done
    return 1
} >/dev/null 2>&1

check_reboot() {
    find_way_to_reboot || die "The account $(id -un) cannot reboot the server without a password. Allow that in sudoers," \
        "as with \"$(id -un) ALL=NOPASSWD: /usr/sbin/reboot\", or in polkit."
}

is_shutdown_near() {
    due=$(sed -n 's/^USEC=\([0-9]*\)[0-9]\{6\}$/\1/p' /run/systemd/shutdown/scheduled)
    [ -n "$due" ] && [ "$due" -lt $(($(date +%s) + 300)) ]
}

# The user's command may have asked for a reboot by itself. One that is set for tonight is not this turn's.
is_going_down() {
    is_shutdown_near || [ "$(ask_logind get-property PreparingForShutdown)" = "b true" ] ||
        { has_systemd && [ "$(systemctl is-system-running)" = stopping ]; }
} 2>/dev/null

is_locked() { [ -e "$1" ] && ! flock -n "$1" true; }
tell_output() { tail -c 2000 maintenance.log | grep -a . | tail -n 3 | tell_lines output; }

# look_at_turn TURN [reboot]: tells what the turn waits for, or what it needs next.
look_at_turn() {
    enter
    ! is_locked maintenance.log || { tell next running && tell_output && return; }
    ! is_going_down || { tell next boot && return; }
    ! is_locked backup || tell backup
    IFS=: read -r turn boot code <<END
$(marked maintenance)
END
    if [ "$turn" != "$1" ]; then
        tell next command
    elif [ "$code" != 0 ]; then
        tell failed "$code"
        tell_output
    elif [ -n "${2-}" ] && [ "$boot" = "$(this_boot)" ]; then
        tell next reboot
    fi
}

# Tells whether the timer's backup runs, or waits for its next attempt.
look_at_timer() {
    timer=$(basename "$(marked "$folder/backup/timer")" .timer)
    [ -z "$timer" ] || [ "$(systemctl --user is-active "$timer.service")" != active ] || tell backup
}

# begin_command TURN COMMAND: the command outlives the connection, and begins at most once in a turn.
begin_command() {
    enter
    exec 8>>maintenance.log
    flock -n 8 && [ "$(marked maintenance | cut -d : -f 1)" != "$1" ] || return 0
    mark maintenance "$1:$(this_boot):"
    sync . 2>/dev/null
    # shellcheck disable=SC2016 # the new shell expands these
    setsid /bin/sh -c '(cd && umask 022 && exec /bin/sh -c "$1" 8>&-); ln -sfn "$(readlink maintenance)$?" maintenance; sync .' \
        ringmaster "$2" </dev/null >maintenance.log 2>&1 &
}

# The job cannot take its lock back from a server that is off.
begin_reboot() {
    enter
    check_reboot
    drop_lock
    words=$($way 2>&1 </dev/null) || [ $? -gt 128 ] || is_going_down || tell refused "$(echo "$words" | tail -n 1)"
}

# halt_node NODE: the node stays down until the job starts it, or until the next boot.
halt_node() { enter_for_node "$1" && end_node "$1" TERM restarting; }
