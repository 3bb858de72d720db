// SPDX-License-Identifier: GPL-3.0-or-later
// Shown until the cluster serves: which node is starting, or why starting failed and what to do.
#pragma once

#include "ui/session/node_row.h"

#include <QWidget>

class QLabel;
class QListView;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

struct ServerFacts;

class NodeListModel;
class Theme;

class StartPage : public QWidget {
    Q_OBJECT
public:
    // theme: must outlive the page.
    explicit StartPage(const Theme& theme, QWidget* parent = nullptr);

    // place: the folder or the address. problem: why a cluster elsewhere does not answer; may be empty.
    void showStarting(const QList<NodeRow>& nodes, const QString& place, bool local,
                      const QString& problem = {});
    void showLoggingIn(const ServerFacts& facts);
    // problem: a text for people. anyServing: some nodes serve, so the user may continue with them.
    void showFailed(const QList<NodeRow>& nodes, const QString& place, const QString& problem,
                    bool anyServing);
    void showStopping(const QList<NodeRow>& nodes);

Q_SIGNALS:
    void retryAsked();
    void freePortsAsked();
    void continueAsked();
    void clustersAsked(); // to choose another cluster, or correct the address

private:
    void showProblem(const QString& problem);
    void showNodes(const QList<NodeRow>& nodes);

    QLabel* m_title;
    QLabel* m_words;
    NodeListModel* m_nodes;
    QListView* m_list;
    QPlainTextEdit* m_problem;
    QPushButton* m_retry;
    QPushButton* m_freePorts;
    QPushButton* m_continue;
    QPushButton* m_clusters;
};

} // namespace ringmaster
