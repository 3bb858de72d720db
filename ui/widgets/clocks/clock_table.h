// SPDX-License-Identifier: GPL-3.0-or-later
// Shows named vector clocks on a card, below each other or in one line. Scrolls if they are many.
#pragma once

#include "ui/theme/text_card.h"
#include "ui/widgets/clocks/shown_clock.h"

#include <QScrollArea>

namespace ringmaster {

class Theme;

struct ClockRow {
    QString name;
    ShownClock clock;
    QString remark = {};
};

class ClockTable : public QScrollArea {
    Q_OBJECT
public:
    enum class Form { Whole, WithoutRemarks, OneLine };

    // theme: must outlive the table.
    ClockTable(const Theme& theme, QWidget* parent);

    // Leaves out the rows without a clock.
    void setRows(QList<ClockRow> rows);
    const QList<ClockRow>& rows() const { return m_rows; }
    void setForm(Form form);

private:
    class Sheet;

    void fill();
    TextCard table() const;
    TextCard oneLine() const;
    TextCard nameOf(const ClockRow& row) const;

    const Theme& m_theme;
    QList<ClockRow> m_rows;
    Form m_form = Form::Whole;
    Sheet* m_sheet;
};

} // namespace ringmaster
