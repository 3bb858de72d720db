// SPDX-License-Identifier: GPL-3.0-or-later
// Packed files: recognises them, and packs and unpacks gzip.
#pragma once

#include "nodecore/admin/bulk/files/pending_bytes.h"
#include "nodecore/base/result.h"

#include <memory>

namespace ringmaster {

inline constexpr QByteArrayView gzipMagic("\x1f\x8b\x08");
inline constexpr QByteArrayView zipMagic("PK\x03\x04");

// Returns TooLarge if so few bytes may not unpack to so many.
[[nodiscard]] Result<void> checkUnpackedSize(quint64 packed, quint64 unpacked);

class GzipStream {
public:
    enum class Direction { Pack, Unpack };
    explicit GzipStream(Direction direction);
    ~GzipStream();

    // Returns the next piece of at most 64 KiB; empty if more input is needed, or at the end.
    [[nodiscard]] Result<QByteArray> next(PendingBytes& input);

private:
    struct State;
    std::unique_ptr<State> m;
};

} // namespace ringmaster
