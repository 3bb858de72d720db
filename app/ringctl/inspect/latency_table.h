// SPDX-License-Identifier: GPL-3.0-or-later
// Collects the round-trip times that nodes measure on their links, and formats them as a matrix.
#pragma once

#include "nodecore/client/cluster_snapshot.h"

#include <QJsonObject>
#include <QMap>
#include <QStringList>

namespace ringmaster::ctl {

class LatencyTable {
public:
    // The table shows the median of this many measurements per link, so one outlier has no effect.
    static constexpr int measurementsWanted = 3;

    // members: the rows and columns, in this order.
    explicit LatencyTable(QStringList members)
        : m_members(std::move(members))
    {}

    // Adds one report of a node about its links. Only measurements made after the node's first report count.
    void add(const QString& from, const QList<ClientLink>& links);
    // True if every reachable link has measurementsWanted measurements.
    bool isComplete() const;

    // One row per reporting node, one column per member; then each link's last error.
    QString text() const;
    QJsonObject json() const;

private:
    struct Link {
        ClientLink last;
        QList<double> measured; // ms
    };
    std::optional<double> roundTripOf(const Link& link) const;
    QString cell(const QString& from, const QString& to) const;
    QString problemsText() const;

    QStringList m_members;
    QMap<QString, QMap<QString, Link>> m_links; // by from and to
};

} // namespace ringmaster::ctl
