// SPDX-License-Identifier: GPL-3.0-or-later
// What one node shows of its replica: hash trees, copies, tombstones, hot and large keys. Plain values; see
// resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/client/node_client.h"
#include "nodecore/engine/node/inspection/space_saving.h"
#include "nodecore/engine/storage/hash_tree.h"
#include "nodecore/protocol/words/inspection_words.h"

#include <QMap>

namespace ringmaster {

// The part of a hash tree that leads from its root to one slot.
struct ClientTreePath {
    struct Branch {
        QString hash; // 16 hexadecimal digits
        qint64 objects = 0;
        friend bool operator==(const Branch&, const Branch&) = default;
    };
    Branch root;
    // children[level]: those of the slot's ancestor on that level. The last ones are slots.
    std::array<std::array<Branch, HashTree::fanOut>, HashTree::leafLevel> children;
    bool reachesPeer = false;
};

// The versions of a key on one node, without their values.
struct ClientCopy {
    QByteArray key;
    Slot slot;
    QString hash;
    QList<ClientSibling> siblings; // empty: the node has no copy, or see `error`
    QMap<QString, quint64> clock;  // everything that the copy has seen: the largest counter by actor
    QString error;                 // why the copy cannot be shown
};

// Returns true if a merge with this copy discards the version: the copy has seen it, and holds it no more.
bool hasSuperseded(const ClientCopy& copy, const QString& dot);

// Where a listing continues.
struct ClientNextPage {
    QString cursor; // empty after the last page
    int slot = 0;   // slotCount after the last page
};

struct ClientCopiesPage {
    QList<ClientCopy> copies; // by slot and key
    ClientNextPage next;
};

struct ClientKeySize {
    QByteArray key;
    qint64 bytes = 0;
    qint64 siblings = 0;
};

struct ClientLargestPage {
    QList<ClientKeySize> byBytes;
    QList<ClientKeySize> bySiblings;
    ClientNextPage next;
};

struct ClientHotSpots {
    qint64 coveredMs = 0;
    FrequentItems<QByteArray> keys;
    FrequentItems<Slot> slots;
};

// One member's part in the removal of a key's tombstone.
struct ClientReapState {
    struct Progress {
        ApiWord<ReapStage> stage;
        qint64 timeLeftMs = 0;
        qint64 afterMs = 0;
        qint64 quietMs = 0;
        QStringList notVoted;
    };
    ClientCopy copy;
    ClientCopy hinted; // has no key and no hash
    QStringList voters;
    QString view;
    bool wouldVote = false;
    QString cannotVote;
    std::optional<Progress> progress; // only from the key's leader
};

} // namespace ringmaster
