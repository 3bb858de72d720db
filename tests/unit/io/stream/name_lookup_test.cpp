// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/stream/name_lookup.h"

#include <QTest>

#include <memory>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class NameLookupTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aNumericAddressIsAnsweredFromTheEventLoop()
    {
        QList<QHostAddress> found;
        lookUpName(u"::1"_s, this, [&found](const HostAddresses& addresses) { found = *addresses; });
        QVERIFY(found.isEmpty());
        QTRY_COMPARE(found, QList{QHostAddress(QHostAddress::LocalHostIPv6)});
    }

    void everyCallerForOneNameGetsOneAnswer()
    {
        constexpr int callers = 1000; // more than there may be threads
        int answers = 0;
        for (int i = 0; i < callers; ++i) {
            lookUpName(u"localhost"_s, this, [&answers](const HostAddresses& addresses) {
                answers += addresses && addresses->first().isLoopback() ? 1 : 0;
            });
        }
        QTRY_COMPARE(answers, callers);
    }

    void aDestroyedContextGetsNoAnswer()
    {
        QStringList answered;
        auto context = std::make_unique<QObject>();
        lookUpName(u"localhost"_s, context.get(), [&](const HostAddresses&) { answered += u"destroyed"_s; });
        lookUpName(u"localhost"_s, this, [&](const HostAddresses&) { answered += u"living"_s; });
        context.reset();
        QTRY_COMPARE(answered, QStringList{u"living"_s});
    }

    void theAnswerMayDestroyItsContext()
    {
        auto context = std::make_unique<QObject>();
        lookUpName(u"localhost"_s, context.get(), [&context](const HostAddresses&) { context.reset(); });
        QTRY_VERIFY(!context);
    }

    void anInvalidNameIsAnErrorWithAReason()
    {
        const HostAddresses addresses = startNameLookup(QString()).get();
        QVERIFY(!addresses);
        QCOMPARE(addresses.error().code, ErrorCode::Unavailable);
        QVERIFY(!addresses.error().message.isEmpty());
    }
};

QTEST_GUILESS_MAIN(NameLookupTest)
#include "name_lookup_test.moc"
