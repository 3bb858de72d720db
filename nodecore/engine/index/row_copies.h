// SPDX-License-Identifier: GPL-3.0-or-later
// The sibling sets that members have sent with their names. Where these agree, they are the answer that a
// read would have given, and a range needs no read. Any doubt is left to a read, which also repairs. A plain
// value.
#pragma once

#include "nodecore/engine/index/index_ports.h"

#include <QHash>
#include <QVarLengthArray>

#include <optional>

namespace ringmaster {

class RowCopies {
public:
    void add(NodeId from, const wire::NamesReply& reply);
    // Call when the round ends. Keeps the copies of ordinary keys on which a read quorum of primaries agrees.
    void keepAgreed(const IndexPorts& ports, const RequestOptions& options);
    // Returns nothing if the key has to be read.
    std::optional<SiblingSet> valueOf(const Key& key, WallTime now) const;
    bool isKnownToExist(const Key& key) const { return m_copies.value(key).set == wire::lastingValueMark; }

private:
    struct Copy {
        QByteArray set; // empty: a holder has sent none, or another one
        QVarLengthArray<NodeId, 3> holders;
    };

    QHash<Key, Copy> m_copies;
    QVarLengthArray<NodeId, 8> m_answered;
};

} // namespace ringmaster
