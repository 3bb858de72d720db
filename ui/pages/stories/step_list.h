// SPDX-License-Identifier: GPL-3.0-or-later
// The steps of a story as a list: each with its sentence and, once it is due, its statements and checks.
#pragma once

#include "nodecore/lab/scenario/runner.h"
#include "ui/theme/theme.h"

#include <QAbstractListModel>
#include <QStyledItemDelegate>

namespace ringmaster {

struct StepRow {
    enum class State { Later, Next, Running, Done, Failed };
    struct Line {
        QString text;
        QString remark;
        bool isCheck = false;
        State state = State::Later;
        friend bool operator==(const Line&, const Line&) = default;
    };

    QString sentence;
    State state = State::Later;
    QList<Line> lines = {};
    friend bool operator==(const StepRow&, const StepRow&) = default;
};

// A row for each step of run.script. A run that has not started shows only sentences.
QList<StepRow> stepRows(const scenario::Run& run);

class StepList : public QAbstractListModel {
    Q_OBJECT
public:
    using QAbstractListModel::QAbstractListModel;

    void setRows(const QList<StepRow>& rows);
    const StepRow& row(int index) const { return m_rows.at(index); }

    int rowCount(const QModelIndex& parent = {}) const override;
    QVariant data(const QModelIndex& index, int role) const override;

private:
    QList<StepRow> m_rows;
};

class StepDelegate : public QStyledItemDelegate {
    Q_OBJECT
public:
    // theme and steps: must outlive the delegate.
    StepDelegate(const Theme& theme, const StepList& steps, QAbstractItemView* view);

    void paint(QPainter* painter, const QStyleOptionViewItem& option,
               const QModelIndex& index) const override;
    QSize sizeHint(const QStyleOptionViewItem& option, const QModelIndex& index) const override;

private:
    QRect sentenceBox(const QRect& row, const QString& sentence) const;
    void paintNumber(QPainter& painter, const QRectF& box, int number, StepRow::State state) const;
    void paintLine(QPainter& painter, const QRect& box, const StepRow::Line& line) const;

    const Theme& m_theme;
    const StepList& m_steps;
    const QAbstractItemView* m_view;
};

} // namespace ringmaster
