// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/server/health/node_reporter.h"

#include "nodecore/base/build.h"
#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/worker.h"
#include "nodecore/base/utc.h"
#include "nodecore/engine/node/services.h"
#include "nodecore/protocol/words/error_word.h"
#include "nodecore/server/health/port_prober.h"
#include "nodecore/server/health/process_stats.h"
#include "nodecore/server/health/server_folder.h"

#include <filesystem>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr size_t roundsOfFailures = 3;

qint64 wholeMs(Duration duration)
{
    return std::chrono::duration_cast<std::chrono::milliseconds>(duration).count();
}

void addMembersTo(NodeReport& report, const NodeHealth& node, const StatsView& stats)
{
    using namespace std::chrono_literals;
    for (const MemberView& view : node.members().members) {
        const Member& member = view.member;
        if (!isOnRing(member))
            continue;
        report.members.append(member.name);
        if (member.id == node.id())
            continue;
        if (!view.reachable)
            report.silentMs.insert(member.name, wholeMs(view.unreachableFor));
        else if (!view.takesWrites)
            report.fullMembers.append(member.name);
    }
    if (stats.storage.state != StoreHealth::State::Ok)
        report.fullMembers.append(report.name);
    report.isFullByFault = stats.storage.isInjected;
    for (const LinkView& link : stats.links) {
        if (link.reachable && link.measurements > 0 && link.roundTrip > 1s && link.roundTripAge < 15s)
            report.slowMembers.append(node.nameOf(link.peer));
    }
}

// A node that has just started does not know yet whether the other members run. Its requests need them now.
Availability availabilityNow(const NodeHealth& node)
{
    if (const Availability known = node.availability(); known.level != Availability::Level::Unknown)
        return known;
    std::vector<MemberReach> members = node.reach();
    for (MemberReach& member : members)
        member.isKnown = true;
    const Replication& now = node.settings().now;
    return availabilityOf(node.ring(), members, now.readQuorum, now.writeQuorum);
}

QString backlogSentence(const StatsView& stats)
{
    constexpr std::chrono::minutes tolerated{10};
    const auto sentence = [](const Backlog& backlog, const QString& items) {
        return u"%1 %2 are up to %3 minutes overdue."_s.arg(backlog.items)
            .arg(items)
            .arg(wholeMs(backlog.overdue) / 60'000);
    };
    if (stats.expiry.backlog.overdue > tolerated)
        return sentence(stats.expiry.backlog, u"expired values"_s);
    // A large store searches for a few tombstones slowly, on purpose.
    if (stats.reaper.backlog.overdue > tolerated && stats.reaper.backlog.items > stats.totals.objects / 10)
        return sentence(stats.reaper.backlog, u"tombstones"_s);
    if (stats.repair.skippedCount > 0)
        return u"Repair skips %1 keys whose siblings are too large to merge."_s.arg(
            stats.repair.skippedCount);
    return {};
}

} // namespace

bool isOnRing(const Member& member)
{
    return member.state == MemberState::Ready || member.state == MemberState::Pending ||
           member.state == MemberState::Leaving;
}

NodeReporter::NodeReporter(Ports ports)
    : m_ports(std::move(ports))
{}

void NodeReporter::report(std::function<void(const NodeReport&)> done)
{
    const auto probeAndEnd = [this, done = std::move(done)] {
        m_ports.prober.refresh([this, done] { done(current()); });
    };
    if (m_isLooking || m_ports.dataFolder.isEmpty()) {
        probeAndEnd();
        return;
    }
    m_isLooking = true;
    m_lookEnds.setRemainingTime(std::chrono::seconds(30));
    const auto disk = std::make_shared<Disk>();
    m_ports.worker.run(
        [disk, folder = m_ports.dataFolder, name = m_ports.node.config().name] {
            std::error_code failed;
            if (const auto space = std::filesystem::space(folder.toStdString(), failed); !failed)
                *disk = {.bytes = static_cast<qint64>(space.capacity),
                         .freeBytes = static_cast<qint64>(space.available)};
            disk->storedBytes = processStats(folder).diskBytes;
            disk->server = serverReportAround(folder, name);
        },
        [this, disk, probeAndEnd] {
            m_isLooking = false;
            m_disk = *disk;
            probeAndEnd();
        });
}

void NodeReporter::beginRound()
{
    m_rounds.push_back(counts());
    if (m_rounds.size() > roundsOfFailures)
        m_rounds.pop_front();
    m_ports.node.measureLinks();
    m_ports.prober.probeAfter(std::chrono::seconds(4)); // unless a request for the report has done so
}

NodeReporter::Counts NodeReporter::counts() const
{
    const StatsView stats = m_ports.node.stats();
    Counts counts{.requests = static_cast<qint64>(stats.gets + stats.puts + stats.deletes)};
    for (const auto& [code, count] : stats.failures) {
        if (httpStatusOf(errorWordOf(code)) >= 500)
            counts.failures += static_cast<qint64>(count);
    }
    return counts;
}

NodeReport NodeReporter::current() const
{
    const NodeHealth& node = m_ports.node;
    const StatsView stats = node.stats();
    const Availability availability = availabilityNow(node);
    const NodeSecurity security = m_ports.security();
    const Counts now = counts();
    const Counts before = m_rounds.empty() ? now : m_rounds.front();
    const bool isOffRing = node.state() == MemberState::Standby || node.state() == MemberState::Left;
    const std::optional<Error> refusal =
        node.refusalOfClients() ? node.refusalOfClients() : node.whyNotToAcknowledge();
    const ClusterSettings& settings = node.settings();
    NodeReport report{
        .name = node.config().name,
        .cluster = node.config().cluster,
        .time = QDateTime::fromMSecsSinceEpoch(m_ports.clock.wallNow().msSinceEpoch, utcZone),
        .notServing = refusal && !isOffRing ? refusal->message : QString(),
        .isChanging = !isOffRing && (node.state() != MemberState::Ready || node.rings().isChanging() ||
                                     (!node.isServing() && stats.uptime < NodeHealth::startupBound)),
        .replicas = settings.now.replicas,
        .writeQuorum = settings.now.writeQuorum,
        .growsReplicas = settings.replicaChoice == ReplicaChoice::Growing ||
                         settings.next.value_or(settings.now).replicas > settings.now.replicas,
        .isReplicasUnsure = settings.replicaChoice == ReplicaChoice::Unknown,
        .failing = FailingSlots::of(availability),
        .isFragile = !availability.critical.isEmpty(),
        .requests = now.requests - before.requests,
        .failures = now.failures - before.failures,
        .diskBytes = m_isLooking && m_lookEnds.hasExpired() ? 0 : m_disk.bytes,
        .freeBytes = m_disk.freeBytes,
        .storedBytes = m_disk.storedBytes,
        .damage = stats.storage.damage,
        .damagedRecords = static_cast<qint64>(stats.integrity.damagedNow),
        .lostSlots = static_cast<int>(stats.refill.lostSlots),
        .isRefilling = stats.refill.condition != StoreCondition::Complete,
        .backlog = backlogSentence(stats),
        .certificateExpires =
            security.tls ? QDateTime::fromSecsSinceEpoch(security.certificateExpires, utcZone) : QDateTime(),
        .probes = m_ports.prober.probes(),
        .build = buildName(),
        .server = m_disk.server};
    addMembersTo(report, node, stats);
    m_ports.complete(report);
    return report;
}

} // namespace ringmaster
