// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/index/expired_names.h"

#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

namespace ringmaster {

namespace {

constexpr int expiredKeysPerStep = 512;
constexpr qsizetype expiredBytesPerStep = qsizetype{4} * 1024 * 1024;

} // namespace

ExpiredNames::ExpiredNames(const IndexPorts& ports)
    : m_ports(ports)
    , m_began(ports.clock.now())
    , m_beganOnWall(ports.clock.wallNow())
{}

void ExpiredNames::review()
{
    m_ports.hints.values().forgetExpired(m_ports.clock.now());
    if (m_isInPass || !areDeletesBlocked())
        return;
    const bool wasClockSetBack = !m_place.isEmpty() && steadyWallTime() < ExpiryIndex::dueTimeAt(m_place);
    if (wasClockSetBack || (m_beginsAnewAt && *m_beginsAnewAt <= m_ports.clock.now())) {
        m_place.clear();
        m_beginsAnewAt.reset();
    }
    loadStep();
}

bool ExpiredNames::areDeletesBlocked() const
{
    const PeerDirectory& peers = m_ports.peers;
    return peers.rings().isChanging() || !std::ranges::all_of(peers.ring().nodes(), [&peers](NodeId node) {
               return peers.isReachable(node);
           });
}

WallTime ExpiredNames::steadyWallTime() const
{
    const auto passed = std::chrono::duration_cast<std::chrono::milliseconds>(m_ports.clock.now() - m_began);
    return std::min(m_ports.clock.wallNow(), WallTime{m_beganOnWall.msSinceEpoch + passed.count()});
}

void ExpiredNames::loadStep()
{
    m_isInPass = true;
    const auto rehearse = [this](StoreReader& reader) {
        for (const Key& key :
             m_ports.replica.expiries().rehearseDueKeys(reader, m_place, expiredKeysPerStep)) {
            if (m_ports.store.covers(key)) {
                m_ports.replica.rehearseRead(reader, key);
                ExpiryIndex::rehearseKey(reader, key);
            }
        }
    };
    m_preloader.load(rehearse, [this] { step(); });
}

void ExpiredNames::step()
{
    const MonoTime began = m_ports.clock.now();
    const WallTime now = steadyWallTime();
    const ExpiryIndex::Page page =
        m_ports.replica.expiries().dueKeys(m_place, expiredKeysPerStep).value_or(ExpiryIndex::Page());
    WriteBatch batch;
    size_t taken = 0;
    for (qsizetype bytes = 0; taken < page.keys.size() && bytes < expiredBytesPerStep; ++taken) {
        if (ExpiryIndex::dueTimeAt(page.places[taken]) >= now)
            break;
        const Key& key = page.keys[taken];
        m_place = page.places[taken];
        if (!m_ports.store.covers(key) || !m_ports.peers.isOrdinary(key.bytes()))
            continue;
        const QByteArray set = m_ports.replica.read(key).value_or(QByteArray());
        bytes += set.size();
        const std::optional<Ttl> ttl = expiredTtlOf(key, set, now);
        if (ttl && *ttl <= began - m_began)
            m_ports.store.removeRow(batch, key);
        else if (ttl && !m_beginsAnewAt)
            m_beginsAnewAt = began + (began - m_began);
    }
    const bool isNextDue = !page.next.isEmpty() && ExpiryIndex::dueTimeAt(page.next) < now;
    const bool goesOn = taken < page.keys.size() ? taken > 0 : isNextDue;
    if (goesOn && taken == page.keys.size())
        m_place = page.next;
    if (!goesOn && batch.side.empty()) {
        m_isInPass = false;
        return;
    }
    m_ports.store.write(std::move(batch), [this, began](const Result<void>&) { // a row too many costs a read
        const MonoTime ended = m_ports.clock.now();
        m_ports.timers.startAt(ended + m_ports.pacing.restAfter(ended - began), [this] { loadStep(); });
    });
}

std::optional<Ttl> ExpiredNames::expiredTtlOf(const Key& key, const QByteArray& encoded, WallTime now) const
{
    const std::vector<Dot> due = m_ports.replica.expiries().dueValuesOf(key);
    std::optional<Ttl> longest;
    for (const Sibling& version :
         SiblingSet::decode(key, encoded).value_or(SiblingSet()).effectiveSiblings()) {
        if (version.tombstone)
            continue;
        const std::optional<WallTime> end = expiryOf(version);
        if (!end || now < *end || !std::ranges::binary_search(due, version.dot))
            return std::nullopt;
        longest = std::max(longest.value_or(noTtl), ttlOf(version));
    }
    return longest;
}

} // namespace ringmaster
