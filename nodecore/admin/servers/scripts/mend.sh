# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2015,SC2154 # the caller sets $folder, $cluster, $unit and $members
# Functions that find the flaws in a server's files, and that mend those for which the record is not needed.
# Each judge_ function tells what is wrong with a path, and fails then. FileFlaw in server_status.h has the kinds.

flaw() {
    tell flaw "$flawed_node $1 ${2#"$folder"/}"
    return 1
}

# judge_folder PATH: on a disk that is mounted read-only, nothing is wrong with the folder itself.
judge_folder() {
    [ -d "$1" ] || flaw missing "$1" || return
    [ -r "$1" ] && [ -x "$1" ] || flaw locked "$1" || return
    [ -w "$1" ] || { [ ! -w "$folder" ] && [ -n "$(find "$1/" -prune -perm -200)" ]; } || flaw locked "$1"
}

judge_file() {
    [ -e "$1" ] || flaw missing "$1" || return
    [ -r "$1" ] || flaw unreadable "$1" || return
    [ -s "$1" ] || flaw empty "$1" || return
    case $sums in *" $1;"*) case $sums in *";$(cksum "$1");"*) ;; *) flaw altered "$1" ;; esac ;; esac
}

judge_mark() { [ -L "$1" ] || if [ -e "$1" ]; then flaw altered "$1"; else flaw missing "$1"; fi; }

# judge_access PATH...: for files that need not exist, and that only the nodes and the backups can write.
judge_access() {
    for path in "$@"; do
        if [ -d "$path" ]; then
            judge_folder "$path"
        elif [ -e "$path" ] && [ ! -r "$path" ]; then
            flaw unreadable "$path"
        elif [ -e "$path" ] && [ ! -w "$path" ] && [ -w "$folder" ]; then
            flaw read-only "$path"
        fi
    done
}

# seal NODE...: notes the checksums of what a job has just written. They count only for this revision, because a job of an
# earlier release writes the files without them.
seal() {
    for node in "$@"; do
        shift
        set -- "$@" "$folder/$node/cluster.name" "$folder/$node/options" "$folder/$node/run" "$folder/$node/tls/ca.crt" \
            "$units/$unit-$node.service"
    done
    [ $# = 0 ] || set -- "$@" "$folder/backup/options" "$folder/backup/run"
    timer=$(own_timer)
    [ -z "$timer" ] || set -- "$@" "$units/$timer.timer" "$units/$timer.service"
    put cluster.sums "$revision;$(cksum "$folder/cluster.json" "$@" 2>/dev/null | tr '\n' ';')"
}

own_timer() { sed -n "s/^timer='*\(ringmaster-[0-9a-f.]*backup\)'*\$/\1/p" "$folder/backup/options" 2>/dev/null; }

# Prints the folder that keeps the account from reaching this path, or else the nearest one that exists.
nearest_to() {
    until [ -e "$1" ]; do set -- "$(dirname "$1")"; done
    printf '%s\n' "$1"
}

# judge_unit FILE [TARGET]
judge_unit() {
    [ -x "$units" ] || judge_folder "$(nearest_to "$units")" || return
    judge_file "$units/$1"
    [ -z "${2-}" ] || { judge_folder "$units/$2.wants" && judge_mark "$units/$2.wants/$1"; }
}

# judge_build PATH: reads none of the programs. All files of a bundle have the same time, so a later one was changed.
judge_build() {
    judge_folder "$1" && judge_file "$1/bundle.txt" && judge_folder "$1/bin" && judge_file "$1/bin/ringnode" || return
    [ -x "$1/bin/ringnode" ] || flaw unreadable "$1/bin/ringnode" || return
    grep -q '^commit ' "$1/bundle.txt" || return 0 # an installed program, or the bundle of an earlier release
    judge_file "$1/files.txt" || return
    for program in bin/ringctl libexec/ringnode/ringnode libexec/ringctl/ringctl; do
        [ ! -e "$1/$program" ] || [ -x "$1/$program" ] || flaw unreadable "$1/$program" || return
    done
    while IFS= read -r name; do
        [ -r "$1/$name" ] || { judge_access "$(nearest_to "$1/$name")" && flaw missing "$1/$name"; } || return
    done <"$1/files.txt"
    name=$(find "$1/" -type f -newer "$1/files.txt" | head -n 1)
    [ -z "$name" ] || { judge_file "$name" && flaw altered "$name"; }
}

sum_of_build() { (cd "$1" && find . -type f -exec cksum {} + | LC_ALL=C sort | cksum) 2>/dev/null; }

# Reads all programs, and tells the builds whose bytes have changed since their upload.
verify_builds() {
    for build in "$folder"/builds/*; do
        [ ! -L "$build/sum" ] || [ "$(marked "$build/sum")" = "$(sum_of_build "$build")" ] || tell altered "${build##*/}"
    done
}

