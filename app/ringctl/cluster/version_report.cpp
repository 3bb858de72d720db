// SPDX-License-Identifier: GPL-3.0-or-later
#include "app/ringctl/cluster/version_report.h"

#include "app/ringctl/parts/await.h"
#include "nodecore/admin/rolling/finalize.h"
#include "nodecore/protocol/json_reader.h"
#include "nodecore/protocol/words/upgrade_words.h"

namespace ringmaster::ctl {

using namespace Qt::StringLiterals;

namespace {

const ClusterVersions::Member* knownProtocols(const std::optional<ClusterVersions>& versions,
                                              const QString& name)
{
    const ClusterVersions::Member* member = versions ? versions->member(name) : nullptr;
    return member != nullptr && member->newestProtocol > 0 ? member : nullptr;
}

} // namespace

ClientResult<ClusterVersions> versionsOf(NodeClient& client)
{
    return await<ClusterVersions>([&](QObject* context, auto done) { askVersions(client, context, done); });
}

QMap<QString, QString> buildsOf(const StatsByNode& stats)
{
    QMap<QString, QString> builds;
    for (auto node = stats.cbegin(); node != stats.cend(); ++node) {
        if (const QString build = node.value().value(field::build).toString(); !build.isEmpty())
            builds.insert(node.key(), build.left(maxNameLength));
    }
    return builds;
}

QString protocolsText(const std::optional<ClusterVersions>& versions, const QString& member)
{
    const ClusterVersions::Member* known = knownProtocols(versions, member);
    if (known == nullptr)
        return u"?"_s;
    if (known->oldestProtocol == known->newestProtocol)
        return QString::number(known->newestProtocol);
    return u"%1-%2"_s.arg(known->oldestProtocol).arg(known->newestProtocol);
}

QString upgradeText(const ClusterVersions& versions)
{
    if (!isUpgrading(versions))
        return {};
    return u"An upgrade is under way: the cluster uses peer protocol %1 until \"ringctl cluster finalize\". %2"_s
        .arg(versions.inUse)
        .arg(versions.cannotFinalize.isEmpty() ? u"All members are upgraded."_s : versions.cannotFinalize);
}

void addProtocols(QJsonObject& to, const std::optional<ClusterVersions>& versions, const QString& member)
{
    if (const ClusterVersions::Member* known = knownProtocols(versions, member)) {
        to.insert(field::oldestProtocol, known->oldestProtocol);
        to.insert(field::newestProtocol, known->newestProtocol);
    }
}

} // namespace ringmaster::ctl
