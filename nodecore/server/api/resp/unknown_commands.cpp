// SPDX-License-Identifier: GPL-3.0-or-later
// The commands of Redis that stay out.
#include "nodecore/server/api/resp/commands.h"

namespace ringmaster {

using namespace Qt::StringLiterals;

QString whyUnknown(const QByteArray& name)
{
    struct Family {
        const char* what;
        QByteArrayView commands; // each between spaces
    };
    static constexpr Family families[] = {
        {"TTLs of fields",
         " hexpire hexpireat hexpiretime hpersist hpexpire hpexpireat hpexpiretime hpttl httl "},
        {"lists", " blmove blmpop blpop brpop brpoplpush lindex linsert llen lmove lmpop lpop lpos lpush "
                  "lpushx lrange lrem lset ltrim rpop rpoplpush rpush rpushx "},
        {"commands on several sets: it is atomic on one key. Read each set with SMEMBERS",
         " sdiff sdiffstore sinter sintercard sinterstore smove sunion sunionstore "},
        {"sorted sets",
         " bzmpop bzpopmax bzpopmin zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore "
         "zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore "
         "zrank zrem zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex "
         "zrevrangebyscore zrevrank zscan zscore zunion zunionstore "},
        {"streams", " xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup "
                    "xrevrange xsetid xtrim "},
        {"pub/sub", " publish pubsub spublish ssubscribe sunsubscribe "},
    };
    const QByteArray shown = name.left(64);
    const QString unknown = u"unknown command '%1'; "_s.arg(QString::fromUtf8(shown));
    for (const Family& family : families) {
        if (family.commands.contains(QByteArray(' ' + shown.toLower() + ' ')))
            return unknown + u"Ringmaster has no %1"_s.arg(QLatin1StringView(family.what));
    }
    return unknown + u"COMMAND lists those of this node"_s;
}

} // namespace ringmaster
