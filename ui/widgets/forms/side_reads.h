// SPDX-License-Identifier: GPL-3.0-or-later
// The Write form's own reads, which ask the side of a split that the form writes to. GUI thread.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/session/key_value_port.h"
#include "ui/widgets/forms/key_answer.h"

#include <QHash>

namespace ringmaster {

class ClusterSource;

// through: the chosen node; empty for any. A strict key is read on the side that decides it.
[[nodiscard]] PendingCall readOnSide(ClusterSource& source, const ClusterFacts& facts, const QString& through,
                                     const Key& key, ClientCallback<ClientValue> done);

// For each key, what the form's first write during a split has replaced. A side without a copy cannot read
// the key, so its write starts from this version. That loses nothing, because the version is replaced
// already.
class SplitAncestors {
public:
    void noteReplaced(const KeyAnswer& answer);
    void clear() { m_byKey.clear(); }
    bool hasDot(const Key& key, const QString& dot) const;
    // Returns `read`, unless the side of `node` had no copy to answer with. Then returns the key's ancestor
    // as an answer of that node, or no value.
    ClientResult<ClientValue> completed(const Key& key, const ClientResult<ClientValue>& read,
                                        const QString& node) const;

private:
    QHash<QByteArray, KeyAnswer> m_byKey;
};

} // namespace ringmaster
