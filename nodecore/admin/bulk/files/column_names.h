// SPDX-License-Identifier: GPL-3.0-or-later
// Finds columns and fields by name, and reads those that hold an expiry.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArrayList>

#include <chrono>
#include <optional>

namespace ringmaster {

// "Item No." and "item_no" both become "itemno".
QString plainName(const QByteArray& name);
// Returns the index of the first of `wanted` that is among the names; -1 if none is.
qsizetype columnNamed(const QByteArrayList& names, const QStringList& wanted);
// For messages: "id, name, price".
QString nameList(const QByteArrayList& names);

// The name tells the unit: "ttl", "ttl_ms", "expires_at" and the like.
bool namesExpiry(const QByteArray& name);
// Returns the time left: 0 if the text says "never", and a negative time if it has passed.
[[nodiscard]] Result<std::chrono::seconds> ttlInColumn(const QByteArray& name, const QByteArray& text);

} // namespace ringmaster
