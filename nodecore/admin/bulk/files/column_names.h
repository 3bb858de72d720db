// SPDX-License-Identifier: GPL-3.0-or-later
// Finds columns and fields by name.
#pragma once

#include <QByteArrayList>
#include <QStringList>

namespace ringmaster {

// "Item No." and "item_no" both become "itemno".
QString plainName(const QByteArray& name);
// Returns the index of the first of `wanted` that is among the names; -1 if none is.
qsizetype columnNamed(const QByteArrayList& names, const QStringList& wanted);
// For messages: "id, name, price".
QString nameList(const QByteArrayList& names);

} // namespace ringmaster
