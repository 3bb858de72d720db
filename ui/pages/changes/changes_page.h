// SPDX-License-Identifier: GPL-3.0-or-later
// The page Changes: the recent writes of the cluster, and new ones as they happen. It follows the nodes'
// change logs only while it is shown and not paused, and then goes on where it has stopped.
#pragma once

#include "nodecore/client/watch/cluster_watch.h"
#include "ui/pages/changes/recent_changes.h"
#include "ui/pages/page.h"

class QLabel;
class QLineEdit;
class QPushButton;

namespace ringmaster {

class ChangePane;
class TextTable;

PageSpec changesPage();

class ChangesPage : public Page {
    Q_OBJECT
public:
    ChangesPage(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    void follow();
    void stop();
    void restart();
    void takeRefusal(const ClientError& error);
    void showChange(const QByteArray& id);
    void showChanges();
    QString stateWords() const;

    const PageContext m_context;
    std::unique_ptr<ClusterWatch> m_watch;
    WatchPosition m_position; // where the last watch has ended
    RecentChanges m_changes;
    QByteArray m_listedPrefix;
    bool m_hasStarted = false;
    QString m_refusal;
    QString m_gap;
    QSet<QString> m_silent; // nodes
    QTimer m_soon;          // many writes are shown together
    QTimer m_retry;         // after a refusal
    QLineEdit* m_prefix;
    QPushButton* m_pause;
    QPushButton* m_settings;
    QLabel* m_state;
    TextTable* m_table;
    ChangePane* m_pane;
};

} // namespace ringmaster
