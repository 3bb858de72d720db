// SPDX-License-Identifier: GPL-3.0-or-later
// A row of small buttons of which one is chosen. The arrow keys move the choice.
#pragma once

#include <QButtonGroup>
#include <QWidget>

namespace ringmaster {

class ChoiceRow : public QWidget {
    Q_OBJECT
public:
    // The first text is chosen.
    ChoiceRow(const QStringList& texts, QWidget* parent);

    // REQUIRES: no more texts than at first.
    void setTexts(const QStringList& texts);
    int choice() const { return m_buttons.checkedId(); }
    void choose(int index); // does not emit chosen()

Q_SIGNALS:
    void chosen(int index);

private:
    QButtonGroup m_buttons;
};

} // namespace ringmaster
