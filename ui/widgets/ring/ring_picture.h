// SPDX-License-Identifier: GPL-3.0-or-later
// The content of the ring's picture: spans by owner, and the text beside it. A value made from
// ClusterFacts.
#pragma once

#include "ui/session/cluster_facts.h"
#include "ui/widgets/ring/ring_viewport.h"

#include <QList>
#include <QString>

namespace ringmaster {

struct RingSpan {
    SlotRange range;
    int member = -1;       // index into RingPicture::members
    bool isDenied = false; // its keys cannot all be read and written
    friend bool operator==(const RingSpan&, const RingSpan&) = default;
};

struct RingLook {
    QString name;
    int hue = 0;
    bool down = false;
    friend bool operator==(const RingLook&, const RingLook&) = default;
};

// A line of text beside the ring.
struct RingLine {
    QString text;
    Health tone = Health::Unknown;
    friend bool operator==(const RingLine&, const RingLine&) = default;
};

struct RingPicture {
    QList<RingLook> members; // in the order of the snapshot
    ClusterRing ring;        // made from the snapshot
    QList<RingSpan> spans;   // its ranges, by slot; a range that wraps around is the first
    // Keys in equal parts of the ring, clockwise from slot 0, as shares of the fullest part; empty: not
    // known.
    QList<double> density;
    QString headline;
    QList<RingLine> lines;

    bool isEmpty() const { return spans.isEmpty(); }
    // Returns the indices of the spans that the view shows, clockwise.
    QList<int> spansIn(const RingViewport& view) const;
    // The view shows so many ranges that their colours tell nothing: only those of dead nodes and of one
    // chosen node are coloured.
    bool isQuiet(const RingViewport& view) const;
    // Returns the index of the span that contains the slot; -1 if the ring is empty.
    int spanAt(Slot slot) const;
    int memberNamed(const QString& name) const; // -1: none
    // Returns the member's first span clockwise from the slot; -1 if it owns none.
    int firstSpanOf(int member, Slot slot) const;

    friend bool operator==(const RingPicture&, const RingPicture&) = default;
};

RingPicture ringPicture(const ClusterFacts& facts);

// Returns "Slots 8 704 to 9 215 (512)", the owner and the replicas, for tool tips and the inspector.
QString spanWords(const RingPicture& picture, int span);

} // namespace ringmaster
