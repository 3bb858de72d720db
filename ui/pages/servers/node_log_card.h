// SPDX-License-Identifier: GPL-3.0-or-later
// The end of the selected node's log, below what is wrong with the node and the remedy. It reads the log only
// while it is shown.
#pragma once

#include "ui/pages/page.h"
#include "ui/widgets/cards/titled_card.h"

class QListView;

namespace ringmaster {

class LogFeed;
class LogModel;
class LongText;

class NodeLogCard : public TitledCard {
    Q_OBJECT
public:
    NodeLogCard(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    // The selected node, or else the first one; null if there is none.
    const NodeRow* node() const;
    void follow();

    const PageContext m_context;
    LogFeed* m_feed;
    LogModel* m_lines;
    LongText* m_advice;
    QPushButton* m_remedy;
    QListView* m_list;
    QTimer m_timer;
    bool m_showsEnd = true;
};

} // namespace ringmaster
