// SPDX-License-Identifier: GPL-3.0-or-later
// The options of SCAN, HSCAN and SSCAN.
#pragma once

#include "nodecore/base/result.h"

#include <QByteArray>

#include <optional>
#include <span>

namespace ringmaster {

struct ScanOptions {
    QByteArray pattern = "*";
    qint64 count = 10;
    std::optional<QByteArray> type; // in lower case
};

// words: those after the cursor. An error has the message of Redis.
[[nodiscard]] Result<ScanOptions> scanOptionsIn(std::span<const QByteArray> words);

} // namespace ringmaster
