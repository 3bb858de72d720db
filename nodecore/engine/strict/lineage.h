// SPDX-License-Identifier: GPL-3.0-or-later
// What a decided version remembers of its ancestors, in its metadata: who has proposed them, and the receipts
// of the named writes. From it a proposer learns what became of its earlier attempt, and a retry whether its
// first attempt has taken effect. A plain value.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/storage/replica/set_merger.h"
#include "nodecore/engine/wire/strict_messages.h"

#include <optional>
#include <span>
#include <vector>

namespace ringmaster::strict {

// Returns Receipt::name for a write with an idempotency id.
quint64 receiptNameOf(const PutRequest& write);
// Has no name unless the write has an idempotency id.
wire::Receipt receiptOf(const PutRequest& write, quint64 version);
// False if the id was used for another write.
bool isReceiptFor(const wire::Receipt& receipt, const PutRequest& write);

class Lineage {
public:
    static constexpr size_t maxReceipts = 64;
    static constexpr size_t maxProposers = 16;

    [[nodiscard]] static Result<Lineage> in(QByteArrayView metadata);
    // For a key whose decided versions up to this number were replaced by an ordinary write.
    static Lineage lostUpTo(quint64 version);
    QByteArray addedTo(QByteArrayView metadata) const;

    const std::vector<wire::Receipt>& receipts() const { return m_receipts; } // oldest first
    // Returns the earlier receipt with the same name, or null. recalled: receipts that the lineage may have
    // dropped.
    const wire::Receipt* find(const wire::Receipt& receipt, std::span<const wire::Receipt> recalled) const;
    // Ignores a receipt without a name.
    void add(const wire::Receipt& receipt);

    void proposedBy(NodeId proposer, quint64 version);
    // Returns the latest of the version's ancestors, itself included, that the node has proposed; 0 if there
    // is none from `since` on. Returns nothing if the lineage does not reach back that far.
    std::optional<quint64> lastProposedBy(NodeId proposer, quint64 since) const;

private:
    struct Proposed {
        NodeId by; // none: the lineage begins after this version
        quint64 version = 0;
    };

    std::vector<Proposed> m_proposers; // oldest first, each node once
    std::vector<wire::Receipt> m_receipts;
};

// What a voter must know of a proposal, for any kind of key.
struct ProposalContents {
    DecodedSet decoded;
    Lineage lineage;
};
// Returns Damaged unless the bytes are a sound set that a majority may have decided.
[[nodiscard]] Result<ProposalContents> contentsOfProposal(const Key& key, const QByteArray& set);

} // namespace ringmaster::strict
