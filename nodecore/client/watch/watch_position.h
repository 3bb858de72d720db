// SPDX-License-Identifier: GPL-3.0-or-later
// How far a watch of a cluster has come. A later watch continues from there.
#pragma once

#include <QMap>
#include <QString>

namespace ringmaster {

struct WatchPosition {
    QMap<QString, QString> tokens; // in the change logs, by the node's name
    // Members that have left or were removed, and of which nothing is left to report: their log was read to
    // its end, or the gap was reported. Maps the id to the actor, which changes if the member joins and
    // leaves again.
    QMap<QString, QString> formerMembers;

    friend bool operator==(const WatchPosition&, const WatchPosition&) = default;
};

} // namespace ringmaster
