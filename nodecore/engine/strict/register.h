// SPDX-License-Identifier: GPL-3.0-or-later
// The state of one strict key, and what each request does to it. Pure.
//
// A register is stored and sent as a sibling set with one version of strictActor. That version's metadata has
// the lineage, from which a retry learns whether its first attempt has taken effect.
#pragma once

#include "nodecore/engine/request/client_request.h"
#include "nodecore/engine/strict/clocks.h"
#include "nodecore/engine/strict/lineage.h"
#include "nodecore/engine/version/crdt/marks.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <optional>
#include <span>
#include <utility>
#include <vector>

namespace ringmaster::strict {

// Returns the number of the strict version in an encoded set, without verifying it; 0 if there is none.
quint64 versionIn(QByteArrayView set);
class Register {
public:
    // set: empty for a key that was never written, or was reaped.
    [[nodiscard]] static Result<Register> decode(const Key& key, QByteArrayView set);
    QByteArray encoded() const;

    quint64 version() const { return m_version; }
    bool hasValue() const { return m_value.has_value(); }
    const Lineage& lineage() const { return m_lineage; }

    // Removes the value if its TTL is over. If so, returns true, and the register needs a new number.
    bool expire(const Clocks& clocks);
    // Only for a register without a value, whose number no read shows.
    void renumber(quint64 version) { m_version = version; }

    // What a read returns. Call expire() first.
    SiblingSet shown(const Clocks& clocks) const;
    // Gives the register the number `version` if the write changes it. recalled: receipts that the lineage
    // may have dropped.
    RequestResult<PutResponse> apply(const PutRequest& write, quint64 version, const Clocks& clocks,
                                     std::span<const wire::Receipt> recalled);

    // Notes in the lineage that this node proposes the present version.
    void proposedBy(NodeId proposer) { m_lineage.proposedBy(proposer, m_version); }

private:
    explicit Register(Key key)
        : m_key(std::move(key))
    {}

    bool meetsConditionsOf(const PutRequest& write) const;
    Result<qint64> sumWith(qint64 increment) const;
    // Each sets the receipt's sum, and changes nothing if it fails.
    Result<void> change(const PutRequest& write, wire::Receipt& receipt, const Clocks& clocks);
    Result<void> update(const PutRequest& write, const crdt::Update& update, wire::Receipt& receipt,
                        const Clocks& clocks);
    void assign(const PutRequest& write, const wire::Receipt& receipt, const Clocks& clocks);
    void beginTtl(const PutRequest& write, const Clocks& clocks);
    void keepExpiry(const Clocks& clocks);
    QByteArray valueMetadata() const;
    VersionVector marked(const VersionVector& context) const;
    PutResponse response(const Clocks& clocks) const;
    RequestResult<PutResponse> repeat(const PutRequest& write, const wire::Receipt& receipt,
                                      const Clocks& clocks) const;

    Key m_key;
    quint64 m_version = 0;
    SiblingSet::Content m_value;
    WallTime m_written;
    Ttl m_ttl = noTtl;
    QByteArray m_contentType;
    std::optional<crdt::Label> m_label; // if the value is a state
    bool m_hasExpired = false;
    VersionVector m_replaced; // tombstones from the time before the key was strict
    Lineage m_lineage;
};

} // namespace ringmaster::strict
