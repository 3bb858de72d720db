// SPDX-License-Identifier: GPL-3.0-or-later
// The Timeline page: the events since the window was opened, and on demand the last lines of all nodes' logs
// between them. Return or a double click goes to the node or request of a line.
//
// While the last line is in sight, new lines scroll into sight. When the user has scrolled up, the list
// rests.
#pragma once

#include "ui/pages/page.h"
#include "ui/pages/timeline/event_log.h"

#include <QTimer>

class QButtonGroup;
class QLabel;
class QLineEdit;
class QListView;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class LogDelegate;
class LogFeed;

PageSpec timelinePage();

class TimelinePage : public Page {
    Q_OBJECT
public:
    TimelinePage(const PageContext& context, QWidget* parent);

    // The only part is "logs", which shows all log lines.
    void showPart(const QString& id) override;
    // Shows only the lines of this node; an empty name shows those of all nodes.
    void showSubject(const QString& node) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    QLayout* buildFields();
    void buildList();
    void addCommands();
    void keepEndInSight();

    LogRecord currentRecord() const;
    void readNewLines();
    void applyFields();
    QStringList problems() const;
    void showProblems();
    void showLine();
    void copyLines();
    void goToSubject();
    void showOnLive(const Selection& selection);

    const PageContext m_context;
    LogFeed* m_feed;
    LogModel* m_model;
    EventLog m_events;
    LogDelegate* m_delegate;
    QTimer m_timer;
    bool m_follows = true; // the last line is in sight
    QString m_chosenNode;  // empty: all
    QLineEdit* m_find;
    QButtonGroup* m_levels; // the ids are the least Severity of a log line that is shown
    QPushButton* m_node;
    QPushButton* m_toEnd;
    QLabel* m_problem; // why a node has ended, or why lines are missing
    QListView* m_list;
    QPlainTextEdit* m_line; // the current line in full
};

} // namespace ringmaster
