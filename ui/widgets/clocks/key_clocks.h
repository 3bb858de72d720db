// SPDX-License-Identifier: GPL-3.0-or-later
// The vector clocks of a key's versions, made readable. An immutable value.
//
// A real clock has a counter for each actor. A node has many actors, and its counters begin where those of
// reaped keys have ended, so neither says much to a person. Here a column belongs to a node, and counts the
// writes through it. A column holds only writes of which each version includes a leading part. So two clocks
// compare cell by cell exactly as the real ones do, and a node with concurrent writes gets further columns.
//
// Where the history does not say what a writer had read, its version counts all writes that its copy has
// replaced, and the real counters stand for the number of earlier writes.
#pragma once

#include "nodecore/client/actor_names.h"
#include "nodecore/client/node_client.h"
#include "ui/session/node_hues.h"
#include "ui/widgets/clocks/shown_clock.h"

namespace ringmaster {

class KeyClocks {
public:
    // Beyond this many versions there are no clocks: nobody could read them.
    static constexpr qsizetype mostVersions = 400;

    struct Sources {
        QList<ClientVersion> history = {};       // as mergedHistory() returns it
        QList<QList<ClientSibling>> copies = {}; // the siblings of each replica, or of a read
        QStringList primaries = {};              // if they are few, each has a column even without a write
    };

    KeyClocks() = default;
    KeyClocks(const Sources& sources, const ActorNames& actors, const NodeHues& hues);

    // Empty for a version that is unknown, or whose past is.
    ShownClock of(const QString& dot) const { return m_clocks.value(dot); }
    const QMap<QString, ShownClock>& byDot() const { return m_clocks; }
    // The largest count of each column: what a write replaces after its client has read these versions.
    ShownClock joined(const QStringList& dots) const;

private:
    QMap<QString, ShownClock> m_clocks;
};

// True if no cell of `later` is behind that of `earlier`. False if one of the clocks is empty.
bool includes(const ShownClock& later, const ShownClock& earlier);

} // namespace ringmaster
