// SPDX-License-Identifier: GPL-3.0-or-later
// What the usual names of columns and fields say about their contents. Pure.
#pragma once

#include <QByteArrayList>
#include <QString>

namespace ringmaster {

enum class ColumnKind {
    Unknown,
    Key,
    Value,
    Identifier, // sku, user_id
    Name,       // product, email: often unique
    Content,    // price, description: never a key
    Other,      // status, date
};

struct ColumnMeaning {
    ColumnKind kind = ColumnKind::Unknown;
    QString word = {}; // in English, so "Prix" and "price" have the same one
};

ColumnMeaning meaningOf(const QByteArray& name);

// candidates: indexes into names.
//
// Returns the first candidate that is named like a key or an identifier; -1 if none is.
qsizetype identifierAmong(const QByteArrayList& names, const QList<qsizetype>& candidates);
// Returns the first candidate, unless its name shows that it holds no keys and another name shows keys, as in
// "price,sku". REQUIRES: there is a candidate.
qsizetype likelyKeyAmong(const QByteArrayList& names, const QList<qsizetype>& candidates);

} // namespace ringmaster
