// SPDX-License-Identifier: GPL-3.0-or-later
// The versions of one key, superseded ones included, and who had seen what when writing: the causality graph
// of the key. Plain values; see /api/v1/history/{key} in resources/manual/clients/http-api.md.
#pragma once

#include "nodecore/protocol/whole_value.h"

#include <QByteArray>
#include <QList>
#include <QMap>
#include <QString>

#include <chrono>
#include <optional>

namespace ringmaster {

struct ClientVersion {
    QString dot; // "<actor>:counter"
    QByteArray value;
    bool deleted = false;
    qint64 writtenMs = 0;
    // What the writer had seen: the largest counter by actor. std::nullopt: not known.
    std::optional<QMap<QString, quint64>> seen;
    // By the clock of the node that superseded it; std::nullopt: the version is a present sibling.
    std::optional<qint64> supersededMs;
    std::chrono::seconds ttl{0}; // the whole TTL that it was written with; 0: none
    QByteArray contentType = {};

    WholeValue whole() const { return {.bytes = value, .contentType = contentType, .ttl = ttl}; }
    friend bool operator==(const ClientVersion&, const ClientVersion&) = default;
};

struct ClientKeyHistory {
    QString node;
    int keeps = 0;                 // superseded versions of a key that the node keeps; 0: none
    QList<ClientVersion> versions; // present siblings, then superseded versions, the latest first
};

// Whether the writer of `later` had seen `earlier`. False where later does not say.
bool hadSeen(const ClientVersion& later, const ClientVersion& earlier);

// One list from the answers of several replicas, the latest write first. A version that one replica has
// superseded is superseded.
QList<ClientVersion> mergedHistory(const QList<ClientKeyHistory>& answers);

} // namespace ringmaster
