// SPDX-License-Identifier: GPL-3.0-or-later
// The Logs page: the last lines of all nodes' logs, merged by time, with a filter and a search. Its subject
// is the name of a node, whose lines alone are then shown. The logs of nodes on this machine come from their
// files, the others through the API.
//
// While the last line is in sight, new lines scroll into sight. When the user has scrolled up, the list
// rests.
#pragma once

#include "ui/flows/logs/log_model.h"
#include "ui/pages/page.h"

#include <QTimer>

class QLabel;
class QListView;
class QPlainTextEdit;
class QPushButton;

namespace ringmaster {

class ElidedLabel;
class LogDelegate;
class LogFeed;
class LogFields;

PageSpec logPage();

class LogPage : public Page {
    Q_OBJECT
public:
    LogPage(const PageContext& context, QWidget* parent);

    void showSubject(const QString& node) override;

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    QLayout* buildTitle();
    void buildList();
    void keepEndInSight();

    void followNodes();
    void readNewLines();
    void applyFields();
    void findNext(LogModel::Direction direction);
    QStringList problems() const;
    void showProblems();
    void showCount();
    void showLine();
    void copyLines();

    const PageContext m_context;
    LogFeed* m_feed;
    LogModel* m_model;
    LogDelegate* m_delegate;
    QTimer m_timer;
    bool m_follows = true; // the last line is in sight
    ElidedLabel* m_subtitle;
    QPushButton* m_toEnd;
    LogFields* m_fields;
    QLabel* m_problem; // why a node has ended, or why its lines are missing
    QListView* m_list;
    QPlainTextEdit* m_line; // the current line in full
};

} // namespace ringmaster