judge_keys() {
    judge_folder "$1" || return
    judge_file "$1/ca.crt"
    judge_file "$1/node.crt" && { grep -q 'END CERTIFICATE' "$1/node.crt" || flaw altered "$1/node.crt"; }
    judge_file "$1/node.key" || return
    grep -q 'END .*PRIVATE KEY' "$1/node.key" || flaw altered "$1/node.key" || return
    # The mark counts only for the certificate that it names: an earlier release may have brought another key since.
    pair=$(marked "$1/sum")
    [ ! -r "$1/node.crt" ] || [ "${pair%:*}" != "$(cksum <"$1/node.crt")" ] || [ "${pair#*:}" = "$(cksum <"$1/node.key")" ] ||
        flaw altered "$1/node.key"
}

# judge_node NODE, after find_member
judge_node() {
    flawed_node=$1 at=$folder/$1
    # shellcheck disable=SC2012 # only ls prints the targets of many links everywhere
    [ -z "$pid" ] || ls -l "/proc/$pid/fd" 2>/dev/null | sed -n 's,.*/\(ringmaster\.\(db\|db-wal\|lock\)\) (deleted)$,\1,p' |
        sort -u | while read -r name; do flaw deleted "$at/data/$name"; done
    ! is_supervised || judge_unit "$unit-$1.service" default.target
    [ -x "$folder" ] && judge_folder "$at" || return
    for name in cluster.name options run; do judge_file "$at/$name"; done
    judge_keys "$at/tls"
    [ -z "$pid" ] || [ -L "$at/process" ] || [ ! -L "$at/tls/sum" ] || judge_mark "$at/process"
    judge_access "$at/node.log" "$at/node.pid" "$at/data" "$at"/data/*
    judge_mark "$at/build" && judge_folder "$folder/builds" && judge_build "$at/build"
}

# One cksum for all sealed files spares each look one for every file.
is_as_sealed() (
    set -f && IFS=';' && set --
    for entry in ${sums#*;}; do set -- "$@" "${entry#* * }"; done
    [ "${sums#*;}" = "$(cksum "$@" </dev/null 2>/dev/null | tr '\n' ';')" ]
)

judge_server() {
    flawed_node=- sums=
    if [ ! -x "$folder" ]; then
        judge_folder "$(nearest_to "$folder")" && flaw missing "$folder"
        return
    fi
    judge_folder "$folder"
    cd "$folder" || return
    [ ! -r cluster.sums ] || read -r sums <cluster.sums
    [ "${sums%%;*}" = "$(marked cluster.revision)" ] && ! is_as_sealed || sums=
    judge_mark "$folder/cluster.id" && { [ "$(marked cluster.id)" = "$cluster" ] || flaw altered cluster.id; }
    judge_mark "$folder/cluster.revision"
    case $(marked cluster.revision) in *[!0-9]*) flaw altered cluster.revision ;; esac
    judge_file "$folder/cluster.json"
    judge_access "$folder/backups" "$folder"/backups/* "$folder"/backups/data/* | grep -v ' read-only ' | head -n 5
    judge_folder "$folder/backup" || return
    judge_file "$folder/backup/run"
    judge_file "$folder/backup/options"
    judge_access "$folder/backup/words" "$folder/backup/copy-words"
    ! has_own_backups || judge_mark "$folder/backup/begun"
    timer=$(own_timer)
    [ -n "$timer" ] && is_supervised || return 0
    judge_mark "$folder/backup/timer"
    judge_unit "$timer.service" && judge_unit "$timer.timer" timers.target
}

is_supervised() { [ -d /run/systemd/system ] && lingers; }
has_own_backups() { grep -qsF "$cluster" "$folder/backups/cluster-record.json"; }

# Prints the id of the folder's cluster. A mark that the folder's own record contradicts counts as none. Without
# a mark, the record of another cluster counts.
cluster_of_folder() {
    id=$(marked "$folder/cluster.id")
    [ -n "$id" ] || [ -z "$members" ] ||
        id=$(sed -n 's/^    "id": "\([0-9a-f]*\)",$/\1/p' "$folder/cluster.json" 2>/dev/null | grep -vxF "$cluster")
    [ "$id" != "$cluster" ] && [ -n "$members" ] && grep -qsF "$cluster" "$folder/cluster.json" || echo "$id"
}

# find_member NODE: as find_process, but also finds a process whose mark is gone.
find_member() {
    find_process "$folder/$1" 2>/dev/null
    [ -z "$pid" ] && [ ! -L "$folder/$1/process" ] || return 0
    # shellcheck disable=SC2062 # as a word of its own, the pattern would find grep itself
    pid=$(grep -lszxF "-e--data=$folder/$1/data" /proc/[0-9]*/cmdline | head -n 1 | tr -cd 0-9)
    [ -z "$pid" ] || since=$(started_at "$pid") boot=$(this_boot)
    [ -n "$since" ] || pid=
}

