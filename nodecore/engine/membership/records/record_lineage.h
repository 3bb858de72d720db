// SPDX-License-Identifier: GPL-3.0-or-later
// Which start of this store wrote which versions of its node's member record. A plain value.
//
// A restored store counts versions again that the node has used before, and each start raises the version.
// So the larger version may have the older tokens. The lineage recognises a record that this store did not
// write, whatever its version is.
#pragma once

#include "nodecore/engine/membership/table/member.h"

#include <map>

namespace ringmaster {

// Returns true if both records give their member the same state, tokens and target.
bool hasSamePlace(const Member& one, const Member& other);

class RecordLineage {
public:
    // Only versions decide about records from before this many starts.
    static constexpr size_t mostStarts = 256;

    // found: the record in the store; null in a new store. first: the first record of this start. The lineage
    // begins anew if it does not lead to `found`, as after a release that keeps no lineage.
    void start(const Member* found, const Member& first);
    // Call this for each later record that the node writes.
    void wrote(const Member& record);
    // From now on, lacks() is false for this record and for earlier ones.
    void supersede(const Member& record);

    // Returns true if the node wrote the record, but this store neither contains nor supersedes it.
    bool lacks(const Member& record) const;
    bool hasStart(quint64 process) const;
    // The record with which the node took its present place. REQUIRES: start() was called.
    const Member& placedBy() const { return m_placedBy; }

    friend bool operator==(const RecordLineage&, const RecordLineage&) = default;

    void encode(ByteWriter& to) const;
    // Sets failed() on the reader if the bytes are no lineage.
    static RecordLineage decode(ByteReader& from);

private:
    std::map<quint64, quint64> m_starts; // the first version of each start, and its Member::process
    quint64 m_supersededVersion = 0;
    Member m_placedBy;
};

} // namespace ringmaster
