// SPDX-License-Identifier: GPL-3.0-or-later
// An update that a person has asked for: how it is sent, and its command.
#pragma once

#include "ui/session/key_value_port.h"

namespace ringmaster {

class ClusterSource;

struct UpdateOrder {
    Key key;
    crdt::Update update;
    std::chrono::seconds ttl{0}; // see crdt::Update::Scope
    std::optional<int> quorum = {};
    bool ifAbsent = false;
};

// Sends the update once. If its outcome is unknown, the error first says what another attempt would do.
void sendUpdate(NodeClient& client, const UpdateOrder& order, QObject* context,
                ClientCallback<ClientValue> done);

// Returns nothing if an item is no plain text. options: further options of ringctl.
// REQUIRES: the update has one change.
QString updateCommand(const UpdateOrder& order, const QStringList& options, ClusterSource& source);

} // namespace ringmaster
