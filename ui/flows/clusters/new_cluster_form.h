// SPDX-License-Identifier: GPL-3.0-or-later
// The form for a new cluster on this machine. Every field has a default, so that one click is enough.
#pragma once

#include "ui/flows/clusters/new_cluster.h"

#include <QFrame>

#include <memory>

class QButtonGroup;
class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class FormGrid;
class SettingsButton;

class NewClusterForm : public QFrame {
    Q_OBJECT
public:
    explicit NewClusterForm(QWidget* parent = nullptr);
    ~NewClusterForm() override;

    // Fields that were not edited get defaults that clash with none of these clusters.
    void setKnown(const QList<KnownCluster>& known);

Q_SIGNALS:
    // The folder holds a cluster now; no node has been started.
    void created(const QString& folder);

private:
    void addFields();
    void addRareFields(QWidget* rare);
    QWidget* makeSettings();
    QWidget* makeNodeChoice();
    QWidget* makeCopies();
    QWidget* makePartitioners();
    QWidget* makeFolder();
    void chooseFolder();
    void showDefaults();
    void showMeaning();
    NewCluster wanted() const;
    void create();

    QList<KnownCluster> m_known;
    std::unique_ptr<FormGrid> m_grid;
    QLineEdit* m_name = nullptr;
    QButtonGroup* m_nodes = nullptr;
    QLineEdit* m_replicas = nullptr;
    QLineEdit* m_readQuorum = nullptr;
    QLineEdit* m_writeQuorum = nullptr;
    QLabel* m_meaning = nullptr;
    QLineEdit* m_basePort = nullptr;
    QButtonGroup* m_partitioner = nullptr;
    QLineEdit* m_folder = nullptr;
    QLabel* m_problem = nullptr;
    SettingsButton* m_settings = nullptr;
    QPushButton* m_create = nullptr;
};

} // namespace ringmaster
