// SPDX-License-Identifier: GPL-3.0-or-later
// Shows what a file would import, and lets the user change its format, header and columns. Blocks nothing,
// and deletes itself when it closes.
#pragma once

#include "nodecore/admin/bulk/files/file_scan.h"
#include "nodecore/admin/bulk/jobs/import_job.h"
#include "ui/flows/bulk/import_choices.h"

#include <QDialog>

class QCheckBox;
class QComboBox;
class QLabel;
class QTreeWidget;

namespace ringmaster {

class ClusterSource;

class ImportPrompt : public QDialog {
    Q_OBJECT
public:
    // source: must outlive the prompt. REQUIRES: path is a regular file.
    ImportPrompt(ClusterSource& source, const QString& path, QWidget* parent);

    FileImport request() const;

private:
    void connectScan();
    void scan();
    void showPreview();
    QStringList arguments() const;

    ClusterSource& m_source;
    WriteLimits m_limits;
    std::unique_ptr<FileScan> m_scan;
    QTimer m_turn; // one step of the scan in each turn of the event loop
    ImportChoices* m_choices;
    QComboBox* m_onConflict;
    QCheckBox* m_ordinary;
    QTreeWidget* m_records;
    QLabel* m_count;
    QLabel* m_notes;
    QLabel* m_doubts;
    QLabel* m_problem;
    QPushButton* m_import;
};

} // namespace ringmaster
