// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a scenario as text.
#include "tests/sim/scenario.h"

#include <QStringList>

namespace ringmaster::sim {

using namespace std::chrono_literals;

namespace {

double inMs(Duration duration)
{
    return std::chrono::duration<double, std::milli>(duration).count();
}

QString percent(double probability)
{
    return QStringLiteral("%1 %").arg(100 * probability);
}

QString describeRequests(const Scenario& scenario)
{
    return QStringLiteral(
               "  requests: read %1, modify %2, again %3, blind %4, delete %5, recreate %6, list %7, "
               "placement %8; own quorum %9, ")
               .arg(scenario.operations.read)
               .arg(scenario.operations.modify)
               .arg(scenario.operations.writeAgain)
               .arg(scenario.operations.blind)
               .arg(scenario.operations.remove)
               .arg(scenario.operations.recreate)
               .arg(scenario.operations.list)
               .arg(scenario.operations.placement)
               .arg(percent(scenario.own.quorum)) +
           QStringLiteral(
               "own PR or PW %1, other sloppiness %2, conditions %3, replaces all %4, long values %5 "
               "of up to %6 bytes")
               .arg(percent(scenario.own.primaryQuorum), percent(scenario.own.otherSloppiness),
                    percent(scenario.own.condition), percent(scenario.own.replacesAll),
                    percent(scenario.values.longOnes))
               .arg(scenario.values.most);
}

QString describeBounds(const Scenario& scenario)
{
    QStringList parts;
    if (scenario.reap.after > 0ns)
        parts << QStringLiteral("reaping after %1 + %2 ms")
                     .arg(inMs(scenario.reap.after))
                     .arg(inMs(scenario.reap.quiet));
    if (scenario.slowReads.misses > 0)
        parts << QStringLiteral("reads of the disk take up to %1 ms, some %2 ms")
                     .arg(inMs(scenario.slowReads.usually))
                     .arg(inMs(scenario.slowReads.atWorst));
    if (scenario.toYoungest > 0)
        parts << QStringLiteral("%1 of requests to the youngest node").arg(percent(scenario.toYoungest));
    if (scenario.keyTurn > 0ns)
        parts << QStringLiteral("the next key every %1 ms").arg(inMs(scenario.keyTurn));
    if (scenario.hints.hints != HintLimits().hints)
        parts << QStringLiteral("at most %1 hints").arg(scenario.hints.hints);
    if (scenario.hints.bytes != HintLimits().bytes)
        parts << QStringLiteral("at most %1 bytes of hints").arg(scenario.hints.bytes);
    if (scenario.network.queue != SIZE_MAX)
        parts << QStringLiteral("at most %1 messages in a queue").arg(scenario.network.queue);
    if (scenario.contextEntries != maxContextEntries)
        parts << QStringLiteral("contexts of %1 entries").arg(scenario.contextEntries);
    if (scenario.removedMayReturn < 24h)
        parts << QStringLiteral("removed members may return for %1 ms").arg(inMs(scenario.removedMayReturn));
    if (scenario.autoRemoveAfter > 0ns)
        parts << QStringLiteral("automatic removal after %1 ms").arg(inMs(scenario.autoRemoveAfter));
    if (scenario.transferBytesPerSecond > 0)
        parts << QStringLiteral("repair at %1 bytes/s").arg(scenario.transferBytesPerSecond);
    if (scenario.own.ttl > 0)
        parts << QStringLiteral("%1 of values with a TTL").arg(percent(scenario.own.ttl));
    for (size_t node = 0; node < scenario.clockErrors.size(); ++node)
        parts << QStringLiteral("n%1's clock %2 s off").arg(node + 1).arg(scenario.clockErrors[node] / 1s);
    if (scenario.changeLogBytes > 0)
        parts << QStringLiteral("change logs of %1 bytes").arg(scenario.changeLogBytes);
    if (scenario.tracesPerSecond)
        parts << QStringLiteral("%1 traces a second").arg(*scenario.tracesPerSecond);
    if (scenario.zones > 0)
        parts << QStringLiteral("%1 zones").arg(scenario.zones);
    if (scenario.rotInFlight > 0)
        parts << QStringLiteral("rot in flight %1").arg(percent(scenario.rotInFlight));
    if (scenario.has(FaultKind::LosePower))
        parts << QStringLiteral("relaxed");
    if (scenario.calmFor > 0ns)
        parts << QStringLiteral("a second phase of %1 ms").arg(inMs(scenario.calmFor));
    if (scenario.spared)
        parts << QStringLiteral("n%1 stays down for a while").arg(*scenario.spared + 1);
    return parts.isEmpty() ? QString() : QStringLiteral("\n  ") + parts.join(QStringLiteral(", "));
}

} // namespace

QString describe(const Scenario& scenario)
{
    QString text = QStringLiteral("seed %1: %2 nodes, N=%3 R=%4 W=%5 %6%7, %8 keys, %9 clients")
                       .arg(scenario.seed)
                       .arg(scenario.nodes)
                       .arg(scenario.replicas)
                       .arg(scenario.readQuorum)
                       .arg(scenario.writeQuorum)
                       .arg(scenario.sloppy ? QStringLiteral("sloppy") : QStringLiteral("sloppy=false"),
                            scenario.isStrict() ? QStringLiteral(" (strict)") : QString())
                       .arg(scenario.keys)
                       .arg(scenario.clients);
    text += QStringLiteral(", delay %1..%2 ms, loss %3 %, duplication %4 %, timeout %5 ms, %6 ms of faults:")
                .arg(inMs(scenario.network.leastDelay))
                .arg(inMs(scenario.network.mostDelay))
                .arg(100 * scenario.network.loss)
                .arg(100 * scenario.network.duplication)
                .arg(inMs(scenario.timeout))
                .arg(inMs(scenario.faultyFor));
    text += QLatin1Char('\n') + describeRequests(scenario) + describeBounds(scenario);
    for (const Fault& fault : scenario.faults)
        text += QStringLiteral("\n  at %1 ms %2").arg(inMs(fault.begins)).arg(describe(fault));
    for (const RingAct& act : scenario.ringActs)
        text += QStringLiteral("\n  at %1 ms %2").arg(inMs(act.when)).arg(describe(act));
    const IndexPlan indexes = scenario.indexes.value_or(IndexPlan());
    for (const QByteArray& prefix : indexes.founding)
        text += QStringLiteral("\n  founded with the index \"%1\"").arg(QString::fromUtf8(prefix));
    for (const IndexAct& act : indexes.acts)
        text += QStringLiteral("\n  at %1 ms %2").arg(inMs(act.when)).arg(describe(act));
    if (scenario.removal)
        text += QStringLiteral("\n  ") + describe(*scenario.removal);
    if (scenario.otherRemoval)
        text += QStringLiteral("\n  ") + describe(*scenario.otherRemoval);
    return text;
}

} // namespace ringmaster::sim
