// SPDX-License-Identifier: GPL-3.0-or-later
// This node's own changes of the ring: it joins, leaves, moves, and cancels such a change.
#pragma once

#include "nodecore/engine/membership/changes/joining.h"

#include <functional>

namespace ringmaster {

class OwnChanges {
public:
    struct Questions {
        std::function<bool()> holdsNothing;     // no object and no hint, durable or not
        std::function<bool()> knowsWhatItHolds; // the store's slot summaries have been verified
    };

    // All references must outlive this object.
    OwnChanges(MemberRecords& records, const ClusterPicture& picture, const ChangeObjections& objections,
               Replacement& replacement, Joining& joining, Store& store, Log& log, Questions questions)
        : m_records(records)
        , m_picture(picture)
        , m_objections(objections)
        , m_replacement(replacement)
        , m_joining(joining)
        , m_store(store)
        , m_log(log)
        , m_questions(std::move(questions))
    {}

    // See RingChangeService.
    [[nodiscard]] Result<void> join(std::vector<Slot> tokens, Force force);
    [[nodiscard]] Result<void> leave(Force force);
    [[nodiscard]] Result<void> move(std::vector<Slot> tokens);
    [[nodiscard]] Result<void> cancel();
    bool isUnderWay() const; // a change that cancel() can undo

    // Judges a leave again when its turn has come, and cancels it if its consequence has become unacceptable:
    // members that ask to leave at the same moment are each accepted by a ring that still has the others.
    // Call it when the rings may have changed.
    void reconsiderLeave();
    // Ends this node's change. Call it when every receiving node has its data.
    void finish();
    // Changes LEAVING to LEFT once this node holds nothing. Call it periodically.
    void endLeavingIfEmpty();
    // Call this when this node is REMOVED and holds nothing any more. The other members learn of it after the
    // commit.
    void returnedAllData();

private:
    [[nodiscard]] Result<void> judgeLeave() const;

    MemberRecords& m_records;
    const ClusterPicture& m_picture;
    const ChangeObjections& m_objections;
    Replacement& m_replacement;
    Joining& m_joining;
    Store& m_store;
    Log& m_log;
    Questions m_questions;
    bool m_isCheckingEmpty = false;
    quint64 m_acceptedFor = 0; // digest of the rings for which the leave was last judged
};

} // namespace ringmaster
