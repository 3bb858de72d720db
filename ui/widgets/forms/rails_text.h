// SPDX-License-Identifier: GPL-3.0-or-later
// Siblings in the format of the original web GUI.
//
// The NAME of a clock consists of "ACTOR=COUNT;" for each actor, in order. The object beside it contains the
// same counts as strings, and the value. The key's replicas always appear, with "0" if they have written
// nothing. A key that was never written is a row of zeros with the value "".
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/session/cluster_facts.h"

#include <QList>
#include <QString>
#include <QStringList>

namespace ringmaster {

using SiblingClock = QList<QPair<QString, quint64>>;

struct RailsRow {
    QString name;       // for example a36909a4384f=1;f1f28dd2e53a=0;
    QString json;       // for example {"a36909a4384f":"1","f1f28dd2e53a":"0","value":"milk"}
    SiblingClock clock; // the sibling's own clock
    QString words;      // the clock as in the rest of the window: n1:1
    QString value;      // safe to display, and cut where it is long; empty for a delete
    bool isDeleted = false;
    std::chrono::seconds ttl{0}; // time left when it was read; 0: the value does not expire
    QString contentType = {};    // safe to display; empty: none
    friend bool operator==(const RailsRow&, const RailsRow&) = default;
};

// replicas: the actors of the key's replicas. facts: for the names in `words`.
QList<RailsRow> railsRows(const QList<ClientSibling>& siblings, const QStringList& replicas,
                          const ClusterFacts& facts = {});

// True if `clock` has seen everything that `other` has seen.
bool covers(const SiblingClock& clock, const SiblingClock& other);

// Names only the nodes, and joins the counters of a node's actors: "n1:4+1" for "n1:4 n1'4*ltq:1".
QString shortClockWords(const ClusterFacts& facts, const SiblingClock& clock);

QString railsName(const SiblingClock& clock);

// Returns the smallest clock that covers all rows, or all siblings.
SiblingClock mergedClock(const QList<RailsRow>& rows);
SiblingClock mergedClock(const QList<ClientSibling>& siblings);

} // namespace ringmaster
