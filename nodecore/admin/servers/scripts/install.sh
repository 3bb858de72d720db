# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # the caller sets $folder, $cluster, $unit, $owner and $revision
# Functions that write and remove a cluster's files. Each can be repeated after an interruption.

# Makes the folder this cluster's, unless it is another's.
claim() {
    made=
    parent=$folder
    until [ -e "$parent" ]; do made=$parent parent=$(dirname "$parent"); done
    mkdir -p "$folder" && cd "$folder" || exit
    [ -z "$made" ] || mark made "$made"
    [ -L cluster.id ] || ln -s "$cluster" cluster.id
    take_lock
}

take_lock() {
    exec 9<"$folder" && flock 9
    enter
    mark job.lock "$owner"
}

renew_lock() { [ "$(marked "$folder/job.lock")" != "$owner" ] || touch -hc "$folder/job.lock"; }
drop_lock() { [ "$(marked "$folder/job.lock")" != "$owner" ] || rm -f "$folder/job.lock"; }

# put_record REVISION TEXT
put_record() {
    put cluster.json "$2"
    mark cluster.revision "$1"
}

# put_node NODE CLUSTER_NAME BUILD AUTHORITY OPTIONS SCRIPT: what the node's next start uses.
put_node() {
    mkdir -p "$1/tls" || exit
    put "$1/cluster.name" "$2
"
    put "$1/tls/ca.crt" "$4"
    put "$1/options" "$5"
    put "$1/run" "$6"
    [ "$(marked "$1/build")" = "../builds/$3" ] || mark "$1/build" "../builds/$3"
}

# put_key NODE KEY CERTIFICATE
put_key() {
    enter
    rm -f "$1/tls/sum"
    put "$1/tls/node.key" "$2"
    put "$1/tls/node.crt" "$3"
    mark "$1/tls/sum" "$(cksum <"$1/tls/node.crt"):$(cksum <"$1/tls/node.key")"
}

# advice_on_failed_start WORDS: only the bundles of earlier releases read the list of preloaded libraries.
advice_on_failed_start() {
    case $1 in
    *"ermission denied"*) echo " Choose a folder that is not mounted noexec." ;;
    *) [ ! -s /etc/ld.so.preload ] || echo " A library in /etc/ld.so.preload may be the cause; a newer release ignores that file." ;;
    esac
}

# unpack_build BUILD CHECKSUM: reads the archive from the standard input.
unpack_build() {
    enter
    staging=builds/.upload-$$
    rm -rf builds/.upload-*
    mkdir -p "$staging/files" || exit
    trap 'rm -rf "$folder/$staging"' EXIT
    cat >"$staging/archive" || die "The upload cannot be written. Is the disk full?"
    [ "$(sha256sum <"$staging/archive" | cut -c 1-64)" = "$2" ] || die "The upload was damaged on its way."
    tar -C "$staging/files" -xzof "$staging/archive" || exit
    words=$("$staging/files/bin/ringnode" --version 2>&1 </dev/null) ||
        die "The uploaded program does not run in $folder: $(echo "$words" | tail -n 1).$(advice_on_failed_start "$words")"
    rm "$staging/archive"
    [ -L "$staging/files/sum" ] || mark "$staging/files/sum" "$(sum_of_build "$staging/files")"
    sync -f "$staging/files" 2>/dev/null
    rm -rf "builds/$1" || die "$folder/builds/$1 cannot be removed."
    mv "$staging/files" "builds/$1"
}

# link_build BUILD PROGRAM VERSION: a build that only points to an installed ringnode.
link_build() {
    enter
    mkdir -p "builds/$1/bin" || exit
    mark "builds/$1/bin/ringnode" "$2"
    mark "builds/$1/bin/ringctl" "$(dirname "$2")/ringctl"
    put "builds/$1/bundle.txt" "version $3
says $("$2" --version)
"
}

# keep_builds BUILD...: removes all others.
keep_builds() {
    enter
    for build in builds/*; do
        case " $* " in *" ${build#builds/} "*) ;; *) rm -f "$build/bundle.txt" && rm -rf "$build" ;; esac
    done
}

# clear_node NODE: makes room for a node of that name with a new key and an empty store. The old data stays.
clear_node() {
    enter
    end_node "$1" TERM stopped
    [ ! -e "$1/data" ] || mv "$1/data" "$1/data-until-$(date +%Y%m%d-%H%M%S)" || exit
    rm -f "$1/tls/node.key" "$1/tls/node.crt" "$1/once"
}

# start_once_with NODE OPTION: restarts the node, and gives it the option for that one start.
start_once_with() {
    enter_for_node "$1"
    end_node "$1" TERM restarting
    mark "$1/once" "$2"
    start_node "$1"
}

# remove_node NODE [keep-data]: files that somebody else has put into the node's folder stay.
remove_node() {
    enter
    [ ! -d "$1" ] || end_node "$1" TERM stopped
    remove_unit "$unit-$1.service"
    [ -d "$1" ] || return 0
    cd "$1" || exit
    rm -f run # ends a keeper
    [ -n "${2-}" ] || rm -rf data node.log node.log.old
    rm -rf tls || die "The files of $1 cannot be removed."
    rm -f options options.new run.new build process node.pid first-start once down cluster.name
    cd .. || exit
    rmdir "$1" 2>/dev/null || true
}

# Removes all that is left after remove_node, except the backups.
leave_server() {
    stop_listening
    for node in */cluster.name; do [ ! -f "$node" ] || return 0; done
    end_timer
    made=$(marked made)
    rm -rf builds backup
    rm -f maintenance maintenance.log
    rm -f cluster.json cluster.json.new cluster.sums cluster.sums.new cluster.revision made job.lock cluster.id
    cd / || exit
    while [ -n "$made" ] && rmdir "$folder" 2>/dev/null && [ "$folder" != "$made" ]; do folder=$(dirname "$folder"); done
    return 0
}
