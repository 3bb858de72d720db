// SPDX-License-Identifier: GPL-3.0-or-later
// The last lines of all logs by time, of which a filter selects the rows. Bounded: the oldest lines go first.
#pragma once

#include "ui/flows/logs/cluster_log.h"

#include <QAbstractListModel>

namespace ringmaster {

struct LogFilter {
    Severity least = Severity::Debug; // of a log line; events always pass
    QString node = {};                // empty: all
    QString text = {};                // a part of the line; empty: all
    bool accepts(const LogRecord& record) const;
    friend bool operator==(const LogFilter&, const LogFilter&) = default;
};

class LogModel : public QAbstractListModel {
    Q_OBJECT
public:
    static constexpr qsizetype mostLines = 20'000;
    enum Role { RecordRole = Qt::UserRole + 1 };
    using QAbstractListModel::QAbstractListModel;

    // records: the oldest first. They may be older than lines that are there already.
    void add(const QList<LogRecord>& records);
    // Replaces the event that has the same time and number, if it is still there.
    void replaceEvent(const LogRecord& event);
    void setFilter(const LogFilter& filter);
    const LogFilter& filter() const { return m_filter; }

    int rowOf(const LogRecord& record) const; // -1: not shown
    // The line as it is in the file, for copying.
    QString lineAt(int row) const;

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role = Qt::DisplayRole) const override;

private:
    void showMore(const QList<LogRecord>& records);
    void dropOldest();

    QList<LogRecord> m_all; // by time, as m_shown
    QList<LogRecord> m_shown;
    LogFilter m_filter;
};

} // namespace ringmaster

Q_DECLARE_METATYPE(ringmaster::LogRecord)
