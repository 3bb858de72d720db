// SPDX-License-Identifier: GPL-3.0-or-later
// Describes the last commit of a store, in a file beside the database.
//
// SQLite takes a damaged frame for the end of its log, and an older file looks as sound as the latest one. So
// only a witness outside these files can show that commits are missing. The mark is written after a commit
// and before its acknowledgement. It is never synced: a kill keeps it, and after a failure of the machine the
// store is in doubt anyway (open_mark.h). A mark that is old, damaged or missing accuses no store.
#pragma once

#include "nodecore/io/sqlite/pending_batch.h"

#include <QFile>

#include <memory>
#include <optional>

namespace ringmaster {

class CommitMark {
public:
    struct Content {
        // The checksum of the stamp. Each opening by any release stores another stamp, so a mark with another
        // checksum describes an earlier opening.
        quint64 stamp = 0;
        quint64 stampAtOpening = 0; // the same before this opening's first commit
        quint64 digest = 0;         // the checksum of the stored SideDigest
        quint64 seq = 0;            // of the journal's last row
        SlotSummary totals = {};
        bool isSynced = false; // false: the commit was relaxed
    };

    // Returns nothing if the file is missing or damaged.
    static std::optional<Content> read(const QString& path);
    // present: describes the store as it was loaded. The file keeps its content until the next commit.
    [[nodiscard]] static Result<std::unique_ptr<CommitMark>> open(const QString& path,
                                                                  const Content& present);

    // For the thread that has committed the row. If the write fails, the file keeps an earlier mark.
    void advance(const CommittedRow& row);

private:
    CommitMark(const QString& path, const Content& present)
        : m_file(path)
        , m_content(present)
    {}

    QFile m_file;
    Content m_content;
};

} // namespace ringmaster
