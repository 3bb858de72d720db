// SPDX-License-Identifier: GPL-3.0-or-later
// Protects the bytes that say where records are. Other replicas can replace a damaged value, but not these,
// so a seal also corrects small damage.
//
//   sealed = parity (8 bytes), xxh3(content, seed):u64, content
//
// The parity makes the XOR of all words of 8 bytes zero. After damage to one word, the XOR shows which bits
// have changed, and the checksum shows in which word.
#pragma once

#include <QByteArray>

#include <optional>

namespace ringmaster::segments {

inline constexpr qsizetype sealBytes = 16;

// seed: the id of the row, so that the bytes of another row do not pass.
QByteArray sealed(QByteArrayView content, quint64 seed);
// Returns the content; nothing if more than one word is damaged.
std::optional<QByteArray> unsealed(QByteArrayView bytes, quint64 seed);

} // namespace ringmaster::segments
