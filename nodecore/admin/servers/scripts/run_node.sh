# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh disable=SC2154 # common.sh sets the variables
# The end of NODE/run, after common.sh. systemd or the keeper calls it; a second call beside a running node does nothing.
#
#     run          becomes the node, unless the node is to stay down
#     run keep     the keeper, for servers without systemd: runs the node again after each crash

cd "$(dirname "$0")" || exit 2

if [ "${1-}" = keep ]; then
    find_process .
    while [ -n "$pid" ] && [ "$since" = "$(started_at "$pid")" ]; do sleep 1; done
    while [ -f run ]; do
        /bin/sh ./run
        # Another start would not help after these exit codes. The unit of systemd has the same list.
        case $? in 0 | 2 | 3 | 5 | 6 | 7) break ;; esac
        sleep 1
    done
    exit 0
fi

exec 9<. && flock 9
find_process .
# A power cut in a restart has left the mark, and nobody wants the node to stay down.
[ "$(marked down)" != restarting ] || [ "$boot" = "$(this_boot)" ] || rm -f down
[ -z "$pid" ] && [ ! -L down ] || exit 0
# Sets $generation, and the arguments.
# shellcheck source=/dev/null
. ./options
(mark process "$$:$(started_at $$):$(this_boot):$generation") || exit 3
exec 9<&-
echo $$ >node.pid
[ ! -f node.log ] || [ "$(wc -c <node.log)" -le 4194304 ] || mv -f node.log node.log.old
if [ -L first-start ]; then
    rm first-start
    export RINGNODE_FIRST_START=true
fi
if [ -L once ]; then
    # An older mark is left from a job that has failed, and nobody has asked for the option since.
    [ $(($(date +%s) - $(stat -c %Y once))) -gt 60 ] || set -- "$@" "--$(marked once)"
    rm once
fi
exec "$PWD/build/bin/ringnode" "$@" </dev/null >>node.log 2>&1
