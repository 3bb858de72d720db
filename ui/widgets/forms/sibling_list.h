// SPDX-License-Identifier: GPL-3.0-or-later
// The siblings in a result: a row with clock and value for each, with a button to use its clock.
#pragma once

#include "ui/widgets/forms/sibling_row.h"

#include <QWidget>

class QVBoxLayout;

namespace ringmaster {

class SiblingList : public QWidget {
    Q_OBJECT
public:
    explicit SiblingList(QWidget* parent = nullptr);

    // Shows at most maxShown rows, and the number of the others.
    void setRows(const QList<SiblingRow>& rows);
    void clear() { setRows({}); }
    // The clock and the value of each row.
    QStringList texts() const;

    static constexpr int maxShown = 50;

Q_SIGNALS:
    void clockTaken(const ringmaster::SiblingClock& clock);

private:
    void build();
    void addRow(const SiblingRow& row);
    void addWords(QWidget* frame, const SiblingRow& row) const;
    void addLinks();

    QList<SiblingRow> m_rows;
    QVBoxLayout* m_layout;
};

} // namespace ringmaster
