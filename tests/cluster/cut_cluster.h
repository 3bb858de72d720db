// SPDX-License-Identifier: GPL-3.0-or-later
// A cluster of real processes whose network (links and datagrams) can be cut into two sides.
#pragma once

#include "tests/cluster/asker.h"
#include "tests/cluster/chaos_writers.h"
#include "tests/cluster/cluster_at_rest.h"
#include "tests/support/patience.h"
#include "tests/support/test_seed.h"

namespace ringmaster {

using Side = QList<int>;

class CutCluster : public ChaosCluster {
public:
    explicit CutCluster(int nodes)
        : ChaosCluster(nodes)
    {}

    // Starts the cluster and writes keys. Returns the problem, or an empty string.
    QString begin(int hotKeys)
    {
        m_hotKeys = hotKeys;
        if (!start())
            return QStringLiteral("the nodes do not start");
        QString trouble;
        [[maybe_unused]] const bool isWhole =
            QTest::qWaitFor([&] { return (trouble = unreachableMembers(*this)).isEmpty(); }, patienceMs);
        return trouble.isEmpty() ? fillHotKeys(url(0), m_history, m_hotKeys) : trouble;
    }

    // Returns when the nodes of each side see exactly their own side.
    bool cut(const Side& one, const Side& other) const
    {
        return cutLinks(one, other) &&
               QTest::qWaitFor([&] { return (viewProblem(one) + viewProblem(other)).isEmpty(); }, patienceMs);
    }
    // Cuts all links between the two sides, in both directions, and returns before any node has noticed.
    bool cutLinks(const Side& one, const Side& other) const
    {
        bool isCut = true;
        for (const int i : one + other) {
            QJsonArray links;
            for (const int peer : one.contains(i) ? other : one)
                links.append(QJsonObject{{QStringLiteral("peer"), name(peer)},
                                         {QStringLiteral("cut"), QStringLiteral("both")}});
            isCut = inject(i, {{QStringLiteral("links"), links}}) && isCut;
        }
        return isCut;
    }
    bool heal() const
    {
        bool isHealed = true;
        for (int i = 0; i < size(); ++i)
            isHealed = inject(i, {{QStringLiteral("clear"), true}}) && isHealed;
        return isHealed;
    }

    // Checks that every node of a side sees exactly the nodes of its own side as alive and reachable. Returns
    // the first difference.
    QString viewProblem(const Side& side) const
    {
        for (const int observer : side) {
            for (int i = 0; i < size(); ++i) {
                const QJsonObject seen = member(name(i), observer);
                const bool isHere = side.contains(i);
                const bool isReachable = seen[QLatin1String("reachable")].toBool();
                const QString observed = seen[QLatin1String("observed")].toString();
                if (isReachable != isHere || (observed == QLatin1String("alive")) != isHere)
                    return QStringLiteral("%1 sees %2 %3, %4")
                        .arg(name(observer), name(i), observed,
                             isReachable ? QStringLiteral("reachable") : QStringLiteral("not reachable"));
            }
        }
        return {};
    }
    // The different views of all nodes (ring digest and states of the members); one entry if all agree.
    QSet<QString> ringsSeen() const
    {
        QSet<QString> seen;
        for (int i = 0; i < size(); ++i) {
            const QJsonObject view = json(i, QStringLiteral("/api/v1/members"));
            QStringList words{view[QLatin1String("ring_digest")].toString()};
            for (const QJsonValue& each : view[QLatin1String("members")].toArray())
                words += each[QLatin1String("name")].toString() + QLatin1Char(' ') +
                         each[QLatin1String("state")].toString();
            seen.insert(words.join(QStringLiteral(", ")));
        }
        return seen;
    }

    // Clients of one side; both sides use the same keys.
    std::unique_ptr<ChaosWriters> clientsOf(const Side& side, std::optional<int> quorum = {})
    {
        QList<QUrl> urls;
        for (const int i : side)
            urls.append(url(i));
        return std::make_unique<ChaosWriters>(urls, m_history, ++m_seed,
                                              ChaosLoad{.hotKeys = m_hotKeys, .quorum = quorum});
    }
    ChaosHistory& history() { return m_history; }
    // Writes without a context.
    Answer write(Asker& asker, const QByteArray& key)
    {
        const int number = m_history.begin(key, false, {});
        Answer answer = asker.put(key, ChaosHistory::valueOf(number));
        if (answer.result)
            m_history.acknowledge(number);
        return answer;
    }

    // Keys for which this node is a primary, according to the first node's ring.
    QByteArray keyOwnedBy(int i) const
    {
        const HashRing ring = ringOf(*this, 0);
        const NodeId owner = nodeIdFor(name(i), 0);
        for (int tried = 0; tried < 10'000; ++tried) {
            const QByteArray key = "searched/" + QByteArray::number(tried);
            if (ring.isPrimary(owner, slotOf(Partitioner::Md5, *Key::fromBytes(key))))
                return key;
        }
        return {};
    }

private:
    int m_hotKeys = 0;
    quint64 m_seed = testSeed();
    ChaosHistory m_history;
};

} // namespace ringmaster
