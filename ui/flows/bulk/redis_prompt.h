// SPDX-License-Identifier: GPL-3.0-or-later
// Asks for a running Redis, and compares it with the cluster before anything is imported. Blocks nothing, and
// deletes itself when it closes.
#pragma once

#include "nodecore/admin/bulk/redis/redis_import_job.h"

#include <QDialog>

class QFormLayout;
class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class ClusterSource;

class RedisPrompt : public QDialog {
    Q_OBJECT
public:
    // source: must outlive the prompt. nodes: returns those that a job should ask.
    RedisPrompt(ClusterSource& source, std::function<QList<QUrl>()> nodes, QWidget* parent);

Q_SIGNALS:
    void importAsked(const ringmaster::RedisImport& request);

private:
    QLineEdit* addField(QFormLayout* form, const QString& label, const QString& name, const QString& hint);
    QFormLayout* makeForm();
    Result<RedisImport> request() const;
    QStringList arguments() const;
    void forgetComparison();
    void compare();
    void showComparison();
    void askImport();

    std::function<QList<QUrl>()> m_nodes;
    std::unique_ptr<RedisImportJob> m_comparison; // of the present fields
    QFormLayout* m_form = nullptr;
    QLineEdit* m_address = nullptr;
    QLineEdit* m_password = nullptr;
    QLineEdit* m_master = nullptr;
    QLineEdit* m_sentinelPassword = nullptr;
    QLineEdit* m_authority = nullptr;
    QLineEdit* m_certificate = nullptr;
    QLineEdit* m_prefix = nullptr;
    QLabel* m_count;
    QPlainTextEdit* m_details;
    QLabel* m_problem;
    QPushButton* m_compare;
    QPushButton* m_import;
};

} // namespace ringmaster
