// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/cluster_indexes.h"

#include "nodecore/engine/storage/checked_bytes.h"

#include <algorithm>
#include <chrono>
#include <utility>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr QByteArrayView catalogEntryName = "indexes";
// News is sent at once. This interval is for lost messages, refused batches and doubts.
constexpr Duration indexRefreshInterval = std::chrono::seconds(2);

} // namespace

// A catalog that cannot be read returns from the peers.
ClusterIndexes::ClusterIndexes(const IndexPorts& ports)
    : m_ports(ports)
{
    m_ports.store.watchDeletes([&hinted = ports.hints.values()](const Key& key, const QByteArray& set) {
        hinted.forgetDeleted(key, set);
    });
    const auto entry =
        m_ports.store.side(SideTable::Meta, catalogEntryName.toByteArray()).value_or(std::nullopt);
    if (!entry)
        return;
    ByteReader from = checkedReader(catalogEntryName, *entry);
    if (const auto stored = wire::readDeclarations(from); from.finished())
        m_catalog.merge(stored);
}

void ClusterIndexes::start(const QByteArrayList& founding)
{
    const IndexCatalog stored = m_catalog;
    m_catalog.found(founding);
    if (m_catalog != stored)
        commit(m_catalog, [](const Result<void>&) {});
    refresh();
}

void ClusterIndexes::add(const QByteArray& prefix, Store::WriteDone done)
{
    IndexCatalog next = m_catalog;
    if (const Result<void> added = next.add(prefix); !added)
        return done(added);
    commit(next, std::move(done));
}

void ClusterIndexes::remove(const QByteArray& prefix, Store::WriteDone done)
{
    IndexCatalog next = m_catalog;
    if (const Result<void> removed = next.remove(prefix); !removed)
        return done(removed);
    commit(next, std::move(done));
}

void ClusterIndexes::handle(NodeId from, const wire::IndexState& state)
{
    m_states[from] = state;
    IndexCatalog next = m_catalog;
    next.merge(state.catalog);
    if (next != m_catalog)
        commit(next, [](const Result<void>&) {});
}

// The catalog counts at once: no answer is wrong for a node that forgets it.
void ClusterIndexes::commit(const IndexCatalog& next, Store::WriteDone done)
{
    m_catalog = next;
    m_isUnstored = false;
    refresh();
    ByteWriter entry;
    wire::writeDeclarations(entry, m_catalog.declarations());
    WriteBatch batch;
    batch.put(SideTable::Meta, catalogEntryName.toByteArray(), withChecksum(catalogEntryName, entry));
    batch.isSynced = true;
    m_ports.store.write(std::move(batch), [this, done = std::move(done)](const Result<void>& stored) {
        m_isUnstored = !stored;
        done(stored.transform_error([](const Error& why) {
            return Error{why.code,
                         u"The change takes effect, but this node has not stored it yet. "_s + why.message};
        }));
    });
}

void ClusterIndexes::refresh()
{
    if (m_catalog.declarations().empty())
        return;
    m_ports.timers.cancel(m_refresh);
    m_refresh = m_ports.timers.startAt(m_ports.clock.now() + indexRefreshInterval, [this] {
        if (m_isUnstored)
            commit(m_catalog, [](const Result<void>&) {});
        else
            refresh();
    });
    if (const QByteArrayList now = m_catalog.prefixes(); std::exchange(m_prefixes, now) != now)
        m_ports.prefixesChanged();
    m_announced = {};
    m_builder.follow(m_prefixes);
    if (!m_prefixes.isEmpty())
        m_expired.review();
    announceNews();
}

wire::IndexState ClusterIndexes::ownState() const
{
    return {m_catalog.declarations(), m_builder.complete(), static_cast<quint8>(m_builder.percent())};
}

void ClusterIndexes::announceNews()
{
    if (const wire::IndexState now = ownState(); std::exchange(m_announced, now) != now)
        sendState(m_ports.membership.linkedPeers());
}

void ClusterIndexes::sendState(const std::vector<NodeId>& peers) const
{
    if (m_catalog.declarations().empty())
        return;
    const QByteArray message = wire::encode(ownState());
    for (const NodeId peer : peers) {
        if (m_ports.membership.isAccepted(peer))
            (void)m_ports.notices.send(peer, message);
    }
}

IndexView::OnMember ClusterIndexes::progressOf(NodeId member, const QByteArray& prefix) const
{
    using Stage = IndexView::Stage;
    if (!m_ports.peers.isReachable(member))
        return {member, Stage::Unreachable};
    const auto told = m_states.find(member);
    const bool isInformed = told != m_states.end() && told->second.catalog == m_catalog.declarations();
    const wire::IndexState state = member == m_ports.peers.self() ? ownState()
                                   : isInformed                   ? told->second
                                                                  : wire::IndexState();
    if (startsWithAny(prefix, state.complete))
        return {member, Stage::Complete, 100};
    return {member, m_ports.peers.takesValues(member) ? Stage::Building : Stage::DiskFull, state.percent};
}

std::vector<IndexView> ClusterIndexes::views() const
{
    using Stage = IndexView::Stage;
    std::vector<IndexView> all;
    for (const QByteArray& prefix : m_prefixes) {
        IndexView& view = all.emplace_back(IndexView{.prefix = prefix});
        for (const NodeId member : m_ports.peers.rings().nodes())
            view.members.push_back(progressOf(member, prefix));
        const auto has = [&view](Stage stage) {
            return std::ranges::count(view.members, stage, &IndexView::OnMember::stage) > 0;
        };
        view.isComplete = has(Stage::Complete) && !has(Stage::Building) && !has(Stage::DiskFull);
    }
    return all;
}

} // namespace ringmaster
