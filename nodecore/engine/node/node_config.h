// SPDX-License-Identifier: GPL-3.0-or-later
// Options that a node is started with.
#pragma once

#include "nodecore/engine/membership/swim/rules.h"
#include "nodecore/engine/repair/reaping/reap_rules.h"
#include "nodecore/engine/ring/partitioner.h"
#include "nodecore/engine/storage/hint_store.h"
#include "nodecore/engine/storage/version_history.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QList>
#include <QString>

#include <optional>
#include <vector>

namespace ringmaster {

struct NodeConfig {
    QString name;
    QString cluster = QStringLiteral("ringmaster");
    QString httpAddress; // announced to clients
    QString peerAddress; // announced to peers
    QList<QString> join; // peer addresses of existing members
    // False: a new node without `join` founds a cluster when it starts. True: it waits until a member links
    // with it, or until Node::found() is called.
    bool awaitsFounding = false;
    // A node that would found a cluster first waits this long, in case it is a member that has lost its disk
    // and the others dial it.
    Duration foundsAfter{0};
    // An operator says that this node has never run. No cluster can then claim it as a member that lost its
    // disk.
    bool isFirstStart = false;
    // N, R and W belong to the cluster. The first node sets them (default: 3 replicas, majorities for R and
    // W); any other node must be started with the cluster's values or none.
    std::optional<int> replicas;
    std::optional<int> readQuorum;
    std::optional<int> writeQuorum;
    // True: N, R and W above only found a cluster; the values of an existing cluster are accepted.
    bool keepsSettings = false;
    // Instead of `replicas`: a cluster that this node founds begins with N=1, and N grows with the ring.
    bool growsReplicas = false;
    Partitioner partitioner = Partitioner::Md5;
    int tokens = 64;              // for a capacity of 1; see tokensFor()
    std::vector<Slot> tokenSlots; // placed by hand; if empty, the node chooses `tokens` slots
    QString zone;                 // a node with tokens stays in its zone
    double capacity = 1.0;        // relative to other nodes; scales the number of chosen tokens
    qsizetype maxValueBytes = 1024 * 1024;
    qsizetype maxSetBytes = 60 * 1024 * 1024; // of all siblings of a key together; see SetMerger::maxSetBytes
    // A delta or a digest travels instead of a set if that saves at least so many bytes.
    qsizetype leastDeltaSaving = 2048;
    bool standby = false; // a new node knows the ring and forwards requests, but joins only on request
    QString replaces;     // a new node takes over the tokens of this member, which is gone
    // Members that are down for this long are removed automatically; see absence_watch.h. 0: never.
    Duration autoRemoveAfter{0};
    qint64 transferBytesPerSecond = 0; // limit for what repair requests and sends; 0: none
    HintLimits hintLimits;             // for hints kept for unreachable members
    HistoryLimits history;             // for superseded versions; by default none are kept
    // How long a removed member may return and give back its data; until then no tombstone is reaped (see
    // give_back.h). 0: it is written off at once.
    Duration removedMayReturn = std::chrono::hours(24);
    ReapRules reap;
    Duration scrubWithin = std::chrono::hours(7 * 24); // see repair/scrubber.h; 0: only on request
    SwimRules swim;
    // Requests beyond this rate are not traced step by step; see request/trace_budget.h.
    int tracesPerSecond = 500;
    // An operator declared the store to be the newest one. It is served even if it is outdated.
    bool trustsCopy = false;
    StrictPrefixes strict = {}; // of a cluster that this node founds
    // The cluster gets these indexes, except those that it has removed. See IndexCatalog::whyNotToFound().
    QByteArrayList indexed = {};
};

} // namespace ringmaster
