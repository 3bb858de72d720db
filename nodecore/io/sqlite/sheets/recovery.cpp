// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/io/sqlite/sheets/recovery.h"

#include "nodecore/io/sqlite/sheets/sheet_file.h"

#include <algorithm>

namespace ringmaster::sheets {

namespace {

// Single pages mostly hold folded rows, and a gap shows if they do not. A larger area may hide the journal's
// end.
constexpr int mostUnreadablePages = 8;

} // namespace

Result<Recovery> recover(Connection& database, const QString& sheetPath, quint64 syncedSeq,
                         std::map<quint64, QByteArray>& journal)
{
    const Result<std::optional<Mark::Content>> mark = Mark(database).load();
    if (!mark || !*mark)
        return mark.transform([](const std::optional<Mark::Content>&) { return Recovery(); });
    const auto [fileId, foldedSeq, limit] = **mark;
    Result<SheetRows> sheets = limit > foldedSeq ? readSheetFile(sheetPath, fileId, foldedSeq) : SheetRows();
    if (!sheets)
        return std::unexpected(sheets.error());
    const bool isClosed = limit != Mark::noLimit;
    syncedSeq = std::max(syncedSeq, isClosed ? limit : sheets->syncedSeq);

    Recovery found{.mark = *mark, .lastSeq = foldedSeq, .unsynced = {}};
    for (quint64 seq = foldedSeq + 1;; found.lastSeq = seq++) {
        // The main database comes first: it has taken the group if writing the sheets has failed.
        if (journal.contains(seq))
            continue;
        const auto row = sheets->complete.find(seq);
        if (row == sheets->complete.end() || seq > limit)
            break;
        journal.insert(*row);
        if (seq > syncedSeq)
            found.unsynced.insert(*row);
    }
    found.mayHaveLost = !isClosed && (sheets->hasBrokenSheet || sheets->lastSeq > found.lastSeq + 1);
    if (found.lastSeq >= syncedSeq && sheets->unreadablePages <= mostUnreadablePages)
        return found;
    journal.insert(sheets->complete.begin(), sheets->complete.upper_bound(limit));
    return failure(ErrorCode::Damaged,
                   QStringLiteral("\"%1\" is damaged: a part of the journal is missing.").arg(sheetPath));
}

} // namespace ringmaster::sheets
