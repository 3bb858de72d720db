// SPDX-License-Identifier: GPL-3.0-or-later
// The siblings of an answer as the forms show them, and their clocks. Pure.
#pragma once

#include "nodecore/client/node_client.h"
#include "ui/session/cluster_facts.h"

#include <QList>
#include <QPair>
#include <QString>

#include <chrono>

namespace ringmaster {

using SiblingClock = QList<QPair<QString, quint64>>;

struct SiblingRow {
    SiblingClock clock = {}; // empty: the key has no value
    QString words = {};      // the clock, such as n1:1
    QString value = {};      // safe to display, and cut where it is long; empty for a delete
    bool isDeleted = false;
    std::chrono::seconds ttl{0}; // time left when it was read; 0: the value does not expire
    QString contentType = {};    // safe to display; empty: none
};

// Returns one empty row if there are no siblings.
QList<SiblingRow> siblingRows(const QList<ClientSibling>& siblings, const ClusterFacts& facts);

// True if `clock` has seen everything that `other` has seen.
bool covers(const SiblingClock& clock, const SiblingClock& other);

// Writes a clock as "ringctl get" does. whole: the merged clock of the answer, whose actors get the names.
QString clockInAnswer(const ClusterFacts& facts, const SiblingClock& clock, const SiblingClock& whole);

// Returns the smallest clock that covers all rows, or all siblings.
SiblingClock mergedClock(const QList<SiblingRow>& rows);
SiblingClock mergedClock(const QList<ClientSibling>& siblings);

} // namespace ringmaster
