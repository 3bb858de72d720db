// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/key_lineage.h"

#include "nodecore/client/inspection/replica_calls.h"
#include "ui/session/cluster_source.h"

namespace ringmaster {
namespace {

// A history comes with its values.
constexpr qint64 mostBytesWithLineage = 256 * 1024;

// A node names only the clock of its whole copy, which is an upper bound for each of the versions.
QList<ClientSibling> siblingsWithClocks(const ClientCopy& copy)
{
    QList<ClientSibling> siblings = copy.siblings;
    for (ClientSibling& sibling : siblings)
        sibling.clock = {copy.clock.keyValueBegin(), copy.clock.keyValueEnd()};
    return siblings;
}

} // namespace

struct KeyLineage::Answers {
    int awaited = 1; // calls, and follow() itself
    Copies copies;
    QList<ClientKeyHistory> histories;
};

void KeyLineage::follow(const Key& key, const ClientPlacement& placement)
{
    QStringList holders;
    QString dots;
    qint64 bytes = 0;
    for (const ClientPlacement::Replica& replica : placement.replicas) {
        if (!replica.siblings || replica.siblings->isEmpty())
            continue;
        holders.append(replica.node);
        for (const ClientSibling& sibling : *replica.siblings) {
            dots += replica.node + u' ' + sibling.dot + u' ';
            bytes += sibling.bytes;
        }
    }
    if (std::exchange(m_askedFor, dots) == dots)
        return;
    m_asking = std::make_unique<QObject>();
    const auto answers = std::make_shared<Answers>();
    for (const QString& node : std::as_const(holders))
        ask(key, node, bytes <= mostBytesWithLineage && !m_isHeavy, answers);
    take(*answers);
}

void KeyLineage::ask(const Key& key, const QString& node, bool withHistory,
                     const std::shared_ptr<Answers>& answers)
{
    answers->awaited += withHistory ? 2 : 1;
    NodeClient& client = m_source.clientOf(node);
    askReapState(
        client, key, m_asking.get(), [this, answers, node](const ClientResult<ClientReapState>& state) {
            if (state)
                answers->copies.insert(
                    node, siblingsWithClocks(state->copy.siblings.isEmpty() ? state->hinted : state->copy));
            take(*answers);
        });
    if (!withHistory)
        return;
    client.history(key, m_asking.get(), [this, answers](const ClientResult<ClientKeyHistory>& history) {
        answers->histories.append(history.value_or(ClientKeyHistory()));
        take(*answers);
    });
}

void KeyLineage::clear()
{
    m_asking.reset();
    m_askedFor.clear();
    m_isHeavy = false;
    m_copies.clear();
    m_history.clear();
}

void KeyLineage::take(Answers& answers)
{
    if (--answers.awaited > 0)
        return;
    m_copies = answers.copies;
    m_history = mergedHistory(answers.histories);
    qint64 bytes = 0;
    for (ClientVersion& version : m_history)
        bytes += std::exchange(version.value, {}).size();
    m_isHeavy = m_isHeavy || bytes > mostBytesWithLineage;
    Q_EMIT changed();
}

} // namespace ringmaster
