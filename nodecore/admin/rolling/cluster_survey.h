// SPDX-License-Identifier: GPL-3.0-or-later
// What all members of a cluster answer at about the same moment, and the conditions of a rolling restart on
// these answers. Plain values.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QMap>
#include <QStringList>

namespace ringmaster {

// The answers of one member.
struct MemberSurvey {
    bool answers = false;
    bool isWell = false; // it serves, or it is a STANDBY node
    QString problem;     // a sentence: why it does not answer or does not serve
    QString process;     // another one after each start; empty for a program that cannot restart itself
    QStringList reaches; // the members that it can reach
    QMap<QString, qint64> hintsOwed; // by the member that they are for
};

struct ClusterSurvey {
    ClusterSnapshot snapshot; // with tokens; not connected if no member answers
    bool isRingChanging = false;
    QMap<QString, MemberSurvey> members; // by name

    // Returns true if every key keeps R and W primaries without these members and without those that are not
    // well.
    bool keepsQuorumsWithout(const QStringList& names) const;
    // The same if all other members were well.
    bool couldKeepQuorumsWithout(const QStringList& names) const;
    // Returns why these members must not stop now; empty if they may.
    QString whyNeeded(const QStringList& names) const;
    // Returns the members of the ring that do not count for a quorum now.
    QStringList unwell() const;
    // Returns the members that answer, but do not reach this member or are not reached by it.
    QStringList unlinkedWith(const QString& name) const;
    // Returns the number of hints that wait for members that answer.
    qint64 deliverableHints() const;
};

} // namespace ringmaster
