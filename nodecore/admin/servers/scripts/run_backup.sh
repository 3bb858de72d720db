# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015
# The end of backup/run, after common.sh: makes a backup of the whole cluster, verifies it, and hands it over.
#
#     run              once. Exit codes: 3 if only the hand-over has failed, 4 if the cluster does not serve, else 1
#     run quiet        the same, but it does not note a failed backup
#     run timer NAME   what the timer NAME runs: repeats a backup that fails
#     run settle       only makes the links fit the options
#
# The links in backup/, which the nodes and the managers read:
#
#     result    "verified SECONDS" or "failed SECONDS" of the last backup; the file "words" says more
#     verified  "SECONDS" of the last good backup
#     copied    "copied SECONDS" or "failed SECONDS" of the last hand-over; the file "copy-words" says more
#     timer     the timer's entry in timers.target.wants, if this server must have one

cd "$(dirname "$0")/.." || exit 2
only_hand_over_failed=3 cluster_does_not_serve=4

read_options() {
    nodes='' urls='' keep='' label='' timer='' hand_to=''
    # shellcheck source=/dev/null
    . backup/options
}

settle() {
    # The end of a schedule must not let the next backup delete what the schedule has kept.
    [ -z "$keep" ] || mark backup/keep "$keep"
    [ -n "$hand_to" ] || rm -f backup/copied backup/copy-words
    result=$(marked backup/result)
    case $result in
    verified*) [ -L backup/verified ] || mark backup/verified "${result#* }" ;; # of an earlier release
    failed*) [ -z "$keep" ] || [ -n "$timer" ] || rm -f backup/result backup/words ;; # other servers have the duty
    esac
}

# note LINK FILE OUTCOME WORDS: the link needs no free block, and a full disk may not take the words.
note() {
    printf '%s\n' "$4" | tail -n 20 | cut -c 1-2000 >"backup/$2"
    mark "backup/$1" "$3 $(date +%s)"
}

# A cluster that was destroyed may have left its backups here, and a folder takes those of one cluster only.
begin_folder() {
    today=$(date +%Y%m%d-%H%M%S)
    [ -L backup/begun ] || [ ! -e backups ] || mv backups "backups-until-$today"
    # ringctl takes no folder that has lost all its manifests.
    set -- backups/*.manifest
    [ -f "$1" ] || [ -e backups/unfinished ] || [ ! -f backups/cluster-record.json ] || mv backups "backups-until-$today"
    [ -e backups ] && [ "$(marked backup/begun)" != yes ] || mark backup/begun "$today"
}

# A node's certificate may read everything, so the server needs no further key.
ask() { "$PWD/$node/build/bin/ringctl" "$@" --url "$url" --ca "$node/tls/ca.crt" --cert "$node/tls/node.crt" 2>&1; }

# Sets $node and $url. One member that answers names the others, so an address that is out of date does no harm.
find_entry() {
    unset RINGCTL_TOKEN RINGCTL_KEY
    words="No node of this server has a key."
    for node in $nodes; do
        [ -f "$node/tls/node.key" ] || continue
        for url in $urls; do
            words=$(ask ring) && return 0
        done
    done
    return 1
}

# Sets $words.
make_backup() {
    find_entry || return $cluster_does_not_serve
    keep=$(marked backup/keep)
    words=$(ask backup ./backups --keep "${keep:-14}")
    case $? in 0) ;; 4 | 5) return $cluster_does_not_serve ;; *) return 1 ;; esac
    problem=$("$PWD/$node/build/bin/ringctl" backup verify ./backups 2>&1 &&
        put backups/cluster-record.json "$(cat cluster.json)" 2>&1) && return 0
    words=$problem
    return 1
}

# The name differs for each folder, so that a command that mirrors a new folder deletes nothing of an earlier one.
hand_over() {
    BACKUP_FOLDER=$PWD/backups BACKUP_NAME=$label-$(marked backup/begun)
    export BACKUP_FOLDER BACKUP_NAME
    words=$({
        cd && PATH=$PATH:$HOME/.local/bin:$HOME/bin timeout -k 60 12h /bin/sh -c "$hand_to" </dev/null 9<&-
        printf '\nThe command has ended with %s.\n' $?
    } 2>&1 | grep -a . | tail -n 20)
    case $words in *"ended with 0.") outcome=copied ;; *) outcome=failed ;; esac
    note copied copy-words $outcome "$words"
    [ $outcome = copied ] || return $only_hand_over_failed
}

back_up_once() {
    exec 9<backup && flock 9
    read_options
    begin_folder
    set -f # the addresses of IPv6 have brackets
    make_backup || {
        code=$?
        [ "$1" = quiet ] || note result words failed "$words"
        return $code
    }
    mark backup/verified "$(date +%s)"
    note result words verified "$words"
    [ -z "$hand_to" ] || hand_over
}

# systemd starts a backup that was missed at the boot, before the nodes serve, and never repeats one. So the first failures
# alarm nobody, and the backup waits for the cluster as long as it takes.
back_up_for_timer() {
    before=$(marked backup/verified) attempt=0
    while read_options && [ "$timer" = "$1" ] && [ "$(marked backup/verified)" = "$before" ]; do
        attempt=$((attempt + 1))
        if [ $attempt -le 3 ]; then /bin/sh backup/run quiet; else /bin/sh backup/run; fi
        code=$?
        [ $code != 0 ] && [ $code != $only_hand_over_failed ] || return $code
        [ $code = $cluster_does_not_serve ] || [ $attempt -lt 6 ] || return $code
        sleep $((attempt < 12 ? attempt * 5 : 60))
    done
}

case ${1-} in
settle) read_options && settle ;;
timer) back_up_for_timer "$2" ;;
*) back_up_once "${1-}" ;;
esac
