// SPDX-License-Identifier: GPL-3.0-or-later
// Fields for the handshake and for stored entries, encoded as in messages. A failed read marks the reader and
// returns a placeholder; the caller discards the whole structure at its end.
#pragma once

#include "nodecore/base/bytes.h"
#include "nodecore/base/key.h"

#include <optional>
#include <vector>

namespace ringmaster::wire {

// Accepts only 0 and 1.
bool readFlag(ByteReader& from);

void writeOptionalKey(ByteWriter& to, const std::optional<Key>& key);
std::optional<Key> readOptionalKey(ByteReader& from);

struct Receipt;
void writeReceipts(ByteWriter& to, const std::vector<Receipt>& receipts);
std::vector<Receipt> readReceipts(ByteReader& from, quint64 most);

template <class T, class Write>
void writeList(ByteWriter& to, const std::vector<T>& list, Write writeOne)
{
    to.varint(list.size());
    for (const T& one : list)
        writeOne(one);
}

// Accepts at most `most` elements, of at least leastBytes each.
template <class T, class Read>
std::vector<T> readList(ByteReader& from, qsizetype leastBytes, quint64 most, Read readOne)
{
    const quint64 n = from.count(leastBytes, most);
    std::vector<T> list;
    list.reserve(n);
    for (quint64 i = 0; i < n && !from.failed(); ++i)
        list.push_back(readOne(from));
    return list;
}

} // namespace ringmaster::wire
