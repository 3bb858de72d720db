// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/operators/ledger_clients.h"

#include "tests/sim/trace.h"

namespace ringmaster::sim {

namespace {

using namespace std::chrono_literals;

constexpr int ledgerKeys = 16;

RequestOptions strictOptions()
{
    RequestOptions options;
    options.sloppy = false;
    options.timeout = 1s;
    return options;
}

QString shownValue(const QByteArray& value)
{
    return QString::fromUtf8(value);
}

} // namespace

LedgerClients::LedgerClients(VirtualCluster& cluster, quint64 seed, Events events)
    : m_cluster(cluster)
    , m_random(seed)
    , m_events(std::move(events))
{
    for (int i = 0; i < ledgerKeys; ++i)
        m_keys.push_back("k" + QByteArray::number(i));
}

void LedgerClients::start()
{
    ++m_shift;
    nextLater();
}

void LedgerClients::nextLater()
{
    m_cluster.queue().after(m_random.between(20ms, 200ms), [this, shift = m_shift] {
        if (shift != m_shift)
            return;
        const int node = static_cast<int>(m_random.below(static_cast<quint64>(m_cluster.size())));
        if (m_events.mayAsk(node))
            read(node, m_keys[m_random.below(m_keys.size())]);
        nextLater();
    });
}

std::set<QByteArray> LedgerClients::valuesIn(const QByteArray& key, const SiblingSet& found)
{
    std::set<QByteArray> values;
    for (const Sibling& sibling : found.siblings()) {
        if (sibling.tombstone)
            continue;
        if (m_accounts[key].written.contains(sibling.value))
            values.insert(sibling.value);
        else
            m_events.invented(shownValue(sibling.value));
    }
    return values;
}

void LedgerClients::read(int node, const QByteArray& key)
{
    const auto answered = [this, node, key, owedBefore = m_accounts[key].owed,
                           shift = m_shift](const RequestResult<GetResponse>& result) {
        if (!result)
            return;
        const bool isAbsent = valuesIn(key, result->siblings).empty();
        for (const QByteArray& value : owedBefore) {
            if (isAbsent && m_accounts[key].owed.contains(value))
                m_events.missed(QStringLiteral("%1 calls a key absent although %2 was acknowledged")
                                    .arg(nodeName(node), shownValue(value)));
        }
        if (!m_random.chance(0.4))
            return;
        m_cluster.queue().after(1ms, [this, node, key, shift, found = result->siblings] {
            if (shift == m_shift && m_events.mayAsk(node))
                write(node, key, found);
        });
    };
    m_cluster.node(node).requests().get({keyOf(key), strictOptions()}, answered);
    m_cluster.touched(node);
}

void LedgerClients::write(int node, const QByteArray& key, const SiblingSet& found)
{
    Account& account = m_accounts[key];
    const std::set<QByteArray> seen = valuesIn(key, found);
    SiblingSet::Content content;
    if (seen.empty() || m_random.chance(0.5)) {
        content = key + "=w" + QByteArray::number(++m_writes);
        account.written.insert(*content);
    }
    for (const QByteArray& value : seen) {
        account.owed.erase(value);
        account.overwritten.insert(value);
    }
    const auto answered = [&account, seen, content](const RequestResult<PutResponse>& result) {
        if (!result)
            return;
        account.dead.insert(seen.begin(), seen.end());
        if (content && !account.overwritten.contains(*content))
            account.owed.insert(*content);
    };
    m_cluster.node(node).requests().put({keyOf(key), content, found.context(), strictOptions()}, answered);
    m_cluster.touched(node);
}

bool LedgerClients::audit()
{
    RequestOptions fromAll = strictOptions();
    fromAll.quorum = m_cluster.node(0).requests().mostReplicas();
    for (const QByteArray& key : m_keys) {
        const RequestResult<GetResponse> result = m_cluster.get(0, key, fromAll);
        if (!result)
            return false;
        const std::set<QByteArray> values = valuesIn(key, result->siblings);
        Account& account = m_accounts[key];
        for (const QByteArray& value : account.owed) {
            if (!values.contains(value))
                m_events.missed(QStringLiteral("the acknowledged %1 is gone").arg(shownValue(value)));
        }
        for (const QByteArray& value : values) {
            if (account.dead.erase(value) > 0)
                m_events.returned(
                    QStringLiteral("the replaced or deleted %1 is back").arg(shownValue(value)));
        }
        account.owed = values;
    }
    return true;
}

} // namespace ringmaster::sim
