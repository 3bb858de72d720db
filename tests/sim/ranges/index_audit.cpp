// SPDX-License-Identifier: GPL-3.0-or-later
#include "tests/sim/ranges/index_audit.h"

#include "nodecore/base/reserved_keys.h"
#include "nodecore/engine/version/edit.h"
#include "nodecore/engine/version/sole_value.h"
#include "tests/sim/convergence.h"
#include "tests/sim/simulation.h"

#include <algorithm>
#include <chrono>
#include <map>

namespace ringmaster::sim {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;

namespace {

bool hasExpired(const ObjectRecord& record, WallTime now)
{
    SiblingSet set = SiblingSet::decode(record.key, record.bytes).value();
    set.hideExpired(now);
    return !set.hasValue();
}

std::optional<QString> rowsApart(VirtualDisk& disk, const QByteArrayList& prefixes, WallTime now)
{
    std::map<QByteArray, QByteArray> rows; // with their copies
    for (const SideEntry& entry : disk.durableSide(SideTable::Index)) {
        if (entry.name != "state")
            rows.emplace(entry.name.sliced(1), entry.bytes.mid(sizeof(quint32)));
    }
    for (std::optional<ObjectCursor> cursor = ObjectCursor(); cursor;) {
        const Result<ObjectPage> page = disk.store().scan(*cursor, lastSlot, 1000, 1024 * 1024);
        if (!page)
            return page.error().message;
        for (const ObjectRecord& record : page->records) {
            const QByteArray& key = record.key.bytes();
            const std::optional<SoleValue> sole = soleValueIn(record.key, record.bytes);
            if (const auto row = rows.find(key);
                row != rows.end() && !row->second.isEmpty() && row->second != record.bytes &&
                !(row->second == wire::lastingValueMark && sole && !sole->expiry))
                return u"an outdated copy of "_s + QString::fromUtf8(key);
            if (record.live && startsWithAny(key, prefixes) && !isReservedKey(key) && rows.erase(key) == 0 &&
                !hasExpired(record, now))
                return u"no row for "_s + QString::fromUtf8(key);
        }
        cursor = page->next;
    }
    if (!rows.empty())
        return u"a needless row for "_s + QString::fromUtf8(rows.begin()->first);
    return std::nullopt;
}

std::optional<QString> indexesApart(VirtualCluster& cluster)
{
    const std::vector<int> nodes = servingNodes(cluster);
    const QByteArrayList prefixes = cluster.node(nodes.at(0)).status().indexedPrefixes();
    for (const int node : nodes) {
        if (cluster.node(node).status().indexedPrefixes() != prefixes)
            return u"%1 and %2 have different indexes"_s.arg(nodeName(nodes.front()), nodeName(node));
        if (!std::ranges::all_of(cluster.node(node).indexing().indexes(), &IndexView::isComplete))
            return nodeName(node) + u" sees an incomplete index"_s;
        if (const std::optional<QString> apart =
                rowsApart(cluster.disk(node), prefixes, cluster.clock(node).wallNow()))
            return u"the index of %1: %2"_s.arg(nodeName(node), *apart);
    }
    return std::nullopt;
}

std::optional<QString> awaitIndexes(VirtualCluster& cluster)
{
    const MonoTime until = cluster.queue().now() + healingBound;
    std::optional<QString> apart = indexesApart(cluster);
    for (; apart && cluster.queue().now() < until; apart = indexesApart(cluster))
        cluster.runFor(200ms);
    return apart;
}

using LiveKeys = std::map<QByteArray, QByteArrayList>; // with their values

RequestResult<LiveKeys> readLiveKeys(VirtualCluster& cluster, int node, const std::vector<QByteArray>& keys)
{
    LiveKeys live;
    for (const QByteArray& key : keys) {
        const RequestResult<GetResponse> read = cluster.get(node, key);
        if (!read)
            return std::unexpected(read.error());
        if (isPresent(read->siblings))
            live.emplace(key, valuesOf(read->siblings));
    }
    return live;
}

std::optional<QString> rangesApart(RangeClients& clients, int node, const LiveKeys& live)
{
    using Detail = RangeRequest::Detail;
    for (const Detail detail : {Detail::Values, Detail::Names, Detail::Count}) {
        const RequestResult<RangePage> all = clients.readAll(node, detail);
        if (!all)
            return u"a range fails after healing: "_s + all.error().error.message;
        for (const RangeItem& item : all->items) {
            const auto read = live.find(item.key.bytes());
            if (read == live.end() || (detail == Detail::Values && read->second != valuesOf(item.siblings)))
                return u"a range and a read differ in "_s + QString::fromUtf8(item.key.bytes());
        }
        if (all->count != std::ssize(live))
            return u"a range has %1 keys, and reads find %2"_s.arg(all->count).arg(live.size());
    }
    return std::nullopt;
}

} // namespace

std::optional<QString> auditIndexes(VirtualCluster& cluster, RangeClients& clients, const QByteArray& stem)
{
    std::optional<QString> apart = awaitIndexes(cluster);
    const int node = servingNodes(cluster).at(0);
    if (!apart && !startsWithAny(stem, cluster.node(node).status().indexedPrefixes())) {
        cluster.node(node).indexing().addIndex(stem, [](const Result<void>&) {}); // a refusal fails the range
        cluster.touched(node);
        apart = awaitIndexes(cluster);
    }
    if (apart)
        return u"not converged in time: "_s + *apart;
    if (const RequestResult<RangePage> all = clients.readAll(node, RangeRequest::Detail::Values); !all)
        return u"a range fails after healing: "_s + all.error().error.message;
    return std::nullopt;
}

// Values may still expire, so a difference counts only if the reads before and after the ranges agree.
std::optional<QString> compareRangesWithReads(VirtualCluster& cluster, RangeClients& clients,
                                              const std::vector<QByteArray>& keys)
{
    const int node = servingNodes(cluster).back();
    std::optional<LiveKeys> before;
    std::optional<QString> apart;
    constexpr int mostAttempts = 20;
    for (int attempt = 0; attempt == 0 || (apart && attempt < mostAttempts); ++attempt) {
        const RequestResult<LiveKeys> live = readLiveKeys(cluster, node, keys);
        if (!live)
            return u"a read fails after healing: "_s + live.error().error.message;
        if (before == *live)
            break;
        before = *live;
        apart = rangesApart(clients, node, *live);
    }
    return apart;
}

} // namespace ringmaster::sim
