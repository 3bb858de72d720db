// SPDX-License-Identifier: GPL-3.0-or-later
// The last lines of all logs by time, of which a filter selects the rows. Bounded: the oldest lines go first.
#pragma once

#include "ui/flows/logs/cluster_log.h"

#include <QAbstractListModel>

namespace ringmaster {

struct LogFilter {
    Severity least = Severity::Debug;
    QString node = {}; // empty: all
    QString text = {}; // a part of the line; empty: all
    bool accepts(const LogRecord& record) const;
    friend bool operator==(const LogFilter&, const LogFilter&) = default;
};

class LogModel : public QAbstractListModel {
    Q_OBJECT
public:
    static constexpr qsizetype mostLines = 20'000;
    enum Role { RecordRole = Qt::UserRole + 1 };
    enum class Direction { Up, Down };
    using QAbstractListModel::QAbstractListModel;

    // records: the oldest first. They may be older than lines that are there already.
    void add(const QList<LogRecord>& records);
    void setFilter(const LogFilter& filter);
    const LogFilter& filter() const { return m_filter; }
    qsizetype lineCount() const { return m_all.size(); } // including those that the filter hides

    int rowOf(const LogRecord& record) const; // -1: not shown
    // Returns the nearest row beyond `from` that contains text, and continues at the other end. from may be
    // -1 or rowCount(). -1: there is none.
    int find(const QString& text, int from, Direction direction) const;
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
