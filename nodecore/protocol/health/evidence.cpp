// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/protocol/health/evidence.h"

#include "nodecore/base/types.h"
#include "nodecore/engine/ring/reach/key_shares.h"

#include <algorithm>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

QString failingShare(int slots, const QString& keys)
{
    if (slots >= slotCount)
        return u"all "_s + keys;
    return u"%1 % of the %2"_s.arg(std::clamp(qRound(100.0 * slots / slotCount), 1, 99)).arg(keys);
}

} // namespace

Evidence::Evidence(const HealthSnapshot& given)
    : snapshot(given)
{
    const auto rankOf = [&given](const NodeReport& report) {
        return std::tuple(report.members.size() - report.silentMs.size(), report.notServing.isEmpty(),
                          report.name == given.observer);
    };
    for (const NodeReport& report : snapshot.reports) {
        if (view == nullptr || rankOf(report) > rankOf(*view))
            view = &report;
        if (report.server) {
            servers.insert(report.server->servers);
            isJobRunning = isJobRunning || report.server->isJobRunning;
        }
    }
    if (view != nullptr)
        members = view->members;
    if (snapshot.manager) {
        isJobRunning = isJobRunning || snapshot.manager->isJobRunning;
        for (const ManagedNode& node : snapshot.manager->nodes) {
            // The folder of a local cluster also keeps the nodes that have left.
            if (node.isMember && (view == nullptr || snapshot.manager->isOnServers))
                members.append(node.name);
            if (!node.server.isEmpty())
                servers.insert(node.name, node.server);
        }
    }
    members.sort();
    members.removeDuplicates();
}

const NodeReport* Evidence::reportOf(const QString& node) const
{
    const auto found = std::ranges::find(snapshot.reports, node, &NodeReport::name);
    return found == snapshot.reports.end() ? nullptr : &*found;
}

const ManagedNode* Evidence::managed(const QString& node) const
{
    if (!snapshot.manager)
        return nullptr;
    const auto found = std::ranges::find(snapshot.manager->nodes, node, &ManagedNode::name);
    return found == snapshot.manager->nodes.end() ? nullptr : &*found;
}

bool Evidence::isUp(const QString& node) const
{
    return std::ranges::any_of(snapshot.reports, [&node](const NodeReport& report) {
        return report.name == node || (report.members.contains(node) && !report.silentMs.contains(node));
    });
}

QDateTime Evidence::missedSince(const QStringList& nodes) const
{
    std::optional<qint64> ofAll;
    for (const QString& node : nodes) {
        qint64 longest = -1;
        for (const NodeReport& report : snapshot.reports)
            longest = std::max(longest, report.silentMs.value(node, -1));
        if (longest >= 0)
            ofAll = std::min(ofAll.value_or(longest), longest);
    }
    return ofAll ? snapshot.now.addMSecs(-*ofAll) : QDateTime();
}

QList<PortProbe> Evidence::probesOf(QLatin1StringView port) const
{
    QList<PortProbe> probes;
    for (const NodeReport& report : snapshot.reports)
        probes += report.probes;
    probes.removeIf(
        [&](const PortProbe& probe) { return probe.port != port || !members.contains(probe.node); });
    return probes;
}

QStringList Evidence::reporting(const std::function<bool(const NodeReport&)>& condition) const
{
    QStringList nodes;
    for (const NodeReport& report : snapshot.reports) {
        if (members.contains(report.name) && condition(report))
            nodes.append(report.name);
    }
    nodes.sort();
    return nodes;
}

QStringList Evidence::membersWhere(const std::function<bool(const ManagedNode&)>& condition) const
{
    QStringList nodes;
    for (const QString& member : members) {
        if (const ManagedNode* node = managed(member); node != nullptr && condition(*node))
            nodes.append(member);
    }
    return nodes;
}

QStringList Evidence::placesOf(const QStringList& nodes) const
{
    QStringList places;
    for (const QString& node : nodes)
        places.append(servers.value(node, node));
    places.sort();
    places.removeDuplicates();
    return places;
}

QString about(const QStringList& names, const QString& one, const QString& several)
{
    const QString many = names.mid(0, 3).join(u", "_s) + u" and %1 more"_s.arg(names.size() - 3);
    return (names.size() == 1 ? one : several).arg(names.size() > 4 ? many : fewNames(names, u"and"_s, {}));
}

QString effectOf(const FailingSlots& failing, bool isFragile)
{
    if (!failing.isAny())
        return isFragile ? u"Every key can be read and written, but another loss would make requests fail."_s
                         : u"Every key can be read and written."_s;
    if (failing.reads >= slotCount && failing.writes >= slotCount)
        return u"No key can be read or written."_s;
    QStringList sentences;
    if (failing.reads > 0)
        sentences += u"Reads fail for %1."_s.arg(failingShare(failing.reads, u"keys"_s));
    if (failing.writes > 0)
        sentences += u"Writes fail for %1."_s.arg(failingShare(failing.writes, u"keys"_s));
    if (failing.strictKeys > 0)
        sentences +=
            u"A majority is missing for %1."_s.arg(failingShare(failing.strictKeys, u"strict keys"_s));
    if (failing.ranges > 0)
        sentences += u"Ranges and listings fail, and so do some reads of absent keys."_s;
    if (failing.reads == 0 && failing.writes == 0)
        sentences += failing.strictKeys > 0 ? u"Other stored keys can be read and written."_s
                                            : u"Stored keys can be read and written."_s;
    return sentences.join(u' ');
}

} // namespace ringmaster
