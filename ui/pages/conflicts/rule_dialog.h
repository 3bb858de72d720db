// SPDX-License-Identifier: GPL-3.0-or-later
// Previews one rule on many keys with siblings, and applies it. Blocks nothing, and deletes itself when it
// closes.
#pragma once

#include "nodecore/admin/bulk/jobs/resolve_job.h"

#include <QDialog>

class QComboBox;
class QLabel;
class QProgressBar;
class QTreeWidget;

namespace ringmaster {

class Session;

class RuleDialog : public QDialog {
    Q_OBJECT
public:
    // session: must outlive the dialog. keys: each once.
    RuleDialog(Session& session, QList<Key> keys, QWidget* parent);

    // While keys are being written, it stops the writing and stays open for the report.
    void reject() override;

private:
    void build();
    void offerRules();
    MergeRule rule() const;
    QStringList arguments() const;
    void preview();
    void run(std::unique_ptr<ResolveJob> job);
    void askToApply();
    void showKey(qsizetype index);
    void showState();

    Session& m_session;
    QList<Key> m_keys;
    std::unique_ptr<ResolveJob> m_resolver;
    bool m_isApplied = false; // the present preview, wholly or in part
    QComboBox* m_rule;
    QLabel* m_about;
    QTreeWidget* m_table; // a row for each of m_keys
    QLabel* m_summary;
    QProgressBar* m_progress;
    QPushButton* m_close = nullptr;
    QPushButton* m_apply;
};

} // namespace ringmaster
