// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_lineage.h"

#include "ui/session/cluster_source.h"

namespace ringmaster {
namespace {

// A history comes with its values.
constexpr qint64 mostBytesWithLineage = 256 * 1024;

} // namespace

void KeyLineage::follow(const Key& key, const ClientPlacement& placement)
{
    Copies copies;
    QStringList holders;
    QString dots;
    qint64 bytes = 0;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (!replica.siblings || replica.siblings->isEmpty())
            continue;
        copies.insert(replica.node, *replica.siblings);
        holders.append(replica.node);
        for (const ClientSibling& sibling : *replica.siblings) {
            dots += replica.node + u' ' + sibling.dot + u' ';
            bytes += sibling.bytes;
        }
    }
    if (std::exchange(m_askedFor, dots) == dots)
        return;
    m_asking = std::make_unique<QObject>();
    if (holders.isEmpty() || bytes > mostBytesWithLineage || m_isHeavy)
        return take(copies, {});
    const auto answers = std::make_shared<QList<ClientKeyHistory>>();
    for (const QString& node : std::as_const(holders)) {
        m_source.clientOf(node).history(
            key, m_asking.get(), [this, answers, copies](const ClientResult<ClientKeyHistory>& answer) {
                answers->append(answer.value_or(ClientKeyHistory()));
                if (answers->size() == copies.size())
                    take(copies, *answers);
            });
    }
}

void KeyLineage::clear()
{
    m_asking.reset();
    m_askedFor.clear();
    m_isHeavy = false;
    m_copies.clear();
    m_history.clear();
}

void KeyLineage::take(const Copies& copies, const QList<ClientKeyHistory>& answers)
{
    m_copies = copies;
    m_history = mergedHistory(answers);
    qint64 bytes = 0;
    for (ClientVersion& version : m_history)
        bytes += std::exchange(version.value, {}).size();
    m_isHeavy = m_isHeavy || bytes > mostBytesWithLineage;
    Q_EMIT changed();
}

} // namespace ringmaster
