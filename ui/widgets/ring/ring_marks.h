// SPDX-License-Identifier: GPL-3.0-or-later
// What is selected on the ring: a key, a node, a range.
#pragma once

#include "nodecore/base/types.h"

#include <QString>

#include <optional>

namespace ringmaster {

struct MarkedKey {
    QString label; // safe to display
    Position position;
    bool isStrict = false; // no fallback stands in
    friend bool operator==(const MarkedKey&, const MarkedKey&) = default;
};

struct RingMarks {
    std::optional<MarkedKey> key;
    QString node;     // empty: none
    int span = -1;    // selected range
    int hovered = -1; // the span under the pointer
    friend bool operator==(const RingMarks&, const RingMarks&) = default;
};

} // namespace ringmaster
