# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=bash
# Shows how far a long command is, instead of its log.

# show_progress LABEL: reads the output of ninja or apt. A terminal gets one line that changes, anything else a line for
# each tenth. Work that takes less than two seconds shows nothing.
show_progress() {
    local label="$1" began=$SECONDS line percent=0 shown=-1 text status
    while true; do
        status=0
        IFS= read -r -t 1 line || status=$?
        [ "$status" != 1 ] || break # a timeout is above 128
        if [[ $line =~ ^\[([0-9]+)/([1-9][0-9]*)\]\ (Building|Linking) ]]; then
            percent=$((100 * BASH_REMATCH[1] / BASH_REMATCH[2]))
        elif [[ $line =~ ^pmstatus:.*:([0-9]+)[.,][0-9]+: ]]; then
            percent=${BASH_REMATCH[1]}
        fi
        ((SECONDS - began >= 2)) || continue
        printf -v text '%s  %d:%02d' "$label" $(((SECONDS - began) / 60)) $(((SECONDS - began) % 60))
        ((percent == 0)) || text+="  $percent %"
        if [ -t 1 ]; then
            printf '\r%s\033[K' "$text"
        elif ((percent / 10 > shown)); then
            echo "$text"
        fi
        shown=$((percent / 10))
    done
    if [ -t 1 ] && ((shown >= 0)); then
        echo
    fi
}

# with_progress LABEL LOG COMMAND...: keeps the command's output in the file LOG, and shows it if the command fails.
with_progress() {
    local label="$1" log="$2"
    shift 2
    mkdir -p "$(dirname "$log")"
    if (set -o pipefail && NINJA_STATUS='[%f/%t] ' "$@" 2>&1 | tee "$log" | show_progress "$label" >&2); then
        return
    fi
    grep -vE '^(\[[0-9]+/[0-9]+\] |(dl|pm)status:)' "$log" >&2 || true
    return 1
}
