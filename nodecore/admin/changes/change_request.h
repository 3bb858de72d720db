// SPDX-License-Identifier: GPL-3.0-or-later
// One change of the ring that an operator asks for.
#pragma once

#include "nodecore/engine/ring/replication.h"
#include "nodecore/protocol/words/member_words.h"

#include <QJsonArray>
#include <QJsonObject>

namespace ringmaster {

struct ChangeRequest {
    ChangeWish::Kind kind = ChangeWish::Kind::Join; // a Rebalance can only be planned; its steps are moves
    QString node = {};                              // that changes; Settings: the READY member that is asked
    QString replaces = {};                          // Replace: the member whose tokens the node takes over
    QList<Slot> tokens = {}; // Join, Move: the node's tokens afterwards; empty: see `place`
    QJsonObject place = {};  // Join, Move: further fields for the plan, such as "positions" or "zone"
    ReplicationWish replication = {}; // Settings
};

// Returns the change as an element for NodeClient::plan().
QJsonObject wishOf(const ChangeRequest& change);
// Returns the fields of a request that the node needs to begin the change. planned: the node's tokens in the
// plan.
QJsonObject bodyOf(const ChangeRequest& change, const QList<Slot>& planned);
// Returns the path that begins the change. A replacement joins, because its node knows whom it replaces.
QLatin1StringView pathOf(const ChangeRequest& change);
// Returns the state of the node once the change is complete.
MemberState endStateOf(const ChangeRequest& change);

} // namespace ringmaster
