// SPDX-License-Identifier: GPL-3.0-or-later
// Which columns of a table are key, value and expiry. Pure.
#pragma once

#include "nodecore/admin/bulk/files/expiry_column.h"
#include "nodecore/admin/bulk/files/record_source.h"

namespace ringmaster {

class TableLayout {
public:
    // rows: the table's first ones, from the header on if findings says that it has one.
    static std::optional<TableLayout> of(const QList<TableRow>& rows, const ReadOptions& options,
                                         FileFindings& findings);

    [[nodiscard]] Result<Record> recordOf(const TableRow& row) const;

private:
    qsizetype chosen(const QString& column, FileFindings& findings) const;
    qsizetype guessKey(const QList<TableRow>& rows, const QList<qsizetype>& candidates,
                       FileFindings& findings) const;
    void chooseKeyAndValue(const QList<TableRow>& rows, const QList<qsizetype>& filled,
                           const ReadOptions& options, FileFindings& findings);
    QByteArray nameOf(qsizetype column) const;
    QByteArrayList cellsOf(const TableRow& row) const;
    Result<QByteArray> objectOf(const QByteArrayList& cells) const;

    QByteArrayList m_names; // empty without a header
    qsizetype m_width = 0;
    QList<qsizetype> m_key;
    qsizetype m_value = -1; // none: the whole row
    qsizetype m_ttl = -1;
    ExpiryColumn m_expiry;
    QList<qsizetype> m_unused; // were empty in the first rows, so nobody has agreed to leave them out
};

} // namespace ringmaster
