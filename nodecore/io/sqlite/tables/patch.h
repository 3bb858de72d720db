// SPDX-License-Identifier: GPL-3.0-or-later
// Describes a large value by its difference from an earlier one, so that a renewal or the update of one field
// does not write the whole value again. Pure.
//
//   patch = xxh3(value):u64, step...
//   step  = new bytes:bytes, bytes of the base to skip:var, bytes of the base to copy:var
#pragma once

#include <QByteArray>

#include <optional>

namespace ringmaster {

// Returns no bytes unless it finds a patch of at most mostBytes, and of at most a quarter of the value. The
// search for common parts costs in proportion to that limit.
QByteArray patchOf(QByteArrayView base, QByteArrayView value, qsizetype mostBytes);

// Returns nothing if the patch is damaged, or was made for another base.
std::optional<QByteArray> patched(QByteArrayView base, QByteArrayView patch);

// True if the patch has this value as its result.
bool isResultOf(QByteArrayView value, QByteArrayView patch);

} // namespace ringmaster
