// SPDX-License-Identifier: GPL-3.0-or-later
// The stored Bloom filter of a segment. A key sets 8 bits within 32 bytes, so a look-up reads one or two
// cache lines (Apple, "Split block Bloom filters", 2021). It takes 24 bits a key.
#pragma once

#include "nodecore/io/sqlite/segments/place.h"

#include <span>

namespace ringmaster::segments {

// It must never change, because filters are stored.
quint64 filterHashOf(Place place);

QByteArray filterOf(std::span<const quint64> hashes);
bool isFilter(QByteArrayView bytes);
// False if the hash was certainly not among those of filterOf().
bool mayContain(QByteArrayView filter, quint64 hash);

} // namespace ringmaster::segments
