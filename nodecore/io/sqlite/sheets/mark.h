// SPDX-License-Identifier: GPL-3.0-or-later
// The mark: row 1 of the table `sheets` in the main database. It says which rows of the sheet file belong to
// the journal. Without a mark, the file means nothing.
//
//   mark = seal(file id:u64, folded seq:u64, last seq:u64)
#pragma once

#include "nodecore/io/sqlite/segments/blob_tables.h"

namespace ringmaster::sheets {

// Its changes are part of the caller's transaction.
class Mark {
public:
    static constexpr quint64 noLimit = ~quint64{0};
    struct Content {
        quint64 fileId = 0;
        quint64 foldedSeq = 0;     // the journal goes on with the next row, without a gap
        quint64 lastSeq = noLimit; // later sheets are left over from writes that a crash has cut short
    };

    // The connection must outlive this object.
    explicit Mark(Connection& connection);

    // The table need not exist. Returns Damaged if the seal is broken.
    [[nodiscard]] Result<std::optional<Content>> load();
    // Always changes a page, even if the content stays the same. So the commit has something to sync.
    [[nodiscard]] Result<void> store(Content content);
    // The mark must exist.
    [[nodiscard]] Result<void> overwrite(Content content);
    [[nodiscard]] Result<void> remove();

private:
    segments::BlobTable m_table;
};

} // namespace ringmaster::sheets
