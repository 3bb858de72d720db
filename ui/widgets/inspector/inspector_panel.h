// SPDX-License-Identifier: GPL-3.0-or-later
// Shows the selected key, node or range, or else the share of the ring that each node owns.
#pragma once

#include "ui/session/session.h"
#include "ui/widgets/inspector/key_pane.h"
#include "ui/widgets/inspector/node_pane.h"
#include "ui/widgets/inspector/range_pane.h"

#include <QStackedWidget>

class QPushButton;

namespace ringmaster {

class OwnershipBars;

class InspectorPanel : public QStackedWidget {
    Q_OBJECT
public:
    // session and theme: must outlive the panel.
    InspectorPanel(Session& session, const Theme& theme, QWidget* parent = nullptr);

    void offerNodeActions(const QList<QAction*>& actions) { m_node->offerActions(actions); }
    void offerNodeRemedy(QAction* action) { m_node->offerRemedy(action); }
    // Opens the history of the selected key, in which a delete or an overwrite can be undone.
    void openHistory();

Q_SIGNALS:
    void logAsked(const QString& name);
    void conflictAsked(const QString& key);     // empty if the key is not text
    void replicasAsked(const QString& subject); // for the page Replicas
    void said(const QString& message);

protected:
    void showEvent(QShowEvent* event) override;

private:
    QWidget* makeEmptyPane();
    QWidget* makeAside();
    void showSelection();
    void askConflict();
    void healThenMerge();
    void mergeIfHealed();

    Session& m_session;
    const Theme& m_theme;
    OwnershipBars* m_ownership;
    QWidget* m_empty;
    KeyPane* m_key;
    NodePane* m_node;
    RangePane* m_range;
    QPushButton* m_back;          // to the selected key
    QWidget* m_aside;             // a node or a range, below that link
    std::optional<Key> m_toMerge; // once the split has healed
    int m_toJoin = 0;             // the members that ran on all sides
    QTimer m_healing;
};

} // namespace ringmaster
