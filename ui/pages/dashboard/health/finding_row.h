// SPDX-License-Identifier: GPL-3.0-or-later
// One finding: its sign, its title and text, its time, the button of its remedy, and one to dismiss it.
#pragma once

#include "ui/pages/dashboard/health/finding_lines.h"
#include "ui/theme/theme.h"

#include <QWidget>

class QFrame;
class QLabel;
class QPushButton;

namespace ringmaster {

class HealthSign;

class FindingRow : public QWidget {
    Q_OBJECT
public:
    // theme must outlive the row.
    FindingRow(const Theme& theme, QWidget* parent);

    const FindingLine& line() const { return m_line; }
    void setLine(const FindingLine& line);
    void setFirst(bool isFirst); // the others have a rule above them
    // The width that the button needs, and the width that all rows keep for theirs.
    int buttonWidth() const;
    void setButtonWidth(int width);

Q_SIGNALS:
    void pressed();
    void dismissed();

private:
    FindingLine m_line;
    QFrame* m_rule;
    HealthSign* m_sign;
    QLabel* m_title;
    QLabel* m_text;
    QLabel* m_severity;
    QLabel* m_time;
    QPushButton* m_button;
    QPushButton* m_dismiss;
};

} // namespace ringmaster
