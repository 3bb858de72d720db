// SPDX-License-Identifier: GPL-3.0-or-later
// Checks for a cluster without running writes: all nodes see the same ring, no data is left to hand over, and
// every key is on exactly its owners. Each check returns a description of the problem, or an empty string.
#pragma once

#include "nodecore/admin/bulk/reader.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/ring/hash_ring.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/io/sqlite/sqlite_store.h"
#include "tests/cluster/chaos_cluster.h"
#include "tests/cluster/chaos_history.h"

#include <QMap>

namespace ringmaster {

// The sum over all nodes, or -1 if a node does not answer.
inline int sumOfStats(const ChaosCluster& cluster, const QString& section, const QString& member)
{
    int sum = 0;
    for (const int i : cluster.present()) {
        const QJsonObject stats = cluster.json(i, QStringLiteral("/api/v1/stats"));
        const QJsonValue value = stats[section][member];
        if (!value.isDouble())
            return -1;
        sum += value.toInt();
    }
    return sum;
}

inline int sumOfRepair(const ChaosCluster& cluster, const QString& member)
{
    return sumOfStats(cluster, QStringLiteral("repair"), member);
}

// "n1 sees n3 suspect"; empty if every node sees all others as alive and reachable.
inline QString unreachableMembers(const ChaosCluster& cluster)
{
    for (const int i : cluster.present()) {
        const QJsonObject view = cluster.json(i, QStringLiteral("/api/v1/members"));
        if (view.isEmpty())
            return cluster.name(i) + QStringLiteral(" does not answer");
        for (const QJsonValue& member : view[QStringLiteral("members")].toArray()) {
            const QString observed = member[QStringLiteral("observed")].toString();
            const bool isReachable = member[QStringLiteral("reachable")].toBool();
            if (observed != QStringLiteral("alive") || !isReachable)
                return QStringLiteral("%1 sees %2 %3, %4")
                    .arg(cluster.name(i), member[QStringLiteral("name")].toString(), observed,
                         isReachable ? QStringLiteral("reachable") : QStringLiteral("not reachable"));
        }
    }
    return {};
}

// Checks that all nodes see the same ring without a change in progress, and have nothing left to hand over.
inline QString unfinishedWork(const ChaosCluster& cluster)
{
    QString digest;
    for (const int i : cluster.present()) {
        const QJsonObject progress = cluster.json(i, QStringLiteral("/api/v1/cluster/progress"));
        const QString seen = progress[QStringLiteral("digest")].toString();
        if (seen.isEmpty())
            return cluster.name(i) + QStringLiteral(" does not answer");
        if (progress[QStringLiteral("changing")].toBool() || !progress[QStringLiteral("agreed")].toBool())
            return cluster.name(i) + QStringLiteral(" sees a change of the ring");
        if (!digest.isEmpty() && seen != digest)
            return cluster.name(i) + QStringLiteral(" sees another ring");
        digest = seen;
    }
    for (const QString& member : {QStringLiteral("hints"), QStringLiteral("divergent_slots")}) {
        if (const int sum = sumOfRepair(cluster, member); sum != 0)
            return QStringLiteral("%1 %2").arg(sum).arg(member);
    }
    return {};
}

// Exports the cluster with ringctl: all keys with their siblings.
inline ChaosHistory::Found exported(const ChaosCluster& cluster, int askedNode)
{
    const RingctlResult result = cluster.ctl({QStringLiteral("export"), QStringLiteral("-")}, askedNode);
    if (result.exitCode != 0)
        qWarning("ringctl export: %s", result.errors.constData());
    ChaosHistory::Found found;
    RecordReader reader({.format = RecordFormat::JsonLines});
    reader.feed(result.output);
    reader.end();
    while (const auto record = reader.next()) {
        if (*record)
            found.insert((*record)->key, {(*record)->values.begin(), (*record)->values.end()});
    }
    return found;
}

// The first violations that the history reports.
inline QString violations(const ChaosHistory& history, const ChaosHistory::Found& found)
{
    const QStringList lines = history.violations(found);
    constexpr int shown = 20;
    return lines.isEmpty() ? QString()
                           : QStringLiteral("%1 violations:\n%2")
                                 .arg(lines.size())
                                 .arg(lines.mid(0, shown).join(QLatin1Char('\n')));
}

// Rebuilds the ring from one node's API. Returns an empty ring if its digest differs from the node's.
inline HashRing ringOf(const ChaosCluster& cluster, int i)
{
    const QJsonObject told = cluster.json(i, QStringLiteral("/api/v1/ring"));
    std::map<QString, std::vector<Slot>> tokens;
    for (const QJsonValue& token : told[QStringLiteral("tokens")].toArray()) {
        tokens[token[QStringLiteral("node")].toString()].push_back(
            Slot{static_cast<quint16>(token[QStringLiteral("slot")].toInt())});
    }
    std::vector<RingMember> members;
    for (const auto& [name, slots] : tokens)
        members.push_back({nodeIdFor(name, 0), slots, {}, 1.0});
    HashRing ring(members, told[QStringLiteral("replicas")].toInt());
    return ring.digest() == told[QStringLiteral("digest")].toString() ? ring : HashRing();
}

// Names a tombstone that the node has not dropped yet, although its slot has moved away.
inline QString unownedTombstone(const ChaosCluster& cluster, const HashRing& ring, int i)
{
    QString query;
    for (;;) {
        const QJsonObject page = cluster.json(i, QStringLiteral("/api/v1/tombstones") + query);
        for (const QJsonValue& copy : page[QStringLiteral("copies")].toArray()) {
            if (!ring.isPrimary(nodeIdFor(cluster.name(i), 0),
                                Slot{static_cast<quint16>(copy[QStringLiteral("slot")].toInt())}))
                return QStringLiteral("%1 still holds the tombstone of %2")
                    .arg(cluster.name(i), copy[QStringLiteral("key")].toString());
        }
        const QString cursor = page[QStringLiteral("next_cursor")].toString();
        if (cursor.isEmpty())
            return {};
        query = QStringLiteral("?cursor=") + cursor;
    }
}

// Compares the number of keys that each node should hold with the number that it reports.
inline QString wrongCounts(const ChaosCluster& cluster, const HashRing& ring, const QList<QByteArray>& keys)
{
    std::map<NodeId, qint64> owned;
    for (const QByteArray& key : keys) {
        for (const NodeId owner : ring.preferenceList(slotOf(Partitioner::Md5, *Key::fromBytes(key))))
            ++owned[owner];
    }
    for (const int i : cluster.present()) {
        const QJsonObject stats = cluster.json(i, QStringLiteral("/api/v1/stats"));
        const qint64 held = stats[QStringLiteral("keys")].toInteger(-1);
        const qint64 expected = owned[nodeIdFor(cluster.name(i), 0)];
        if (held != expected)
            return QStringLiteral("%1 holds %2 keys and owns %3")
                .arg(cluster.name(i))
                .arg(held)
                .arg(expected);
        if (const QString left = unownedTombstone(cluster, ring, i); !left.isEmpty())
            return left;
    }
    return {};
}

// Reads the objects of a stopped node from its data folder.
inline std::vector<ObjectRecord> objectsOnDisk(const QString& folder)
{
    SqliteStoreOptions options;
    options.directory = folder;
    auto store = SqliteStore::open(options);
    if (!store) {
        qWarning("%s", qPrintable(store.error().message));
        return {};
    }
    std::vector<ObjectRecord> objects;
    std::optional<ObjectCursor> cursor = ObjectCursor{Slot{0}, std::nullopt};
    while (cursor) {
        auto page = (*store)->scan(*cursor, lastSlot, 10'000, 16 * 1024 * 1024);
        if (!page) {
            qWarning("%s", qPrintable(page.error().message));
            return {};
        }
        std::move(page->records.begin(), page->records.end(), std::back_inserter(objects));
        cursor = std::move(page->next);
    }
    if (objects.size() != (*store)->totals().objects)
        QTest::qFail("the store has other objects than its summaries count", __FILE__, __LINE__);
    return objects;
}

// For a stopped cluster: finds keys that an owner lacks, keys whose copies differ, and keys on nodes that do
// not own them. Ignores tombstones that only one owner has reaped yet.
inline QStringList misplaced(const ChaosCluster& cluster, const HashRing& ring)
{
    QStringList lines;
    struct Copies {
        Slot slot;
        int owners = 0;
        QSet<QByteArray> contents;
        bool isLive = false;
    };
    QHash<QByteArray, Copies> all;
    for (const int i : cluster.present()) {
        const NodeId id = nodeIdFor(cluster.name(i), 0);
        for (const ObjectRecord& object : objectsOnDisk(cluster.dataOf(i))) {
            if (!ring.isPrimary(id, object.slot)) {
                lines.append(QStringLiteral("%1 holds %2, which it does not own")
                                 .arg(cluster.name(i), QString::fromUtf8(object.key.bytes())));
                continue;
            }
            Copies& copies = all[object.key.bytes()];
            copies.slot = object.slot;
            ++copies.owners;
            copies.contents.insert(object.bytes);
            copies.isLive = copies.isLive || object.live;
        }
    }
    for (auto key = all.begin(); key != all.end(); ++key) {
        const auto owners = static_cast<int>(ring.preferenceList(key->slot).size());
        if (key->isLive && (key->owners != owners || key->contents.size() != 1))
            lines.append(QStringLiteral("%1: %2 of %3 owners hold it, in %4 ways")
                             .arg(QString::fromUtf8(key.key()))
                             .arg(key->owners)
                             .arg(owners)
                             .arg(key->contents.size()));
    }
    return lines;
}

} // namespace ringmaster
