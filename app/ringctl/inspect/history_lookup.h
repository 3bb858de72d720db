// SPDX-License-Identifier: GPL-3.0-or-later
// Gathers the versions of a key from all members.
#pragma once

#include "app/ringctl/parts/member_calls.h"

namespace ringmaster::ctl {

struct History {
    QList<ClientVersion> versions; // of all nodes
    int keeps = 0;                 // the largest number that a node keeps
    QStringList silent;            // nodes without an answer, each with the reason
};

History historyFrom(const Members& members, const Key& key);

} // namespace ringmaster::ctl
