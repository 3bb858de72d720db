// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the first records of a file and asks how to import it. Opens itself, blocks nothing, deletes itself.
#pragma once

#include "nodecore/admin/bulk/importer.h"
#include "nodecore/admin/bulk/reader.h"

#include <QDialog>

#include <functional>

namespace ringmaster {

struct ImportPreview {
    QList<Record> records;   // the first few
    QString problem;         // of the first record that cannot be read; empty: there is none
    bool isReadable = false; // the file has a known format, and can be imported
    bool hasColumns = false; // CSV or TSV
};
ImportPreview previewOf(const QString& path);

class ImportPrompt : public QDialog {
    Q_OBJECT
public:
    static void ask(const QString& path, QWidget* parent,
                    std::function<void(OnConflict, RecordColumns)> import);

private:
    ImportPrompt(const QString& path, const ImportPreview& preview, QWidget* parent);
    QWidget* makeTable(const ImportPreview& preview);

    OnConflict m_onConflict = OnConflict::Replace;
    RecordColumns m_columns;
};

} // namespace ringmaster
