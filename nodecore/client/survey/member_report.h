// SPDX-License-Identifier: GPL-3.0-or-later
// What one member has told this program about itself and about the other members. A plain value.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QJsonObject>

#include <chrono>

namespace ringmaster {

using SurveyTime = std::chrono::milliseconds; // since any start; may be negative
inline constexpr SurveyTime longAgo = -std::chrono::hours(24 * 365);

struct MemberReport {
    struct Figures {
        qint64 keys = 0;
        double requestsPerSecond = 0;
        QMap<QString, qint64> hints = {}; // by owner; none is 0
    };

    bool isAnswering = false; // otherwise only heardAt is valid
    ClusterSnapshot view;     // the member's answer to /members
    std::optional<Figures> figures;
    ClientStats stats;
    SurveyTime viewAt = longAgo;
    SurveyTime heardAt = longAgo; // of anything
    SurveyTime upSince = longAgo; // the member has run without a break since then

    // Like findMember() in the view, but faster. Returns null if the member is not listed.
    const MemberSnapshot* listed(const QString& member) const;
    // Takes an answer to /stats, or a stats event. Ignores an invalid one.
    void takeStats(const QJsonObject& object, SurveyTime now);
    void noteReturnedHints(const QString& owner, qint64 count);
};

using MemberReports = QMap<QString, MemberReport>; // by member

// Returns true if `view` is the answer of this member of `cluster`, and not of another node at its address.
bool isViewOfMember(const ClusterSnapshot& view, const QString& member, const ClusterSnapshot& cluster);

} // namespace ringmaster
