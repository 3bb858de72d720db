// SPDX-License-Identifier: GPL-3.0-or-later
// What a node reads from its store to handle a client's request or a peer's message: the rehearsals for
// KeyGate and Inbox.
#pragma once

#include "nodecore/engine/node/key_gate.h"
#include "nodecore/engine/repair/anti_entropy.h"
#include "nodecore/engine/strict/strict_keys.h"

namespace ringmaster {

struct RequestReads {
    const Replica& replica;
    const HintStore& hints;
    const PeerDirectory& peers;
    const AntiEntropy& antiEntropy;
    const strict::StrictKeys& strictKeys;

    void operator()(StoreReader& reader, const Key& key, KeyGate::Access access) const;
    void operator()(StoreReader& reader, const wire::Message& message) const;
};

} // namespace ringmaster
