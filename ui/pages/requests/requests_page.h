// SPDX-License-Identifier: GPL-3.0-or-later
// The Requests page: what clients ask of the cluster, as it happens; for one request, how it reached its
// quorum, and what other rules would have answered. Its subject is a trace id.
#pragma once

#include "nodecore/client/timeline/timeline.h"
#include "ui/pages/page.h"
#include "ui/pages/requests/request_table.h"

class QLabel;
class QLineEdit;
class QPushButton;
class QTableView;

namespace ringmaster {

class RedecideCard;
class SortHeader;
class TimelineView;

PageSpec requestsPage();

class RequestsPage : public Page {
    Q_OBJECT
public:
    RequestsPage(const PageContext& context, QWidget* parent);

    void showSubject(const QString& subject) override;
    // "json" or "shiviz", by the ending of path.
    void exportTo(const QString& path);

protected:
    void showEvent(QShowEvent* event) override;
    void hideEvent(QHideEvent* event) override;

private:
    void build();
    QWidget* buildHead();
    QWidget* buildKindChoice(QWidget* head);
    QWidget* buildTable();
    QWidget* buildDetail();
    void connectParts();

    void showRows();
    void showNode(const QString& name); // empty: all nodes
    void showFacts();
    void lookUp(const QString& id);
    void take(const QList<ClientTrace>& copies);
    void showTimeline();
    void showMoment();
    void askExport();

    const PageContext m_context;
    RequestLog m_log;
    RequestFilter m_filter;
    RequestTableModel* m_model;
    bool m_isPaused = false; // by the person
    QSet<QString> m_nodes;   // in the menu

    QString m_id; // of the request that is shown
    std::optional<Timeline> m_timeline;
    int m_awaited = 0;                 // members that have not said yet whether they know the request
    std::unique_ptr<QObject> m_asking; // deleted: its answers are ignored
    QTimer m_again;                    // a request that is not complete is looked up again

    QLabel* m_subtitle = nullptr;
    QLineEdit* m_key = nullptr;
    QPushButton* m_node = nullptr;
    QPushButton* m_pause = nullptr;
    SortHeader* m_header = nullptr;
    QTableView* m_table = nullptr;
    QLabel* m_noRows = nullptr;
    QWidget* m_lower = nullptr; // the detail with its scroll bar; hidden until a request is chosen
    QWidget* m_detail = nullptr;
    QLabel* m_title = nullptr;
    QLabel* m_moment = nullptr;
    TimelineView* m_view = nullptr;
    RedecideCard* m_redecide = nullptr;
};

} // namespace ringmaster
