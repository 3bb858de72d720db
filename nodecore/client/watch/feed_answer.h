// SPDX-License-Identifier: GPL-3.0-or-later
// The answer to a long poll of a node's change feed (resources/manual/clients/changes.md), as values. Pure.
#pragma once

#include "nodecore/client/client_json.h"

namespace ringmaster {

// A key with all its siblings, as one commit of one node has left it.
struct ClientKeyChange {
    QByteArray key;
    QList<ClientSibling> siblings;
    QStringList expiries = {}; // the dots of the tombstones that a node wrote because a TTL was over
};

struct ClientFeedPage {
    QString node;
    QList<ClientKeyChange> changes;
    QString token; // for the next request
    bool hasMore = false;
};

Parsed<ClientFeedPage> feedPageFrom(const QJsonObject& object);
// Reads the body of the error "too_far_behind", as a page without changes.
Parsed<ClientFeedPage> feedGapFrom(const QJsonObject& object);

} // namespace ringmaster
