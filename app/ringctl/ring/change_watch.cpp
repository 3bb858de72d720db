// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/change_watch.h"

#include "app/common/interrupt.h"
#include "app/ringctl/parts/await.h"
#include "app/ringctl/parts/output.h"
#include "app/ringctl/parts/progress.h"
#include "app/ringctl/ring/change_report.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// How long a member may be unreachable before the user is told that the change waits for it.
constexpr double reportUnreachableAfterSeconds = 5;

class ChangePrinter {
public:
    ChangePrinter(const QString& node, qint64 objects)
        : m_node(node)
        , m_progress(node, objects)
    {}

    void showState(const ChangeStatus& status)
    {
        if (std::exchange(m_state, status.state) != status.state)
            say(u"%1 is %2"_s.arg(m_node, status.state.text()));
    }

    void showTransfer(const ChangeStatus& status)
    {
        if (!status.unreachable.isEmpty() && m_progress.seconds() > reportUnreachableAfterSeconds &&
            !std::exchange(m_hasToldToWait, true))
            say(u"%1 cannot be reached: the change waits if %1 must receive data"_s.arg(
                status.unreachable.join(u", "_s)));
        if (std::exchange(m_full, status.full) != status.full && !status.full.isEmpty())
            say(fullMembersText(status.full));
        m_progress.show(status.incomingObjects, status.incomingObjects,
                        status.timeLeftMs && m_full.isEmpty() ? timeText(*status.timeLeftMs) + u" left"_s
                                                              : QString());
    }

private:
    void say(const QString& line)
    {
        m_progress.clear();
        note(line);
    }

    QString m_node;
    Progress m_progress;
    ApiWord<MemberState> m_state;
    bool m_hasToldToWait = false;
    QStringList m_full;
};

Force forceOf(const Invocation& in)
{
    if (in.isSet(u"force"_s))
        return Force::Yes;
    return in.isSet(u"accept"_s) ? Force::Consequences : Force::No;
}

// REQUIRES: the driver has just emitted begun().
ChangeEnd watchChange(ChangeDriver& driver, ChangePrinter printer)
{
    const cli::Interrupt interrupt;
    return *await<ChangeEnd>([&](QObject* context, auto done) {
        QObject::connect(&interrupt, &cli::Interrupt::interrupted, context,
                         [done] { done(ChangeEnd::Interrupted); });
        QObject::connect(&driver, &ChangeDriver::progressed, context, [&] {
            if (driver.wasUnderWay())
                printer.showState(driver.status());
            if (driver.status().isUnderWay)
                printer.showTransfer(driver.status());
        });
        QObject::connect(&driver, &ChangeDriver::ended, context, [&, done](ChangeEnd end) {
            if (end != ChangeEnd::NotReported)
                printer.showState(driver.status());
            done(end);
        });
    });
}

} // namespace

ClientResult<QList<ClientProgress>> progressOfAll(const Invocation& in)
{
    return membersOf(in).transform([](const Members& members) {
        return successesOf(
            askMembers<ClientProgress>(reachableMembers(members), std::mem_fn(&NodeClient::progress)));
    });
}

ClientResult<ChangeEnd> runChange(const Invocation& in, const ChangeRequest& change, const ClientPlan& plan)
{
    const auto members = membersOf(in);
    if (!members)
        return std::unexpected(members.error());
    NodeClient cluster(in.nodes);
    ChangeDriver driver(change, cluster, *members);
    auto end = await<ChangeEnd>([&](QObject* context, auto done) {
        QObject::connect(&driver, &ChangeDriver::refused, context,
                         [done](const ClientError& error) { done(std::unexpected(error)); });
        QObject::connect(&driver, &ChangeDriver::begun, context, [done] { done(ChangeEnd::Interrupted); });
        driver.begin(plan, forceOf(in));
    });
    if (end && !in.isSet(u"no-wait"_s))
        end = watchChange(driver, {change.node, plan.objects()});
    if (driver.lostAnswer() && !driver.wasUnderWay() && end != ChangeEnd::Done)
        return std::unexpected(*driver.lostAnswer());
    return end;
}

} // namespace ringmaster::ctl
