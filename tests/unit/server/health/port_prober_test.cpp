// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/port_prober.h"
#include "tests/support/test_seed.h"

#include <QRandomGenerator>
#include <QTest>

using namespace ringmaster;
using namespace Qt::StringLiterals;

class PortProberTest : public QObject {
    Q_OBJECT

private Q_SLOTS:
    void eachMemberHasOneProberOnAnotherHostIfThereIsOne()
    {
        QRandomGenerator chance(testSeed());
        for (int round = 0; round < 500; ++round) {
            MembersView view;
            QMap<QString, int> hosts; // of the members that serve
            for (quint64 number = 1, count = chance.bounded(1, 8); number <= count; ++number) {
                MemberView& each = view.members.emplace_back();
                const int host = chance.bounded(3);
                each.member.id = {number};
                each.member.name = u"n%1"_s.arg(number);
                each.member.httpAddress = u"db%1:810%2"_s.arg(host).arg(number);
                each.member.state = MemberState::Ready;
                each.reachable = chance.bounded(4) > 0;
                if (each.reachable)
                    hosts.insert(each.member.name, host);
            }
            QStringList probed;
            for (const MemberView& self : view.members) {
                view.self = self.member.id;
                for (const Member& target : self.reachable ? membersToProbe(view) : std::vector<Member>()) {
                    probed.append(target.name);
                    const bool hasOneHost = hosts.keys(hosts.value(target.name)).size() == hosts.size();
                    QVERIFY(hasOneHost || hosts.value(target.name) != hosts.value(self.member.name));
                }
            }
            probed.sort();
            QCOMPARE(probed, hosts.keys());
        }
    }
};

QTEST_APPLESS_MAIN(PortProberTest)
#include "port_prober_test.moc"
