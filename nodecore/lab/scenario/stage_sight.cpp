// SPDX-License-Identifier: GPL-3.0-or-later
// Stage: looks at what the nodes hold.
#include "nodecore/lab/scenario/stage.h"

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

namespace {

QList<VersionSight> sightsOf(const ClientKeyHistory& copy, const std::optional<VersionSight>& latest)
{
    QList<VersionSight> versions;
    for (const ClientVersion& version : copy.versions) {
        const bool isLatest =
            latest && latest->value == version.value && latest->isTombstone == version.deleted;
        if (!version.supersededMs)
            versions.append({version.value, version.deleted, version.writtenMs, isLatest});
    }
    std::sort(versions.begin(), versions.end(),
              [](const VersionSight& a, const VersionSight& b) { return a.value < b.value; });
    return versions;
}

} // namespace

Sight Stage::emptySight() const
{
    Sight sight{{}, m_script.has(Subject::Request), m_via, m_caption};
    if (m_caption.isEmpty() && !m_load.written().isEmpty())
        sight.caption =
            u"load: %1 writes acknowledged, %2 failed"_s.arg(m_load.acknowledged()).arg(m_load.failed());
    QStringList names = m_members;
    if (!sight.showsKey)
        names.sort();
    for (const QString& name : names.mid(0, Sight::mostNodes)) {
        const bool isReplica = sight.showsKey && sight.nodes.size() < m_cluster.replicas;
        sight.nodes.append({.name = name, .isReplica = isReplica, .damage = m_faults.of(name)});
    }
    return sight;
}

void Stage::look(const std::function<void(const Sight&)>& done)
{
    const auto sight = std::make_shared<Sight>(emptySight());
    QStringList names;
    for (const NodeSight& node : std::as_const(sight->nodes))
        names.append(node.name);
    const auto lookAtNode = [=, this](const QString& name, const Done& looked) {
        lookAt(sight->nodes[names.indexOf(name)], looked);
    };
    forEach(names, lookAtNode, [=](const Verdict&) { done(*sight); });
}

// node: must stay valid until done is called.
void Stage::lookAt(NodeSight& node, const Done& done)
{
    if (!m_faults.isRunning(node.name))
        return done({});
    const auto takeHints = [&node](const ClientHints& hints) {
        node.hasAnswered = true;
        for (const ClientHints::Owed& owed : hints.owed) {
            if (owed.hints > 0)
                node.hints.insert(owed.to, owed.hints);
        }
        return Verdict();
    };
    const Done askForHints = [=, this, name = node.name](const Verdict& verdict) {
        verdict.isOk ? client(name).hints(this, judged<ClientHints>(name, done, takeHints)) : done(verdict);
    };
    const auto takeCopy = [this, &node](const ClientKeyHistory& copy) {
        node.versions = sightsOf(copy, m_latestWrite);
        return Verdict();
    };
    const auto takeKeys = [&node](const QList<qint64>& keys) {
        node.keys = keys.value(0);
        return Verdict();
    };
    if (m_script.has(Subject::Request))
        client(node.name).history(m_key, this, judged<ClientKeyHistory>(node.name, askForHints, takeCopy));
    else
        client(node.name).density(1, this, judged<QList<qint64>>(node.name, askForHints, takeKeys));
}

} // namespace ringmaster::scenario
