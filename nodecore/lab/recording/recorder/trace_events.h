// SPDX-License-Identifier: GPL-3.0-or-later
// Turns the trace of a request into events of a recording. Pure.
//
// A trace has only the coordinator's times: when it asked a replica, and when the reply came. The events let
// the replica receive and reply halfway between the two.
#pragma once

#include "nodecore/client/timeline/timeline.h"
#include "nodecore/lab/recording/recording.h"

#include <QHash>

namespace ringmaster {

struct TraceSetting {
    int id = 0;               // of the request in the recording
    recording::Time began{0}; // by the recorder's clock
    QString keyName = {};     // replaces the key, also in the messages of nodes
    std::optional<int> slot = {};
    QHash<QString, QString> actorNames = {}; // the node of each actor, by 16 hexadecimal digits
};

// The events are not sorted by time.
std::vector<recording::Event> eventsOf(const Timeline& timeline, const TraceSetting& setting);

} // namespace ringmaster
