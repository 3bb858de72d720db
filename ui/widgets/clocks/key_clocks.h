// SPDX-License-Identifier: GPL-3.0-or-later
// The vector clocks of a key's versions as rows of cells. An immutable value.
//
// A column belongs to an actor, and has the name and the counters that "ringctl get" shows. As there, the
// clock of a version that a copy holds has its own dot, and all writes that the copy has replaced. A replaced
// version has what its writer had read. If that leaves out an earlier write of its own actor, the cell has a
// gap; so two clocks always compare cell by cell as the real ones do.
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
        // For a story, whose history is complete: counts from the key's first write, as a new cluster does.
        bool countsFromOne = false;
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
