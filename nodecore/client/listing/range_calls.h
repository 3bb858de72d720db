// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for keys in order, and manages the indexes that this needs. The callbacks follow the rules of
// NodeClient.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/protocol/answers/indexes.h"
#include "nodecore/protocol/words/range_words.h"

#include <optional>

namespace ringmaster {

struct ClientRange {
    QByteArray prefix = {};
    QByteArray start = {}; // inclusive
    QByteArray end = {};   // exclusive; empty: no bound
    KeyOrder order = KeyOrder::Ascending;
    RangeRequest::Detail detail = RangeRequest::Detail::Values;
    std::optional<int> limit = {}; // of the page, at most maxRangeItems
    std::optional<int> quorum = {};
    QString cursor = {};
};

struct ClientRangePage {
    struct Item {
        Key key;
        ClientValue value = {}; // only with Detail::Values; without a quorum
    };
    QList<Item> items;
    int count = 0;
    QString nextCursor; // empty on the last page; any other page may be short or empty
};

void readRange(NodeClient& client, const ClientRange& range, QObject* context,
               ClientCallback<ClientRangePage> done);

using IndexesCallback = ClientCallback<QList<ClientIndex>>;

// Each answers with all indexes. A change returns at once, and the members then follow it.
void listIndexes(NodeClient& client, QObject* context, IndexesCallback done);
void addIndex(NodeClient& client, const QByteArray& prefix, QObject* context, IndexesCallback done);
void removeIndex(NodeClient& client, const QByteArray& prefix, QObject* context, IndexesCallback done);

} // namespace ringmaster
