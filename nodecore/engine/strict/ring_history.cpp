// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/ring_history.h"

#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/version/checksum.h"
#include "nodecore/engine/wire/fields.h"
#include "nodecore/engine/wire/message.h"

#include <algorithm>
#include <utility>

namespace ringmaster::strict {

namespace {

// Only removals add a third term, and each member is removed once.
constexpr quint64 maxTerms = wire::maxMembers;

RingMember readRingMember(ByteReader& from)
{
    return {.node = NodeId{from.u64()},
            .tokens = wire::readList<Slot>(from, 2, Member::maxTokens,
                                           [](ByteReader& in) { return Slot{in.u16()}; }),
            .zone = from.text(wire::maxMemberBytes)};
}

} // namespace

bool RingHistory::includes(NodeId node) const
{
    return std::ranges::any_of(m_terms, [node](const auto& term) {
        return std::ranges::binary_search(term.second.ring.nodes(), node);
    });
}

void RingHistory::append(std::vector<RingMember> members, int replicas)
{
    insert(isEmpty() ? 1 : m_terms.rbegin()->first.number + 1, std::move(members), replicas);
}

void RingHistory::insert(quint64 number, std::vector<RingMember> members, int replicas)
{
    HashRing ring(members, replicas);
    const TermId id{number, ring.digestNumber()};
    m_terms.emplace(id, Term{std::move(members), std::move(ring)});
}

void RingHistory::retireEarlierTerms()
{
    retireBelow(m_terms.rbegin()->first);
}

void RingHistory::retireBelow(TermId floor)
{
    m_floor = std::max(m_floor, floor);
    m_terms.erase(m_terms.begin(), m_terms.lower_bound(m_floor));
}

quint64 RingHistory::markOf(NodeId node) const
{
    const auto found = m_marks.find(node);
    return found == m_marks.end() ? 0 : found->second;
}

void RingHistory::raiseMark(NodeId node, quint64 mark)
{
    m_marks[node] = std::max(markOf(node), mark);
}

void RingHistory::merge(const RingHistory& other)
{
    m_terms.insert(other.m_terms.begin(), other.m_terms.end());
    retireBelow(other.m_floor);
    for (const auto& [node, mark] : other.m_marks)
        raiseMark(node, mark);
}

quint64 RingHistory::digest() const
{
    ByteWriter facts;
    facts.u64(m_floor.number);
    for (const auto& [id, term] : m_terms) {
        facts.u64(id.number);
        facts.u64(id.ring);
    }
    for (const auto& [node, mark] : m_marks) {
        facts.u64(node.value);
        facts.u64(mark);
    }
    return isEmpty() ? 0 : checksumOf(facts.result()) | 1U;
}

void RingHistory::encode(ByteWriter& to) const
{
    to.varint(m_floor.number);
    to.u64(m_floor.ring);
    to.varint(m_terms.size());
    for (const auto& [id, term] : m_terms) {
        to.varint(id.number);
        to.u8(static_cast<quint8>(term.ring.replicas()));
        wire::writeList(to, term.members, [&to](const RingMember& member) {
            to.u64(member.node.value);
            wire::writeList(to, member.tokens, [&to](Slot token) { to.u16(token.value); });
            to.text(member.zone);
        });
    }
    to.varint(m_marks.size());
    for (const auto& [node, mark] : m_marks) {
        to.u64(node.value);
        to.varint(mark);
    }
}

RingHistory RingHistory::decode(ByteReader& from)
{
    RingHistory history;
    history.m_floor = {from.varint(), from.u64()};
    for (quint64 left = from.count(3, maxTerms); left > 0 && !from.failed(); --left) {
        const quint64 number = from.varint();
        const int replicas = from.u8();
        auto members = wire::readList<RingMember>(from, 10, wire::maxMembers, readRingMember);
        const bool isAscending =
            std::ranges::adjacent_find(members, std::greater_equal(), &RingMember::node) == members.end();
        if (replicas == 0 || !isAscending ||
            std::ranges::all_of(members, [](const RingMember& member) { return member.tokens.empty(); }))
            from.fail();
        else
            history.insert(number, std::move(members), replicas);
    }
    for (quint64 left = from.count(9, wire::maxMembers); left > 0; --left) {
        const NodeId node{from.u64()};
        history.raiseMark(node, from.varint());
    }
    if (history.m_floor != TermId{} && !history.m_terms.contains(history.m_floor))
        from.fail();
    return from.failed() ? RingHistory() : history;
}

} // namespace ringmaster::strict
