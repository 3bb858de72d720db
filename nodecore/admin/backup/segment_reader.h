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
};

// known: the segment in an earlier backup of this cluster; may be empty. A slot is not fetched from a node
// whose hash shows that it holds just that. Fails unless every source answers under the survey's stamp.
[[nodiscard]] Result<SegmentCopy> readSegment(ClusterPort& port, const SourceSurvey& survey, int segment,
                                              const SegmentContents& known);

} // namespace ringmaster
