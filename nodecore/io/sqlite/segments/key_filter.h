// SPDX-License-Identifier: GPL-3.0-or-later
// The Bloom filter that segments store, and that NameFilter keeps in memory. A key sets 8 bits within 32
// bytes, so a look-up reads one or two cache lines (Apple, "Split block Bloom filters", 2021).
#pragma once

#include "nodecore/io/sqlite/segments/place.h"

#include <span>

namespace ringmaster::segments {

// It must never change, because filters are stored.
quint64 filterHashOf(Place place);

// Returns a filter of at least that size.
QByteArray emptyFilter(qsizetype bits);
void addToFilter(QByteArray& filter, quint64 hash);
// Returns the filter of a segment, which takes 24 bits a key.
QByteArray filterOf(std::span<const quint64> hashes);
bool isFilter(QByteArrayView bytes);
// False if the hash was certainly not added.
bool mayContain(QByteArrayView filter, quint64 hash);
// Starts to load what mayContain() will read.
void prefetchBucket(QByteArrayView filter, quint64 hash);

} // namespace ringmaster::segments
