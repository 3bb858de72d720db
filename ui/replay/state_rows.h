// SPDX-License-Identifier: GPL-3.0-or-later
// The state of the cluster at the current event, as rows of text: nodes with what their disks hold of the
// playback's key, active faults, and running requests.
#pragma once

#include "ui/replay/playback.h"
#include "ui/theme/glyphs.h"

namespace ringmaster {

struct StateRow {
    enum class Kind { Section, Node, Fault, Plain };
    Kind kind = Kind::Plain;
    QString title = {};
    QString aside = {};  // beside the title
    QString detail = {}; // below the title
    int hue = 0;         // of a node
    NodeSign sign = NodeSign::Solid;
};

// primaries: of the playback's key.
QList<StateRow> stateRows(const Playback& playback, const QStringList& primaries);

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::StateRow)
