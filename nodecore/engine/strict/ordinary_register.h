// SPDX-License-Identifier: GPL-3.0-or-later
// The state of an ordinary key within a decision, and what each conditional write does to it. Pure, except
// for the stamps.
//
// The state is a whole sibling set: the latest proposal, merged with the copies of a majority. A write
// replaces all of it by one version of the cluster's majority actor. That version is an overwrite, and has
// the lineage.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/strict/clocks.h"
#include "nodecore/engine/strict/lineage.h"
#include "nodecore/engine/version/hybrid_clock.h"

#include <span>

namespace ringmaster::strict {

// Returns the ballot under which an encoded set of an ordinary key was last decided; 0 if it never was.
quint64 ballotIn(QByteArrayView set);

// The node that proposes.
struct Author {
    NodeId id;
    ActorId actor; // see majorityActorOf()
    HybridClock& stamps;
    bool notesSeen = false; // see version/seen.h
    MonoTime now;
    MonoTime lastLoss; // of a link, or the start of the node
};

class OrdinaryRegister {
public:
    // set: empty for a key that was never written, or was reaped. author must outlive the result.
    [[nodiscard]] static Result<OrdinaryRegister> decode(const Key& key, QByteArrayView set,
                                                         const Author& author);
    // The set as a proposal under this ballot, which is at least version().
    QByteArray encodedFor(quint64 ballot) const;

    quint64 version() const;
    const Lineage& lineage() const { return m_lineage; }

    // These two: as in Register.
    SiblingSet shown(const Clocks& clocks) const;
    RequestResult<PutResponse> apply(const PutRequest& write, quint64 version, const Clocks& clocks,
                                     std::span<const wire::Receipt> recalled);

private:
    OrdinaryRegister(Key key, const Author& author)
        : m_key(std::move(key))
        , m_author(&author)
    {}
    // Changes nothing if it fails.
    Result<PutResponse> change(const PutRequest& write, const wire::Receipt& receipt, const Clocks& clocks);
    RequestResult<PutResponse> repeat(const PutRequest& write, const wire::Receipt& receipt,
                                      const Clocks& clocks) const;

    Key m_key;
    const Author* m_author;
    SiblingSet m_set;
    Lineage m_lineage;
};

} // namespace ringmaster::strict
