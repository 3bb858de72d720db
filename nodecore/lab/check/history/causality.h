// SPDX-License-Identifier: GPL-3.0-or-later
// Derives from a history which operations each write and each answer had seen, directly or through the writes
// they were based on.
//
// A value identifies its write. A tombstone identifies its delete only if the delete was acknowledged with
// its dot; any other tombstone can come from any delete of the key that may exist. So the result has two
// sets: operations that were certainly seen, and operations that may have been seen.
//
// A write that replaces every version of its coordinator's copy has seen what the context of its answer
// covers. If it was not answered, it may have seen any write of the key that began before each of its dots
// was read.
//
// For a trimmed context, only its remaining entries and the siblings of the answer count as certainly seen.
#pragma once

#include "nodecore/lab/check/history/history.h"

namespace ringmaster::history {

class Causality {
public:
    explicit Causality(const History& history);

    struct Knowledge {
        OpSet surely;
        OpSet maybe;
    };
    // What the client had seen when it sent the write; without the write itself.
    const Knowledge& behind(OpId write) const { return m_behind[size_t(write)]; }
    // The operations in an answer, and everything that their authors had seen.
    const Knowledge& shownBy(OpId answered) const { return m_shown[size_t(answered)]; }

private:
    Knowledge behindWrite(const Operation& write) const;
    Knowledge behindReplacement(const Operation& write) const;
    void learnAncestors(const Operation& replacement);
    void learnAnswer(const Operation& operation);
    void learnTombstone(const Operation& reader, const Seen& seen, Knowledge& shown);

    const History& m_history;
    std::vector<Knowledge> m_behind; // by OpId
    std::vector<Knowledge> m_shown;  // by OpId
    std::vector<OpSet> m_siblings;   // by OpId: the operations that an answer certainly contains
    std::vector<std::optional<Label>>
        m_dots; // by OpId: from its own answer, or from one that shows its value
    // Acknowledged deletes by key and dot: each key has its own counters.
    std::map<std::pair<QByteArray, Label>, OpId> m_deletes;
};

} // namespace ringmaster::history