# may_have_store NODE: also true if a locked folder hides the answer.
may_have_store() {
    nearest=$(nearest_to "$folder/$1/data/ringmaster.db")
    [ ! -d "$nearest" ] && [ "$nearest" = "$folder/$1/data/ringmaster.db" ] || { [ -d "$nearest" ] && [ ! -x "$nearest" ]; }
}

# unlock PATH: lets the account reach the folder, if it owns what is in the way.
unlock() {
    [ -x "$1" ] || [ "$1" = / ] || unlock "$(dirname "$1")"
    [ ! -d "$1" ] || { [ -r "$1" ] && [ -x "$1" ]; } || chmod u+rwx "$1" 2>/dev/null
}

# reclaim [NODE CERTIFICATE]...: restores the modes and the marks. A certificate returns if it is that of the node's key.
reclaim() {
    unlock "$folder"
    holder=$(cluster_of_folder)
    [ -z "$holder" ] || [ "$holder" = "$cluster" ] || die "$folder holds another cluster."
    mkdir -p "$folder" && cd "$folder" || exit
    unlock "$units"
    for path in . "$units" "$units"/*.target.wants; do chmod u+rwx "$path" 2>/dev/null; done
    # shellcheck disable=SC2086 # splits the names
    for path in cluster.json builds backup backups $members "$units/$unit"[-.]*; do
        chmod -R u+rwX "$path"
        [ "$(id -u)" != 0 ] || chown -hR 0 "$path"
    done 2>/dev/null
    for name in ringnode ringctl; do
        chmod u+x builds/*/bin/$name builds/*/libexec/$name/$name builds/*/libexec/$name/program
    done 2>/dev/null
    for path in "$units"/*.target.wants/"$unit"[-.]*; do [ -L "$path" ] || rm -f "$path"; done
    case $(marked cluster.revision) in *[!0-9]*) rm -f cluster.revision ;; esac
    [ "$(marked cluster.id)" = "$cluster" ] || mark cluster.id "$cluster"
    take_lock
    # Without this mark, the next backup would take the folder for that of an earlier cluster.
    [ -L backup/begun ] || ! has_own_backups || { mkdir -p backup && mark backup/begun "$(date +%Y%m%d-%H%M%S)"; }
    while [ $# -gt 0 ]; do
        reclaim_node "$1" "$2"
        shift 2
    done
}

reclaim_node() {
    find_member "$1"
    [ -z "$pid" ] || [ -L "$1/process" ] || { mkdir -p "$1" && mark "$1/process" "$pid:$since:$boot:"; }
    [ ! -e "$1/node.log" ] || [ -w "$1/node.log" ] || mv -f "$1/node.log" "$1/node.log.old"
    [ -w "$1/node.pid" ] || rm -f "$1/node.pid"
    [ -r "$1/tls/node.key" ] || return 0
    chmod go= "$1/tls/node.key" 2>/dev/null
    [ "$(marked "$1/tls/sum")" != "$(printf %s "$2" | cksum):$(cksum <"$1/tls/node.key")" ] || put "$1/tls/node.crt" "$2"
}
