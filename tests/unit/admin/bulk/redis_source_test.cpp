// SPDX-License-Identifier: GPL-3.0-or-later
// The pure parts of an import from Redis: its address, its replies, and its INFO.
#include "nodecore/admin/bulk/redis/redis_address.h"
#include "nodecore/admin/bulk/redis/reply_reader.h"
#include "nodecore/admin/bulk/redis/server_facts.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

namespace {

// Each reply as its kind and its words, with bars between them.
QByteArrayList repliesIn(const QByteArray& bytes, qsizetype piece)
{
    RedisReplyReader reader(200);
    QByteArrayList replies;
    QByteArray unread;
    for (qsizetype at = 0; at < bytes.size(); at += piece) {
        unread += bytes.mid(at, piece);
        QByteArrayView rest(unread);
        while (const std::optional<RedisReply> reply = reader.next(rest))
            replies.append(QByteArray::number(int(reply->kind)) + '|' + reply->words.join('|'));
        unread = rest.toByteArray();
    }
    if (reader.isBroken())
        replies.append("broken");
    return replies;
}

QByteArray someReplies()
{
    return "+OK\r\n:-2\r\n$-1\r\n$0\r\n\r\n-ERR no\r\n*0\r\n*2\r\n$1\r\n7\r\n*2\r\n$3\r\na\r\n\r\n$1\r\nb\r\n"
           "*2\r\n$300\r\n" +
           QByteArray(300, 'x') + "\r\n$1\r\ny\r\n+after\r\n";
}

} // namespace

class RedisSourceTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void anAddressIsShownWithoutItsPassword()
    {
        const RedisAddress address = RedisAddress::parse(u"valkeys://me:p%40ss@[::1]:7000/3"_s).value();
        QCOMPARE(address.password, "p@ss");
        QCOMPARE(address.text(), u"rediss://me@[::1]:7000/3"_s);
        QCOMPARE(RedisAddress::parse(u"redis://db"_s).value().text(), u"redis://db:6379/0"_s);
        for (const char* wrong : {"redis://", "redis://db/x", "redis://db/16", "redis://:se/cret@db",
                                  "redis://db?db=1", "db:6379"}) {
            const Result<RedisAddress> parsed = RedisAddress::parse(QString::fromLatin1(wrong));
            QVERIFY2(!parsed && !parsed.error().message.contains(u"cret"), wrong);
        }
    }

    void repliesAreTheSameHoweverTheyArrive()
    {
        const QByteArrayList expected{"0|OK", "0|-2",        "0|", "0|",     "1|ERR no",
                                      "0|",   "0|7|a\r\n|b", "2|", "0|after"};
        for (qsizetype piece = 1; piece <= someReplies().size(); ++piece)
            QCOMPARE(repliesIn(someReplies(), piece), expected);
    }

    void otherProtocolsAreRefused()
    {
        for (const QByteArray& bytes : {"HTTP/1.1 400"_qba, "$x\r\n"_qba, "*-2\r\n"_qba,
                                        "$99999999999999\r\n"_qba, QByteArray(70'000, '+')})
            QCOMPARE(repliesIn(bytes, 4096), QByteArrayList{"broken"});
    }

    void damagedRepliesStayWithinTheLimit()
    {
        QRandomGenerator random(1);
        for (int round = 0; round < 5000; ++round) {
            QByteArray bytes = someReplies();
            for (int changes = 3; changes > 0; --changes)
                bytes[random.bounded(90)] = "+-:$*\r\n0129"[random.bounded(11)];
            for (const QByteArray& reply : repliesIn(bytes, 1 + random.bounded(50)))
                QVERIFY(reply.size() <= 200);
        }
    }

    void theInfoSaysWhatStaysBehind()
    {
        const RedisServerFacts facts = RedisServerFacts::from(
            "# Server\r\ncluster_enabled:1\r\ncmdstat_get:calls=9,usec=1\r\ncmdstat_lpush:calls=2,usec=1\r\n"
            "cmdstat_xinfo|stream:calls=2\r\ncmdstat_xinfo|groups:calls=3\r\ncmdstat_psync:calls=1\r\n"
            "db0:keys=5,expires=0,subexpiry=4\r\ndb3:keys=1,expires=0\r\n");
        QCOMPARE(facts.fieldTtls.value(0), 4);
        const QString said = facts.warningsFor(0).join(u' ');
        for (const QString& part : {u": XINFO (5), LPUSH (2)."_s, u"one shard"_s, u"address with /3."_s})
            QVERIFY2(said.contains(part), qPrintable(said));
    }
};

QTEST_GUILESS_MAIN(RedisSourceTest)
#include "redis_source_test.moc"
