// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/examples.h"

#include <QRegularExpression>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

constexpr QStringView firstLines = uR"(
ringctl cluster start --detach         # start three nodes on this machine
ringctl put greeting hello --replace   # write a key
ringctl get greeting                   # read it
ringctl keys --prefix greet            # list keys
ringctl resolve greeting               # merge the siblings of a conflict
ringctl status                         # show the nodes
ringctl health                         # say what is wrong, and what to do
ringctl cluster kill n3                # let a node crash
ringctl cluster start n3               # start it again
ringctl backup ./backups               # make a backup
ringctl cluster stop                   # stop the nodes, and keep the data
ringctl cluster start --on db1,db2,db3 --name shop   # run on three servers
)";

// A line belongs to the command that it calls first.
constexpr QStringView commandLines = uR"(
ringctl get greeting
ringctl get greeting --raw > greeting.txt
ringctl put greeting hello --replace   # overwrite what the key holds
ringctl put session abc --ttl 10m
ringctl delete session
ringctl delete --prefix fruit: --receipt deleted.jsonl
ringctl placement greeting
ringctl conflicts
ringctl resolve greeting   # asks which sibling to keep
ringctl resolve greeting --value "hello, hi"
ringctl history greeting
ringctl undo session
ringctl undo --receipt deleted.jsonl
ringctl keys --prefix greet
ringctl range fruit: --limit 10
ringctl import fruit.csv
ringctl export fruit.jsonl --prefix fruit:
ringctl index add fruit:
ringctl index list
ringctl index remove fruit:
ringctl watch --prefix fruit: --since oldest
ringctl counter add visits 1
ringctl set add tags red green
ringctl set remove tags red
ringctl map set user:7 name Ada city London
ringctl map add user:7 logins 1
ringctl map remove user:7 city
ringctl strict add jobs:
ringctl strict list
ringctl strict remove jobs:
ringctl incr jobs:next-id
ringctl lock jobs:nightly -- echo "I hold the lock"

ringctl cluster start --detach
ringctl cluster start n3
ringctl cluster start --on db1,db2,db3 --name shop
ringctl cluster stop
ringctl cluster kill n3
ringctl cluster pause n2
ringctl cluster resume n2
ringctl cluster status
ringctl cluster logs n1 --lines 20
ringctl cluster list
ringctl cluster destroy local
ringctl cluster join --dir ~/.local/share/ringmaster/local
ringctl cluster join --on db4 --dir shop
ringctl cluster leave n4
ringctl cluster remove n5
ringctl cluster replace n3 --dir ~/.local/share/ringmaster/local
ringctl cluster move n2 --at 10000,30000,50000
ringctl cluster rebalance
ringctl cluster plan --join n4
ringctl cluster progress
ringctl cluster cancel
ringctl cluster retire n6
ringctl cluster whatif --lose n1,n2
ringctl cluster set --read-quorum 1 --write-quorum 3
ringctl cluster restart n2
ringctl cluster configure --set history=16 --change-log 64M
ringctl cluster finalize
ringctl cluster upgrade --dir shop
ringctl redis databases
ringctl cluster mend db2 --dir shop
ringctl cluster maintain db2 --run 'df -h' --dir shop
ringctl cluster renew --dir shop
ringctl cluster continue --dir shop
ringctl cluster abandon --dir shop
ringctl cluster adopt --on db1 --name shop
ringctl cluster save-authority ./authority --dir shop
ringctl cluster bundle shop.tar.gz
ringctl proxy --format haproxy --output haproxy.cfg
ringctl backup ./backups
ringctl backup list ./backups
ringctl backup verify ./backups
ringctl cluster fetch-backups ./backups --dir shop
ringctl restore ./backups --undelete
ringctl cluster schedule --when 03:00 --keep 14 --dir shop
ringctl cluster schedule --now --dir shop
ringctl repair
ringctl scrub
ringctl cluster merge n1
ringctl cluster accept-loss

ringctl health
ringctl status
ringctl ring
ringctl latency
ringctl hints
ringctl trace 789e8e411b25bed9   # the ID that "put --trace" has printed
ringctl record requests.json --seconds 2
ringctl alerts
ringctl alerts set --webhook-file webhook.txt --format slack
ringctl alerts test
ringctl alerts quiet 2h
ringctl alerts off webhook
ringctl whoami
ringctl user add ada --role reader --password-file password.txt
ringctl user list
ringctl user set ada --role writer
ringctl user password --user ada --password-file new-password.txt
ringctl user remove ada
ringctl grant add ada cart: --role writer
ringctl grant remove ada cart:
export RINGCTL_TOKEN=$(ringctl token create ada --ttl 12h)
ringctl token list
ringctl token revoke "$RINGCTL_TOKEN"
ringctl pki init ./pki
ringctl pki issue ./pki --node n1 --host 10.0.0.1
ringctl pki renew ./pki n1
ringctl pki revoke ./pki n1
ringctl pki show ./pki
ringctl check --seconds 2
ringctl staleness --read-quorum 1 --write-quorum 1 --trials 100
ringctl bench --seconds 1 --keys 100
ringctl fault show
ringctl fault clear
ringctl fault cut n1 n2
ringctl fault delay n1 n2 200
ringctl fault loss n1 n2 0.1
ringctl fault heal n1 n2
ringctl fault pause n2 500
ringctl fault disk n2 slow --ms 100
ringctl fault clock n2 60000
ringctl scenario run read-repair --temporary
ringctl scenario list
ringctl scenario show read-repair > mine.ring
source <(ringctl completion bash)
ringctl manual get > ringctl-get.1
)";

QStringList linesOf(QStringView text)
{
    return text.toString().split(u'\n', Qt::SkipEmptyParts);
}

} // namespace

QStringList firstExamples()
{
    return linesOf(firstLines);
}

QMap<QString, QStringList> examplesByCommand(const QStringList& commands)
{
    static const QRegularExpression call(u"ringctl ([a-z]+)( [a-z-]+)?"_s);
    QMap<QString, QStringList> examples;
    for (const QString& line : linesOf(commandLines)) {
        const QRegularExpressionMatch words = call.match(line);
        const QString twoWords = words.captured(1) + words.captured(2);
        examples[commands.contains(twoWords) ? twoWords : words.captured(1)].append(line);
    }
    return examples;
}

} // namespace ringmaster::ctl
