# SPDX-License-Identifier: GPL-3.0-or-later
# shellcheck shell=sh
# The end of backup/run, after common.sh: makes a backup of the whole cluster, verifies it, and keeps the result.

cd "$(dirname "$0")/.." || exit 2
exec 9<backup && flock 9
node='' urls='' keep=''
# shellcheck source=/dev/null
. backup/options
unset RINGCTL_TOKEN RINGCTL_KEY
ringctl=$PWD/$node/build/bin/ringctl

# A cluster that was destroyed may have left its backups here, and a folder takes those of one cluster only.
if [ ! -L backup/begun ]; then
    [ ! -e backups ] || mv backups "backups-until-$(date +%Y%m%d-%H%M%S)"
    mark backup/begun yes
fi

# A node's certificate may read everything, so the server needs no further key.
outcome=failed
if words=$("$ringctl" backup ./backups --keep "$keep" --url "$urls" --ca "$node/tls/ca.crt" --cert "$node/tls/node.crt" 2>&1) &&
    problem=$("$ringctl" backup verify ./backups 2>&1); then
    outcome=verified
else
    words=${problem:-$words}
fi
# The link comes first, because a full disk may not take the words.
mark backup/result "$outcome $(date +%s)"
printf '%s\n' "$words" | tail -n 20 >backup/words
[ $outcome = verified ]
