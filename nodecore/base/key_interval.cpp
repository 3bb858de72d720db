// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/base/key_interval.h"

#include <algorithm>

namespace ringmaster {

KeyInterval KeyInterval::withPrefix(const QByteArray& prefix)
{
    QByteArray end = prefix;
    while (end.endsWith('\xFF'))
        end.chop(1);
    if (end.isEmpty())
        return {prefix, std::nullopt};
    end.back() = static_cast<char>(static_cast<quint8>(end.back()) + 1);
    return {prefix, end};
}

KeyInterval KeyInterval::intersected(const KeyInterval& other) const
{
    const bool endsFirst = !other.end || (end && *end < *other.end);
    return {std::max(start, other.start), endsFirst ? end : other.end};
}

KeyInterval KeyInterval::after(const QByteArray& key, KeyOrder order) const
{
    return intersected(order == KeyOrder::Ascending ? KeyInterval{.start = key + '\0'}
                                                    : KeyInterval{.end = key});
}

QByteArray KeyInterval::commonPrefix() const
{
    qsizetype size = 0;
    if (end) {
        size = std::ranges::mismatch(start, *end).in1 - start.begin();
        if (size == start.size() || withPrefix(start.first(size + 1)).end != end)
            return start.first(size);
        ++size;
    }
    // The interval ends where that prefix does, and no byte follows 0xFF.
    while (size < start.size() && start[size] == '\xFF')
        ++size;
    return start.first(size);
}

bool startsWithAny(QByteArrayView key, const QByteArrayList& prefixes)
{
    return std::ranges::any_of(
        prefixes, [key](const QByteArray& prefix) { return prefix.isEmpty() || key.startsWith(prefix); });
}

} // namespace ringmaster
