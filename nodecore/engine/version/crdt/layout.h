// SPDX-License-Identifier: GPL-3.0-or-later
// The two ways in which a state encodes the dots of its entries.
#pragma once

#include <QByteArrayView>

namespace ringmaster::crdt {

enum class Layout : quint8 {
    Ages,     // relative to the state's vector, so an update changes every entry. For peer protocol 12
    Counters, // an update leaves the bytes of other entries as they are
};

// The bytes are an encoded state; this reads only the first one.
Layout layoutOf(QByteArrayView state);

} // namespace ringmaster::crdt
