// SPDX-License-Identifier: GPL-3.0-or-later
// The form that launches a cluster on servers over ssh. First it only looks at the servers; then it shows
// exactly what it would run, and runs that when asked.
#pragma once

#include "nodecore/admin/launch/ssh/remote_cluster.h"
#include "ui/theme/theme.h"

#include <QFrame>

#include <memory>

class QLabel;
class QLineEdit;
class QPlainTextEdit;
class QPushButton;
class QVBoxLayout;

namespace ringmaster {

class FormGrid;

// For example "ready, ringnode 1.0".
QString stageWords(const RemoteNodeState& node);

class SshForm : public QFrame {
    Q_OBJECT
public:
    explicit SshForm(QWidget* parent = nullptr);
    ~SshForm() override;

    // Fills the form and checks the servers.
    void checkAgain(const RemoteClusterSpec& spec);

Q_SIGNALS:
    // Open a window for the running cluster of this node.
    void openAsked(const QUrl& url);
    // This has become important, and may be out of sight.
    void nextStep(QWidget* part);

private:
    void addFields();
    QWidget* makePorts();
    void addButtons();
    void fill(const RemoteClusterSpec& spec);
    RemoteClusterSpec typed() const;
    void check();
    void forgetCheck();
    void showCluster();
    void showNode(size_t index);
    void open();

    std::unique_ptr<FormGrid> m_grid;
    std::unique_ptr<RemoteCluster> m_cluster; // since the last check
    QVBoxLayout* m_layout;
    QWidget* m_fields = nullptr;
    QLineEdit* m_name = nullptr;
    QLineEdit* m_servers = nullptr;
    QLineEdit* m_folder = nullptr;
    QLineEdit* m_program = nullptr;
    QLineEdit* m_httpPort = nullptr;
    QLineEdit* m_peerPort = nullptr;
    QLabel* m_problem;
    QVBoxLayout* m_rows; // one label a node
    QList<QLabel*> m_states;
    QLabel* m_willRun;
    QPlainTextEdit* m_commands;
    QPushButton* m_check = nullptr;
    QPushButton* m_start = nullptr;
    QPushButton* m_open = nullptr;
    QPushButton* m_stop = nullptr;
};

} // namespace ringmaster
