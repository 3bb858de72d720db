// SPDX-License-Identifier: GPL-3.0-or-later
// What a row of a table says about a key: the beginning of its value, its size and expiry, and the copies.
#pragma once

#include "nodecore/client/node_client.h"

namespace ringmaster {

struct KeySummary {
    static constexpr int previewBytes = 256;

    ClientPlacement placement;
    int siblings = 0;            // of all copies merged; 0 if there is no value
    qint64 bytes = 0;            // of all values together
    QByteArray preview = {};     // the beginning of the first value
    std::chrono::seconds ttl{0}; // the time that the first value has left; 0: it does not expire
    QByteArray contentType = {}; // of the first value
    QStringList behind = {};     // the replicas that lack a version that another one has

    // True if the key is known to be deleted or expired, or if no replica holds it.
    bool isAbsent() const;
};

// Asks for the key's placement, which transfers no whole value to this program, and repairs nothing. The
// rules of NodeClient's callbacks hold.
void askKeySummary(NodeClient& client, const Key& key, QObject* context, ClientCallback<KeySummary> done);

} // namespace ringmaster
