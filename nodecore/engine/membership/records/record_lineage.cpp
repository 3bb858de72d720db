// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/records/record_lineage.h"

#include "nodecore/engine/membership/table/member_table.h"
#include "nodecore/engine/wire/message.h"

#include <algorithm>

namespace ringmaster {

bool hasSamePlace(const Member& one, const Member& other)
{
    return one.state == other.state && one.tokens == other.tokens && one.target == other.target &&
           one.isRemoval == other.isRemoval;
}

void RecordLineage::start(const Member* found, const Member& first)
{
    const bool leadsToFound = found != nullptr && !m_starts.empty() &&
                              m_starts.rbegin()->second == found->process &&
                              m_placedBy.version <= found->version && hasSamePlace(m_placedBy, *found);
    if (!leadsToFound) {
        m_placedBy = found != nullptr ? *found : first;
        m_starts = {{m_placedBy.version, m_placedBy.process}};
        m_supersededVersion = 0;
    }
    m_starts[first.version] = first.process;
    if (m_starts.size() > mostStarts)
        m_starts.erase(m_starts.begin());
}

void RecordLineage::wrote(const Member& record)
{
    if (!hasSamePlace(m_placedBy, record))
        m_placedBy = record;
}

void RecordLineage::supersede(const Member& record)
{
    m_supersededVersion = std::max(m_supersededVersion, record.version - record.raisedByOthers);
}

bool RecordLineage::lacks(const Member& record) const
{
    const quint64 written = record.version - record.raisedByOthers;
    const auto nextStart = m_starts.upper_bound(written);
    return written > m_supersededVersion && nextStart != m_starts.begin() &&
           std::prev(nextStart)->second != record.process;
}

bool RecordLineage::hasStart(quint64 process) const
{
    return std::ranges::any_of(m_starts, [process](const auto& each) { return each.second == process; });
}

void RecordLineage::encode(ByteWriter& to) const
{
    to.varint(m_starts.size());
    if (m_starts.empty())
        return;
    for (const auto& [version, process] : m_starts) {
        to.varint(version);
        to.u64(process);
    }
    to.varint(m_supersededVersion);
    ByteWriter record;
    m_placedBy.encode(record);
    to.bytes(record.result());
}

RecordLineage RecordLineage::decode(ByteReader& from)
{
    RecordLineage lineage;
    const quint64 starts = from.count(sizeof(quint64), mostStarts);
    if (starts == 0)
        return lineage;
    for (quint64 i = 0; i < starts; ++i) {
        const quint64 version = from.varint();
        lineage.m_starts[version] = from.u64();
    }
    lineage.m_supersededVersion = from.varint();
    if (const std::optional<Member> record = decodeMemberRecord(from.view(wire::maxMemberBytes)))
        lineage.m_placedBy = *record;
    else
        from.fail();
    return lineage;
}

} // namespace ringmaster
