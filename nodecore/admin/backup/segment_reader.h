// SPDX-License-Identifier: GPL-3.0-or-later
// Reads one segment from all sources and merges their copies. admin/README.md explains why no write is
// missed.
#pragma once

#include "nodecore/admin/backup/slot_file.h"
#include "nodecore/admin/backup/source_survey.h"

namespace ringmaster {

struct SegmentCopy {
    SegmentContents contents;
    qint64 fetchedBytes = 0; // of the keys and sets that the nodes have sent
    // The sources that were left out, each with a sentence that says why.
    QMap<QString, QString> unread = {};
};

// What to do about a source that cannot read data of which no other source has the same copy.
enum class UnreadableSource : quint8 {
    Fail,
    LeaveOut, // while fewer members are unreliable than SourceSurvey::copiesOfWrite()
};

// known: the segment in an earlier backup of this cluster; may be empty. A slot is not fetched from a node
// whose hash shows that it holds just that. A slot that a source cannot read is fetched from a source with
// the same hash. Fails unless every source answers under the survey's stamp.
[[nodiscard]] Result<SegmentCopy> readSegment(ClusterPort& port, const SourceSurvey& survey, int segment,
                                              const SegmentContents& known,
                                              UnreadableSource policy = UnreadableSource::Fail);

} // namespace ringmaster
