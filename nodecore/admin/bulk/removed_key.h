// SPDX-License-Identifier: GPL-3.0-or-later
// What a delete has removed from one key. A receipt has one such line for each key, and no values:
//
//   {"key": "k", "removed": [{"dot": "<actor>:<counter>", "expires_ms": 1800000000000}]}
//
// key_base64 stands for a key that is not UTF-8. A value that does not expire has no expires_ms. A counter,
// a set or a map also has "digest", because replicas may have joined different states under its dot.
//
// A line is written before its delete. Of the lines about one key, only the last counts.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>
#include <QList>
#include <QString>

namespace ringmaster {

struct RemovedValue {
    QString dot;
    qint64 expiresMs = 0; // since the epoch, by the clock of the program that deleted the value; 0: never
    QString digest = {};  // empty: the dot names the value
    friend bool operator==(const RemovedValue&, const RemovedValue&) = default;
};

struct RemovedKey {
    QByteArray key;
    QList<RemovedValue> values = {};
    friend bool operator==(const RemovedKey&, const RemovedKey&) = default;
};

QString digestOfRemoved(const QByteArray& value);

// Returns the line with its line end.
QByteArray receiptLine(const RemovedKey& removed);
// Returns Malformed unless the line has a valid key and at least one dot.
[[nodiscard]] Result<RemovedKey> removedKeyFrom(const QByteArray& line);

} // namespace ringmaster
