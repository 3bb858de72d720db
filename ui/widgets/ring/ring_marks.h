// SPDX-License-Identifier: GPL-3.0-or-later
// What is drawn over the ring: a selected key with its preference list, node or range, and data on its way.
#pragma once

#include "ui/widgets/ring/ring_picture.h"

#include <QString>

#include <optional>

namespace ringmaster {

struct MarkedKey {
    QString label; // safe to display
    Position position;
    QList<int> replicas; // indices into RingPicture::members, in order of preference
    friend bool operator==(const MarkedKey&, const MarkedKey&) = default;
};

// Data that one member copies to another; indices into RingPicture::members.
struct MarkedFlow {
    int from = -1;
    int to = -1;
    friend bool operator==(const MarkedFlow&, const MarkedFlow&) = default;
};

struct RingMarks {
    std::optional<MarkedKey> key;
    int member = -1;  // selected node
    int span = -1;    // selected range
    int hovered = -1; // the span under the pointer
    QList<MarkedFlow> flows;
    double flowed = 0; // how far the flows' dashes have moved, in pixels
    friend bool operator==(const RingMarks&, const RingMarks&) = default;
};

} // namespace ringmaster
