// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/ring/rebalance_command.h"

#include "app/ringctl/parts/output.h"
#include "app/ringctl/ring/change_report.h"
#include "app/ringctl/ring/ring_change.h"

#include <QElapsedTimer>

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

// The state of a rebalance: the planned and finished moves, and why it stopped early.
struct Rebalance {
    QList<ClientPlan::Node> moving;
    QStringList moved;
    std::optional<ClientError> problem;
    std::optional<ChangeEnd> stoppedBy; // other than Done

    QStringList left() const
    {
        QStringList names;
        for (const ClientPlan::Node& node : moving) {
            if (!moved.contains(node.name))
                names.append(node.name);
        }
        return names;
    }
};

QList<ClientPlan::Node> movingIn(const ClientPlan& plan)
{
    QList<ClientPlan::Node> moving;
    for (const ClientPlan::Node& node : plan.nodes) {
        if (!node.tokens.isEmpty())
            moving.append(node);
    }
    return moving;
}

// Plans each move again by itself: the digest of its new ring shows when the move is complete.
void moveOneAfterAnother(const Invocation& in, Rebalance& rebalance)
{
    for (const ClientPlan::Node& node : rebalance.moving) {
        note(u"%1 moves (%2 of %3)"_s.arg(node.name)
                 .arg(rebalance.moved.size() + 1)
                 .arg(rebalance.moving.size()));
        const ChangeRequest change{.kind = ChangeWish::Kind::Move, .node = node.name, .tokens = node.tokens};
        const auto end = planOf(in, {wishOf(change)}).and_then([&](const ClientPlan& plan) {
            return runChange(in, change, plan);
        });
        if (!end) {
            rebalance.problem = end.error();
            return;
        }
        if (*end != ChangeEnd::Done) {
            rebalance.stoppedBy = *end;
            return;
        }
        rebalance.moved.append(node.name);
    }
}

QString whyStopped(const Rebalance& rebalance)
{
    const QString current = rebalance.left().first();
    if (rebalance.problem)
        return u"%1 did not move: %2"_s.arg(current, rebalance.problem->message);
    switch (*rebalance.stoppedBy) {
    case ChangeEnd::Cancelled:
        return u"The move of %1 was cancelled."_s.arg(current);
    case ChangeEnd::Interrupted:
        return u"The move of %1 continues in the background; \"ringctl cluster cancel %1\" cancels it."_s.arg(
            current);
    case ChangeEnd::NotReported:
    case ChangeEnd::Done:
        break;
    }
    return u"%1 accepted the move, but no node reports it. Check the log of %1."_s.arg(current);
}

ExitCode report(const Invocation& in, const Rebalance& rebalance, const ClientPlan& plan, double seconds)
{
    const bool isDone = rebalance.left().isEmpty();
    const QString why = isDone ? QString() : whyStopped(rebalance);
    if (in.json) {
        QJsonObject object{{u"act"_s, u"rebalance"_s},
                           {u"plan"_s, planJson(plan)},
                           {u"moved"_s, QJsonArray::fromStringList(rebalance.moved)},
                           {u"left"_s, QJsonArray::fromStringList(rebalance.left())},
                           {u"outcome"_s, isDone ? u"done"_s : u"stopped"_s},
                           {u"seconds"_s, seconds}};
        if (!isDone)
            object.insert(u"message"_s, why);
        printJson(object);
    } else if (isDone)
        print(u"Done after %1 s: the load is even."_s.arg(seconds, 0, 'f', 1));
    else
        note(u"ringctl: %1 Moved so far: %2. Run \"ringctl cluster rebalance\" again for the rest."_s.arg(
            why, rebalance.moved.isEmpty() ? u"none"_s : rebalance.moved.join(u", "_s)));
    if (isDone)
        return ExitCode::Ok;
    return rebalance.problem ? exitCodeFor(*rebalance.problem) : ExitCode::Failed;
}

ExitCode rebalance(const Invocation& in)
{
    const auto plan = planOf(in, {wishOf({ChangeWish::Kind::Rebalance})});
    if (!plan)
        return fail(plan.error(), in.json);
    Rebalance rebalance{movingIn(*plan), {}, {}, {}};
    if (!in.json)
        print(planText(*plan));
    if (rebalance.moving.isEmpty()) {
        if (in.json)
            printJson({{u"act"_s, u"rebalance"_s}, {u"plan"_s, planJson(*plan)}, {u"outcome"_s, u"even"_s}});
        else
            print(u"The load is already even: nothing to do."_s);
        return ExitCode::Ok;
    }
    if (const auto declined = confirm(in))
        return *declined;
    QElapsedTimer clock;
    clock.start();
    moveOneAfterAnother(in, rebalance);
    return report(in, rebalance, *plan, static_cast<double>(clock.elapsed()) / 1000);
}

} // namespace

QList<Command> rebalanceCommands()
{
    return {
        {u"cluster rebalance"_s,
         {},
         0,
         u"Move members' tokens, one member after another, until the load is even."_s,
         u"The target is a load in proportion to capacity. Only members that own less than their share get "
         "new tokens, so little data moves.\nShows the plan, asks for confirmation, and waits for each move. "
         "You can interrupt the command and run it again: it plans the remaining moves. Exit code 6 if "
         "another change is in progress or a member of the ring is unreachable."_s,
         {yesOption()},
         rebalance}};
}

} // namespace ringmaster::ctl
