// SPDX-License-Identifier: GPL-3.0-or-later
// All member records that a node knows, including its own, and the cluster's settings.
//
// Each node writes its own record and raises its version with every change. Other members write it only to
// remove the member, to cancel that, or to write it off. When two records of a member are merged, a
// written-off record wins over REMOVED, and REMOVED over any other state; then the larger version wins, then
// the larger encoding. This is a total order, so tables merge to the same result in any order, and equal
// tables have equal digests. (Removals that oppose each other are not merged; see
// rules/opposing_removals.h.)
#pragma once

#include "nodecore/base/result.h"
#include "nodecore/engine/membership/table/cluster_settings.h"
#include "nodecore/engine/membership/table/member.h"
#include "nodecore/engine/ring/ring_view.h"

#include <map>
#include <optional>
#include <set>

namespace ringmaster {

class MemberTable {
public:
    // Returns true if the record was new, newer or REMOVED. Two different records may have the same version
    // if the node lost its disk and counted again from the start; the larger encoding then wins, on every
    // node alike.
    bool merge(const Member& member);

    // Replaces the existing record unconditionally (rules/opposing_removals.h).
    void restore(const Member& member);

    const Member* find(NodeId id) const; // null if unknown; valid until the next merge
    const std::map<NodeId, Member>& members() const { return m_members; }
    // Returns the record of this name with the highest generation; the others were removed. Null if unknown.
    const Member* latestNamed(const QString& name) const;
    // Covers the records and the settings.
    quint64 digest() const;

    const ClusterSettings& settings() const { return m_settings; }
    // Returns true if the settings were newer.
    bool takeSettings(const ClusterSettings& settings);
    // Replaces the settings whatever their version is. Returns false if they are equal.
    bool restoreSettings(const ClusterSettings& settings);
    // Returns true if the next ring differs only by its settings. Removals come before such a change, which
    // would otherwise wait forever for a member that is gone; all other changes of the ring come after it.
    bool isChangingSettings() const;
    // Returns the member that ends this change: the one that began it or, if it has left the ring, the ring
    // member with the smallest id.
    NodeId settingsChanger() const;

    // Returns the members whose tokens count now: READY and LEAVING.
    std::vector<RingMember> ringMembers() const;
    // Returns the members whose changes lead to the next ring. These are all members that are being removed.
    // If there are none, it is nobody while the settings change, otherwise the changing member with the
    // smallest id. Changes that began at the same moment follow one after another: if two of them ended
    // separately, there would be a ring in between for which no data was copied. (Removals can end
    // separately, because a living replica of the ring in between is also one of the final ring.)
    std::set<NodeId> changersNow() const;
    // Returns the members whose tokens count after these changes.
    std::vector<RingMember> nextRingMembers() const;
    RingView rings() const;
    // Equal if the same records and settings lead from the same ring to the same next ring.
    quint64 changesDigest() const;

    std::vector<QByteArray> encodedRecords() const;
    QByteArray encoded() const;
    [[nodiscard]] static Result<MemberTable> decode(QByteArrayView bytes);

private:
    void set(const Member& member);
    quint64 hashOf(const Member& member) const;

    std::map<NodeId, Member> m_members;
    // Computed when they are first needed: most tables are only merged into another one.
    mutable std::map<NodeId, quint64> m_hashes;
    mutable std::optional<quint64> m_digest; // exclusive or of all hashes
    ClusterSettings m_settings;
};

// Decodes a single record, in the format in which members exchange it.
std::optional<Member> decodeMemberRecord(QByteArrayView bytes);

} // namespace ringmaster
