// SPDX-License-Identifier: GPL-3.0-or-later
// Reads all that a store holds for clients, a page at a time: objects, hints, and the open votes of strict
// keys. An acknowledged write may exist only as such votes.
#pragma once

#include "nodecore/engine/storage/replica.h"
#include "nodecore/engine/storage/store.h"

#include <map>
#include <optional>
#include <vector>

namespace ringmaster {

class SetAsideReader {
public:
    struct Page {
        std::vector<ReceivedSet> sets; // each key once; no reserved key
        // Open votes, each in place of its key's object. They may never have been decided.
        std::vector<ReceivedSet> votes;
        quint64 unreadable = 0; // damaged hints and votes
    };

    // The store must outlive this object, and must not change.
    explicit SetAsideReader(Store& store)
        : m_store(store)
    {}

    bool atEnd() const { return m_stage == Stage::End; }
    // A page may be empty without being the last. REQUIRES: !atEnd()
    [[nodiscard]] Result<Page> next();

private:
    enum class Stage : quint8 { LoadingVotes, Objects, Hints, Votes, End };

    [[nodiscard]] Result<void> loadVotes(Page& page);
    [[nodiscard]] Result<void> readObjects(Page& page);
    [[nodiscard]] Result<void> readHints(Page& page);
    void takeVotes(Page& page);

    Store& m_store;
    Stage m_stage = Stage::LoadingVotes;
    QByteArray m_lastVote;
    ObjectCursor m_nextObject;
    QByteArray m_lastHint;
    std::map<Key, QByteArray> m_votes; // their sets
};

// Returns the number of objects, hints and open votes. A store without any can be deleted.
[[nodiscard]] Result<quint64> recordsOfClientsIn(Store& store);

} // namespace ringmaster
