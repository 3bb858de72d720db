// SPDX-License-Identifier: GPL-3.0-or-later
// Options of a node's membership, and the ports that its parts use.
#pragma once

#include "nodecore/base/env/clock.h"
#include "nodecore/base/env/datagrams.h"
#include "nodecore/base/env/log.h"
#include "nodecore/base/env/random.h"
#include "nodecore/base/env/timers.h"
#include "nodecore/base/env/transport.h"
#include "nodecore/engine/membership/records/identity.h"
#include "nodecore/engine/membership/swim/rules.h"
#include "nodecore/engine/storage/reap_rounds.h"
#include "nodecore/engine/storage/store.h"

#include <QList>
#include <QString>

namespace ringmaster {

struct MembershipConfig {
    Identity identity;
    QString peerAddress;
    QString httpAddress;
    QString zone;
    double capacity = 1.0;
    QList<QString> join;
    bool awaitsFounding = false; // see NodeConfig
    bool isFirstStart = false;   // see NodeConfig
    bool trustsCopy = false;     // see NodeConfig
    ReplicationWish replication; // as given at startup; the first node founds the cluster with it
    // `replication` only founds a cluster; the settings of an existing one are accepted
    bool keepsSettings = false;
    bool growsReplicas = false; // see NodeConfig
    int tokens = 64;
    std::vector<Slot> tokenSlots; // placed by hand; if empty, the node chooses `tokens` slots
    bool standby = false;         // a new node joins only on request
    QString replaces;             // a new node takes over the tokens of this member, which is gone
    Duration autoRemoveAfter{0};  // see AbsenceWatch; 0: never
    Duration removedMayReturn{0}; // time after which an absent removed member is written off
    SwimRules swim;
    StrictPrefixes strict = {}; // only for founding a cluster
};

// All references must outlive the membership.
struct MembershipPorts {
    const Clock& clock;
    Timers& timers;
    Random& random;
    Transport& transport;
    Datagrams& datagrams;
    Store& store;
    Log& log;
    ReapRounds& rounds;
};

// Time until a write that a full disk refused is tried again.
inline constexpr Duration storeRetry = std::chrono::seconds(2);

} // namespace ringmaster
