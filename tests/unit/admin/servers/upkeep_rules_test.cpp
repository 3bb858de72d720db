// SPDX-License-Identifier: GPL-3.0-or-later
// The rules by which jobs find what is due: addresses, certificates and builds.
#include "nodecore/admin/servers/certificate_rules.h"
#include "nodecore/admin/servers/jobs/builds.h"
#include "nodecore/admin/servers/node_addresses.h"
#include "nodecore/io/tls/authority.h"

#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class UpkeepRulesTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void anAddressIsLostOnlyIfTheServerSaysSo()
    {
        NodeRecord node;
        node.address = u"10.1.0.5"_s;
        ServerStatus server;
        server.answers = true;
        server.reachedAt = u"192.0.2.9"_s;
        QVERIFY(!hasLostAddress(node, server)); // it has told no addresses
        server.addresses = {u"192.0.2.9"_s, u"10.1.0.5"_s};
        QVERIFY(!hasLostAddress(node, server));
        node.peerHost = u"10.2.0.5"_s;
        QVERIFY(hasLostAddress(node, server));
        server.answers = false;
        QVERIFY(!hasLostAddress(node, server));
    }

    void aLostAddressIsFollowedByOneOfItsNetwork()
    {
        ServerStatus server;
        server.reachedAt = u"192.0.2.9"_s;
        server.addresses = {u"172.17.0.1"_s, u"10.1.7.7"_s, u"192.0.2.9"_s, u"fd00::7"_s};
        QCOMPARE(successorOfAddress(u"10.1.0.5"_s, server), u"10.1.7.7"_s);
        QCOMPARE(successorOfAddress(u"fd00::5"_s, server), u"fd00::7"_s);
        QCOMPARE(successorOfAddress(u"172.31.0.5"_s, server), QString());
    }

    void anAddressOfAPrivateNetworkIsNotPublic()
    {
        QVERIFY(isPublicAddress(u"203.0.113.7"_s) && isPublicAddress(u"2001:db8::7"_s));
        for (const QString& other :
             {u"10.8.0.2"_s, u"172.31.0.5"_s, u"100.101.1.1"_s, u"fd00::7"_s, u"::1"_s})
            QVERIFY2(!isPublicAddress(other), qPrintable(other));
    }

    void onlyDnsNamesAreHostNames()
    {
        QVERIFY(isHostName(u"db1.example.org"_s));
        for (const QString& other :
             {u""_s, u"192.0.2.1"_s, u"192.0.2"_s, u"fd00::1"_s, u"a,IP:1"_s, u"-a"_s, u"a..b"_s})
            QVERIFY2(!isHostName(other), qPrintable(other));
    }

    void aCertificateIsDueAfterHalfItsLife()
    {
        using enum CertificateState;
        const QDateTime start = QDateTime::fromSecsSinceEpoch(1'800'000'000);
        const CertifiedKey authority = *createAuthority(start, start.addDays(1000));
        const auto lasting = [&](int days) {
            return issueCertificate(authority,
                                    {.name = u"root"_s, .validFrom = start, .expires = start.addDays(days)})
                ->certificate;
        };
        ClusterRecord record;
        record.authority = QString::fromLatin1(authority.certificate);
        const auto stateOnDay = [&](const QByteArray& certificate, int day) {
            return stateOfCertificate(QString::fromLatin1(certificate), record, start.addDays(day));
        };
        const QByteArray usual = lasting(730);
        QCOMPARE(stateOnDay(usual, 364), Good);
        QCOMPARE(stateOnDay(usual, 366), Aging);
        QCOMPARE(stateOnDay(usual, 731), Expired);
        QCOMPARE(stateOnDay(lasting(1000), 900), Good); // no renewal could outlast the authority
        QCOMPARE(stateOnDay({}, 1), Foreign);
        record.authority.prepend(QString::fromLatin1(revocationLine(certificatesIn(usual).first())));
        QCOMPARE(stateOnDay(usual, 1), Foreign);
    }

    void anEarlierVersionOrTheNodesEarlierBuildIsOlder()
    {
        NodeRecord node;
        node.build = u"0.10.0-b"_s;
        node.previousBuild = u"0.10.0-a"_s;
        const auto isOlder = [&node](const QString& id) {
            Bundle bundle;
            bundle.id = id;
            bundle.version = id.section(u'-', 0, 0);
            return isOlderThanBuildOf(node, u"0.10.0"_s, bundle);
        };
        QVERIFY(isOlder(u"0.9.0-c"_s));
        QVERIFY(isOlder(u"0.10.0-a"_s));
        QVERIFY(!isOlder(u"0.10.0-b"_s));
        QVERIFY(!isOlder(u"0.10.0-c"_s));
        QVERIFY(!isOlder(u"0.11.0-c"_s));
    }
};

QTEST_GUILESS_MAIN(UpkeepRulesTest)
#include "upkeep_rules_test.moc"
