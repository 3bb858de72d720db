// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/name_filter.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>

namespace ringmaster {

namespace {

constexpr size_t bitsPerName = 12;
constexpr size_t bitsPerBlock = 512;
constexpr int bitsSetPerName = 7;
constexpr quint64 oddFactor = 0x9e3779b97f4a7c15; // spreads the hash anew for the bits within a block

quint64 hashOf(Area area, QByteArrayView name)
{
    return checksumOf(name, area + 1);
}

// The upper half of the hash chooses the block, so that it needs no division.
size_t blockOf(quint64 hash, size_t blocks)
{
    return static_cast<size_t>(((hash >> 32) * blocks) >> 32);
}

// Calls visit(word, mask) for each bit of the name within its block, until it returns false.
template <class Visit>
bool eachBit(quint64 hash, Visit visit)
{
    quint64 bits = hash * oddFactor;
    for (int i = 0; i < bitsSetPerName; ++i) {
        const auto bit = static_cast<size_t>(bits >> 55); // 9 bits: 0 to 511
        if (!visit(bit / 64, quint64{1} << (bit % 64)))
            return false;
        bits <<= 9;
    }
    return true;
}

} // namespace

NameFilter::NameFilter(size_t expected)
    : m_parts{partFor(expected)}
{}

NameFilter::Part NameFilter::partFor(size_t names)
{
    const size_t blocks = std::max<size_t>(1, names * bitsPerName / bitsPerBlock);
    return {std::vector<Block>(blocks), 0, blocks * bitsPerBlock / bitsPerName};
}

bool NameFilter::contains(const Part& part, quint64 hash)
{
    const Block& block = part.blocks[blockOf(hash, part.blocks.size())];
    return eachBit(hash, [&](size_t word, quint64 mask) { return (block[word] & mask) != 0; });
}

void NameFilter::add(Area area, QByteArrayView name)
{
    const quint64 hash = hashOf(area, name);
    const bool isKnown =
        std::any_of(m_parts.begin(), m_parts.end(), [&](const Part& part) { return contains(part, hash); });
    if (isKnown)
        return;
    if (m_parts.back().names >= m_parts.back().capacity)
        m_parts.push_back(partFor(2 * m_parts.back().capacity));
    Part& part = m_parts.back();
    ++part.names;
    ++m_names;
    Block& block = part.blocks[blockOf(hash, part.blocks.size())];
    eachBit(hash, [&](size_t word, quint64 mask) {
        block[word] |= mask;
        return true;
    });
}

bool NameFilter::mayContain(Area area, QByteArrayView name) const
{
    const quint64 hash = hashOf(area, name);
    if (isMutant(Mutant::FilterForgetsKeys) && isSlot(area) && hash % 8 == 0)
        return false;
    return std::any_of(m_parts.begin(), m_parts.end(),
                       [&](const Part& part) { return contains(part, hash); });
}

size_t NameFilter::bytes() const
{
    size_t bytes = 0;
    for (const Part& part : m_parts)
        bytes += part.blocks.size() * sizeof(Block);
    return bytes;
}

} // namespace ringmaster
