// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/client/member_calls.h"

#include <QTest>

using namespace ringmaster;

namespace {

MemberSnapshot memberIn(MemberState state, bool isReachable)
{
    MemberSnapshot member;
    member.state = state;
    member.reachable = isReachable;
    return member;
}

} // namespace

class MemberCallsTest : public QObject {
    Q_OBJECT
private Q_SLOTS:
    void aCopiedAddressIsOfAMemberThatStays();
};

void MemberCallsTest::aCopiedAddressIsOfAMemberThatStays()
{
    MemberList members{memberIn(MemberState::Ready, false)};
    QCOMPARE(memberToConnectTo(members), nullptr);

    members += {memberIn(MemberState::Leaving, true), memberIn(MemberState::Left, true)};
    QCOMPARE(memberToConnectTo(members), &members.at(1));

    members += memberIn(MemberState::Ready, true);
    QCOMPARE(memberToConnectTo(members), &members.at(3));
}

QTEST_GUILESS_MAIN(MemberCallsTest)
#include "member_calls_test.moc"
