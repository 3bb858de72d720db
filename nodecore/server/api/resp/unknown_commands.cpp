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
        {"hashes", " hdel hexists hexpire hget hgetall hincrby hincrbyfloat hkeys hlen hmget hmset "
                   "hrandfield hscan hset hsetnx hstrlen hvals "},
        {"lists", " blmove blmpop blpop brpop brpoplpush lindex linsert llen lmove lmpop lpop lpos lpush "
                  "lpushx lrange lrem lset ltrim rpop rpoplpush rpush rpushx "},
        {"sets", " sadd scard sdiff sdiffstore sinter sintercard sinterstore sismember smembers smismember "
                 "smove spop srandmember srem sscan sunion sunionstore "},
        {"sorted sets",
         " bzmpop bzpopmax bzpopmin zadd zcard zcount zdiff zdiffstore zincrby zinter zintercard zinterstore "
         "zlexcount zmpop zmscore zpopmax zpopmin zrandmember zrange zrangebylex zrangebyscore zrangestore "
         "zrank zrem zremrangebylex zremrangebyrank zremrangebyscore zrevrange zrevrangebylex "
         "zrevrangebyscore zrevrank zscan zscore zunion zunionstore "},
        {"streams", " xack xadd xautoclaim xclaim xdel xgroup xinfo xlen xpending xrange xread xreadgroup "
                    "xrevrange xsetid xtrim "},
        {"pub/sub",
         " psubscribe publish pubsub punsubscribe spublish ssubscribe subscribe sunsubscribe unsubscribe "},
    };
    const QByteArray shown = name.left(64);
    const QString unknown = u"unknown command '%1'; "_s.arg(QString::fromUtf8(shown));
    for (const Family& family : families) {
        if (family.commands.contains(QByteArray(' ' + shown.toLower() + ' ')))
            return unknown +
                   u"Ringmaster stores only strings, and has no %1"_s.arg(QLatin1StringView(family.what));
    }
    return unknown + u"COMMAND lists those of this node"_s;
}

} // namespace ringmaster
