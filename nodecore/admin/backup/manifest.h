// SPDX-License-Identifier: GPL-3.0-or-later
// What one backup consists of, and where it came from (format: resources/manual/internals/formats.md). A
// plain value.
#pragma once

#include "nodecore/admin/backup/slot_file.h"
#include "nodecore/engine/ring/replication.h"
#include "nodecore/engine/version/strict_prefixes.h"

#include <QDateTime>
#include <QJsonObject>
#include <QStringList>

namespace ringmaster {

struct DataFile {
    QString sha256; // of its bytes, as 64 hexadecimal digits; also its name
    qint64 bytes = 0;
    friend bool operator==(const DataFile&, const DataFile&) = default;
};

struct SavedSegment {
    QList<DataFile> files; // the slots of a later file replace those of earlier ones
    BackupCounts counts;
};

struct Manifest {
    int number = 0; // in its folder, from 1
    QString cluster;
    QStringList clusterIds; // two clusters are the same if they have an id in common
    Replication replication;
    QJsonObject ring;    // as GET /api/v1/ring returned it when the backup began; only for people
    QStringList missing; // members that were not read for some segment
    // By the clock of the machine that made the backup. It has the writes acknowledged before `began`.
    QDateTime began;
    QDateTime ended;
    std::vector<SavedSegment> segments = std::vector<SavedSegment>(segmentCount);
    qint64 strictVersion = 0; // the highest number when the backup began; 0 without strict keys
    // Nothing if an earlier version of this program has made the backup.
    std::optional<StrictPrefixes> strict = {};
    QByteArrayList indexed = {}; // prefixes
    bool hasRedisDatabases = false;

    BackupCounts counts() const;
    bool hasUsers() const;
    bool hasAlerts() const; // their settings
    QList<DataFile> files() const;
    qint64 bytes() const; // of its data files, some of which other backups may share
    bool isOfCluster(const QStringList& ids) const;
    // Says what Redis clients miss after a restore into a cluster with this setting; empty if nothing.
    QString noteOnRedisDatabases(bool targetHasThem) const;
    // The fields of the file, except the ring and the segments.
    QJsonObject summary() const;

    QByteArray encoded() const;
    // Returns Damaged or Newer, with a part of a sentence.
    [[nodiscard]] static Result<Manifest> decode(const QByteArray& file);
};

QString sha256Of(QByteArrayView bytes); // 64 hexadecimal digits
bool isSha256(const QString& text);

} // namespace ringmaster
