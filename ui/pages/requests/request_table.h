// SPDX-License-Identifier: GPL-3.0-or-later
// The requests of a RequestLog that pass a filter, as a table.
#pragma once

#include "ui/pages/requests/request_log.h"
#include "ui/theme/column_order.h"
#include "ui/theme/theme.h"

#include <QAbstractTableModel>
#include <QStyledItemDelegate>

namespace ringmaster {

struct RequestFilter {
    enum class Which { All, Slow, Failed };
    static constexpr double slowMs = 10;

    QByteArray key; // a part of the key; empty: all
    QString node;   // empty: all
    Which which = Which::All;
    std::optional<RequestTrace::Kind> kind = {}; // nothing: all
    friend bool operator==(const RequestFilter&, const RequestFilter&) = default;
};

bool passes(const RequestRow& row, const RequestFilter& filter);

class RequestTableModel : public QAbstractTableModel {
    Q_OBJECT
public:
    enum Column { Time, Kind, KeyColumn, Through, Quorum, Took, Outcome, ColumnCount };

    using QAbstractTableModel::QAbstractTableModel;

    // Adds new rows at the top and keeps the others, so that a selection survives.
    void setRows(const QList<RequestRow>& all, const RequestFilter& filter, ColumnOrder order = {});
    const QList<RequestRow>& rows() const { return m_rows; }
    int rowOf(const QString& id) const; // -1: none

    int rowCount(const QModelIndex& parent = {}) const override;
    int columnCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;
    QVariant headerData(int section, Qt::Orientation orientation, int role) const override;

private:
    QList<RequestRow> m_rows;
};

class RequestDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // Both must outlive the delegate.
    RequestDelegate(const RequestTableModel& model, const Session& session, const Theme& theme,
                    QObject* parent = nullptr);
    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;

private:
    QColor colourOf(const RequestRow& row, int column) const;

    const RequestTableModel& m_model;
    const Session& m_session;
    const Theme& m_theme;
};

} // namespace ringmaster
