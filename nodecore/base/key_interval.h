// SPDX-License-Identifier: GPL-3.0-or-later
// A stretch of keys in the order of their unsigned bytes. Its bounds are any bytes, and need not be keys.
#pragma once

#include <QByteArray>
#include <QByteArrayList>

#include <optional>

namespace ringmaster {

enum class KeyOrder : quint8 { Ascending, Descending };

inline bool comesBefore(KeyOrder order, QByteArrayView one, QByteArrayView other)
{
    return order == KeyOrder::Ascending ? one < other : other < one;
}

struct KeyInterval {
    QByteArray start = {};              // inclusive
    std::optional<QByteArray> end = {}; // exclusive; nothing: no bound

    static KeyInterval withPrefix(const QByteArray& prefix);

    bool isEmpty() const { return end && *end <= start; }
    bool contains(QByteArrayView key) const
    {
        return QByteArrayView(start) <= key && (!end || key < QByteArrayView(*end));
    }
    KeyInterval intersected(const KeyInterval& other) const;
    // Returns what is left for a walk in this order that has passed the key.
    KeyInterval after(const QByteArray& key, KeyOrder order) const;
    // Returns the longest prefix that all keys of the interval share. REQUIRES: !isEmpty().
    QByteArray commonPrefix() const;

    friend bool operator==(const KeyInterval&, const KeyInterval&) = default;
};

bool startsWithAny(QByteArrayView key, const QByteArrayList& prefixes);

} // namespace ringmaster
