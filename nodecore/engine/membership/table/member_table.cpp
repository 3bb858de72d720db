// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/table/member_table.h"

#include "nodecore/base/md5.h"
#include "nodecore/engine/membership/table/member_stages.h"
#include "nodecore/engine/wire/message.h"

#include <algorithm>
#include <set>

namespace ringmaster {

namespace {

QByteArray encodedRecord(const Member& member)
{
    ByteWriter to(256);
    member.encode(to);
    return to.take();
}

// The higher value wins, whatever the versions are.
int finality(const Member& member)
{
    if (member.state != MemberState::Removed)
        return 0;
    return member.mayGiveBack ? 1 : 2;
}

} // namespace

void MemberTable::set(const Member& member)
{
    m_members.insert_or_assign(member.id, member);
    m_hashes.erase(member.id);
    m_digest.reset();
}

quint64 MemberTable::hashOf(const Member& member) const
{
    const auto [found, isNew] = m_hashes.try_emplace(member.id);
    if (isNew)
        found->second = md5Start(encodedRecord(member));
    return found->second;
}

quint64 MemberTable::digest() const
{
    if (!m_digest) {
        m_digest = 0;
        for (const auto& [id, member] : m_members)
            *m_digest ^= hashOf(member);
    }
    return *m_digest ^ m_settings.digest();
}

bool MemberTable::merge(const Member& member)
{
    if (const Member* held = find(member.id)) {
        const int heldFinality = finality(*held);
        const int given = finality(member);
        if (given < heldFinality)
            return false;
        if (given == heldFinality && (member.version < held->version || member == *held))
            return false;
        const bool sameVersion = given == heldFinality && member.version == held->version;
        if (sameVersion && encodedRecord(member) < encodedRecord(*held))
            return false;
    }
    set(member);
    return true;
}

void MemberTable::restore(const Member& member)
{
    set(member);
}

quint64 MemberTable::changesDigest() const
{
    quint64 digest = m_settings.digest();
    for (const auto& [id, member] : m_members) {
        if (member.target)
            digest ^= hashOf(member);
    }
    return digest;
}

const Member* MemberTable::find(NodeId id) const
{
    const auto found = m_members.find(id);
    return found == m_members.end() ? nullptr : &found->second;
}

const Member* MemberTable::latestNamed(const QString& name) const
{
    const Member* latest = nullptr;
    for (const auto& [id, member] : m_members) {
        if (member.name == name && (latest == nullptr || member.generation > latest->generation))
            latest = &member;
    }
    return latest;
}

std::vector<RingMember> MemberTable::ringMembers() const
{
    std::vector<RingMember> ring;
    for (const auto& [id, member] : m_members) {
        if (holdsTokens(member))
            ring.push_back({id, member.tokens, member.zone, member.capacity});
    }
    return ring;
}

std::set<NodeId> MemberTable::changersNow() const
{
    std::set<NodeId> removed;
    std::set<NodeId> first;
    for (const auto& [id, member] : m_members) {
        if (member.isRemoval && member.state == MemberState::Leaving)
            removed.insert(id);
        else if (member.target && first.empty())
            first.insert(id);
    }
    if (!removed.empty())
        return removed;
    return m_settings.next ? std::set<NodeId>() : first;
}

bool MemberTable::takeSettings(const ClusterSettings& settings)
{
    ClusterSettings merged = supersedes(settings, m_settings) ? settings : m_settings;
    if (settings.isKnown() && m_settings.isKnown()) {
        merged.redisDatabases = settings.redisDatabases.mergedWith(m_settings.redisDatabases);
        merged.replicaChoice = mergedChoice(settings.replicaChoice, m_settings.replicaChoice);
    }
    return restoreSettings(merged);
}

bool MemberTable::restoreSettings(const ClusterSettings& settings)
{
    return std::exchange(m_settings, settings) != settings;
}

bool MemberTable::isChangingSettings() const
{
    return m_settings.next && changersNow().empty();
}

NodeId MemberTable::settingsChanger() const
{
    const Member* changer = find(m_settings.changer);
    if (changer != nullptr && holdsTokens(*changer))
        return changer->id;
    const auto first = std::find_if(m_members.begin(), m_members.end(),
                                    [](const auto& entry) { return holdsTokens(entry.second); });
    return first == m_members.end() ? NodeId{} : first->first;
}

std::vector<RingMember> MemberTable::nextRingMembers() const
{
    const std::set<NodeId> changers = changersNow();
    std::set<NodeId> replaced;
    for (const NodeId id : changers)
        replaced.insert(m_members.at(id).replaces);
    std::vector<RingMember> ring;
    for (const auto& [id, member] : m_members) {
        const bool changes = changers.contains(id);
        if ((changes || holdsTokens(member)) && !replaced.contains(id))
            ring.push_back({id, changes ? member.target.value_or(member.tokens) : member.tokens, member.zone,
                            member.capacity});
    }
    return ring;
}

RingView MemberTable::rings() const
{
    const Replication& now = m_settings.now;
    HashRing current(ringMembers(), now.replicas);
    if (changersNow().empty() && !isChangingSettings())
        return RingView(std::move(current), now);
    const Replication& later = isChangingSettings() ? *m_settings.next : now;
    return {std::move(current), HashRing(nextRingMembers(), later.replicas), now, later};
}

std::vector<QByteArray> MemberTable::encodedRecords() const
{
    std::vector<QByteArray> records;
    records.reserve(m_members.size());
    for (const auto& [id, member] : m_members)
        records.push_back(encodedRecord(member));
    return records;
}

QByteArray MemberTable::encoded() const
{
    ByteWriter to(256);
    to.varint(m_members.size());
    for (const QByteArray& record : encodedRecords())
        to.bytes(record);
    return to.take();
}

Result<MemberTable> MemberTable::decode(QByteArrayView bytes)
{
    ByteReader from(bytes);
    MemberTable table;
    const quint64 n = from.count(1, wire::maxMembers);
    for (quint64 i = 0; i < n && !from.failed(); ++i) {
        const std::optional<Member> member = decodeMemberRecord(from.view(wire::maxMemberBytes));
        if (member)
            table.merge(*member);
        else
            from.fail();
    }
    if (!from.finished())
        return failure(ErrorCode::Damaged, QStringLiteral("The stored member table cannot be read."));
    return table;
}

std::optional<Member> decodeMemberRecord(QByteArrayView bytes)
{
    ByteReader from(bytes);
    Member member = Member::decode(from);
    if (!from.finished())
        return std::nullopt;
    return member;
}

} // namespace ringmaster
