// SPDX-License-Identifier: GPL-3.0-or-later
// The Events page: everything that has happened since the window was opened, the latest first. Return or a
// double click goes to what the event is about.
#pragma once

#include "ui/pages/events/event_log.h"
#include "ui/pages/page.h"

#include <QAbstractListModel>
#include <QStyledItemDelegate>

class QLabel;
class QLineEdit;
class QListView;

namespace ringmaster {

PageSpec eventsPage();

class EventModel : public QAbstractListModel {
    Q_OBJECT
public:
    enum Role { EventRole = Qt::UserRole + 1 };
    using QAbstractListModel::QAbstractListModel;

    // which: std::nullopt: all kinds. find: a part of the words.
    void setEvents(const QList<ClusterEvent>& events, std::optional<ClusterEvent::Kind> which,
                   const QString& find);
    int rowOf(const ClusterEvent& event) const; // -1: none
    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    QList<ClusterEvent> m_events;
};

class EventDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // theme must outlive the delegate.
    explicit EventDelegate(const Theme& theme, QObject* parent = nullptr)
        : QStyledItemDelegate(parent)
        , m_theme(theme)
    {}
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem&, const QModelIndex&) const override { return {200, 28}; }

private:
    const Theme& m_theme;
};

class EventsPage : public Page {
    Q_OBJECT
public:
    EventsPage(const PageContext& context, QWidget* parent);

protected:
    void showEvent(QShowEvent* event) override;

private:
    void build();
    void addKeyAction();
    void take(bool isNew);
    void showEvents();
    void goTo(const ClusterEvent& event);

    const PageContext m_context;
    EventLog m_log;
    EventModel* m_model;
    std::optional<ClusterEvent::Kind> m_which;
    QTimer m_soon; // many events are shown together
    QLabel* m_subtitle = nullptr;
    QLineEdit* m_find = nullptr;
    QListView* m_list = nullptr;
};

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::ClusterEvent)
