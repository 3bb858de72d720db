// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/name_filter.h"

#include "nodecore/io/sqlite/segments/key_filter.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t bitsPerName = 12;

size_t capacityOfFilter(const QByteArray& filter)
{
    return 8 * static_cast<size_t>(filter.size()) / bitsPerName;
}

} // namespace

NameFilter::NameFilter(size_t expected)
{
    addPart(expected);
}

void NameFilter::addPart(size_t names)
{
    m_parts.push_back(segments::emptyFilter(static_cast<qsizetype>(names * bitsPerName)));
    m_capacity += capacityOfFilter(m_parts.back());
}

bool NameFilter::contains(quint64 hash) const
{
    return std::ranges::any_of(m_parts,
                               [hash](const QByteArray& part) { return segments::mayContain(part, hash); });
}

void NameFilter::add(Area area, QByteArrayView name)
{
    const quint64 hash = segments::filterHashOf({area, name});
    if (contains(hash))
        return;
    if (++m_names > m_capacity)
        addPart(2 * capacityOfFilter(m_parts.back()));
    segments::addToFilter(m_parts.back(), hash);
}

bool NameFilter::mayContain(Area area, QByteArrayView name) const
{
    return contains(segments::filterHashOf({area, name}));
}

size_t NameFilter::bytes() const
{
    size_t bytes = 0;
    for (const QByteArray& part : m_parts)
        bytes += static_cast<size_t>(part.size());
    return bytes;
}

} // namespace ringmaster
