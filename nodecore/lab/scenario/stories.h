// SPDX-License-Identifier: GPL-3.0-or-later
// The scripts that are built into the programs, from resources/stories.
#pragma once

#include "nodecore/lab/scenario/script.h"

namespace ringmaster::scenario {

struct Story {
    QString name;      // "read-repair"
    QByteArray source; // the text of its file
    Script script;
};

// In the order in which a newcomer should see them. Parsed at the first call.
const QList<Story>& stories();
// Returns null if there is no such story.
const Story* storyNamed(const QString& name);

} // namespace ringmaster::scenario
