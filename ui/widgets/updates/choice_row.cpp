// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/updates/choice_row.h"

#include "ui/theme/layouts.h"

#include <QPushButton>

namespace ringmaster {

ChoiceRow::ChoiceRow(const QStringList& texts, QWidget* parent)
    : QWidget(parent)
{
    QHBoxLayout* row = bareRow(this, 4);
    for (const QString& text : texts) {
        auto* button = new QPushButton(text, this);
        button->setProperty("kind", QStringLiteral("choice"));
        button->setCheckable(true);
        m_buttons.addButton(button, row->count());
        row->addWidget(button);
    }
    choose(0);
    connect(&m_buttons, &QButtonGroup::idClicked, this, &ChoiceRow::chosen);
}

void ChoiceRow::setTexts(const QStringList& texts)
{
    for (int index = 0; QAbstractButton * button : m_buttons.buttons()) {
        button->setText(texts.value(index));
        button->setVisible(index++ < texts.size());
    }
    choose(0);
}

void ChoiceRow::choose(int index)
{
    m_buttons.button(index)->setChecked(true);
}

} // namespace ringmaster
