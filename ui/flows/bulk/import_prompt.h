// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what a file would import, and lets the user change its format, header and columns. Blocks nothing,
// and deletes itself when it closes.
#pragma once

#include "nodecore/admin/bulk/importer.h"
#include "nodecore/admin/bulk/layout_guess.h"
#include "ui/flows/bulk/import_scan.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QTreeWidget;

namespace ringmaster {

class ClusterSource;

class ImportPrompt : public QDialog {
    Q_OBJECT
public:
    // source: must outlive the prompt. REQUIRES: path is a regular file.
    ImportPrompt(ClusterSource& source, const QString& path, QWidget* parent);

    RecordFormat format() const;
    RecordColumns columns() const { return m_layout.columns(); }
    OnConflict onConflict() const;

private:
    QFormLayout* buildChoices();
    void guess();
    void showColumns();
    void scan();
    void showPreview();
    QStringList arguments() const;

    ClusterSource& m_source;
    QString m_path;
    QByteArray m_beginning; // of the file
    ColumnLayout m_layout;
    std::unique_ptr<ImportScan> m_scan;
    QComboBox* m_format;
    QCheckBox* m_header;
    QComboBox* m_key;
    QComboBox* m_value;
    QComboBox* m_onConflict;
    QTreeWidget* m_records;
    QLabel* m_count;
    QLabel* m_problem;
    QPushButton* m_import;
};

} // namespace ringmaster
