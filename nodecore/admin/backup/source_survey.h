// SPDX-License-Identifier: GPL-3.0-or-later
// Finds the members of a cluster that may hold data, and which of them can be read now.
#pragma once

#include "nodecore/admin/backup/cluster_port.h"
#include "nodecore/client/cluster_snapshot.h"
#include "nodecore/engine/ring/partitioner.h"

#include <QJsonObject>
#include <QMap>

namespace ringmaster {

struct SourceSurvey {
    struct Source {
        QString name;
        QUrl url;
    };
    ClusterSnapshot members;
    QJsonObject ring; // the answer to GET /api/v1/ring
    Partitioner partitioner = Partitioner::Md5;
    QStringList clusterIds;
    QByteArray stamp;           // of the rings that all sources see
    qsizetype maxBodyBytes = 0; // that all sources accept
    qint64 strictVersion = 0;   // the highest number that a source has seen
    std::vector<Source> sources;
    QMap<QString, QString>
        missing; // the other members that may hold data, each with a sentence that says why
    QMap<QString, QString> incomplete = {}; // likewise: the sources that may not show all their writes

    // Returns the missing and the incomplete members, with those in `more`.
    QMap<QString, QString> unreliable(QMap<QString, QString> more = {}) const;
    // Every acknowledged write is on this many members, unless it has asked for a smaller W.
    int copiesOfWrite() const;
};

// Starts at the first of `nodes` that answers. Returns Unavailable if none does, if no member can be read, or
// if the members see different rings. Other errors: see answeredBody().
[[nodiscard]] Result<SourceSurvey> surveyCluster(ClusterPort& port, const QList<QUrl>& nodes);

// Asks the sources in turn, until one succeeds.
[[nodiscard]] Result<QByteArray> askAnySource(ClusterPort& port, const SourceSurvey& target,
                                              const NodeRequest& request);

} // namespace ringmaster
