// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/theme/dialog_buttons.h"

#include "ui/theme/style_sheet.h"

#include <QDialog>
#include <QPushButton>

namespace ringmaster {

DialogButtons::DialogButtons(QDialog* dialog, const QString& cancelText)
    : m_dialog(dialog)
    , m_cancel(makeButton(cancelText, dialog, "cancel"))
{
    connect(m_cancel, &QPushButton::clicked, dialog, &QDialog::reject);
    setSpacing(8);
    addStretch(0); // takes the room that no aside asks for
    addWidget(m_cancel);
}

void DialogButtons::addAside(QWidget* aside, int stretch)
{
    putBeforeCancel(aside, m_asides++, stretch);
}

QPushButton* DialogButtons::addAct(QPushButton* button)
{
    putBeforeCancel(button, indexOf(m_cancel), 0);
    return button;
}

void DialogButtons::putBeforeCancel(QWidget* widget, int index, int stretch)
{
    insertWidget(index, widget, stretch);
    // Qt moves the second widget behind the first. Two moves put the widget just before Cancel.
    QWidget::setTabOrder(m_cancel, widget);
    QWidget::setTabOrder(widget, m_cancel);
    if (m_main != nullptr)
        QWidget::setTabOrder(m_cancel, m_main);
}

QPushButton* DialogButtons::addMain(QPushButton* button)
{
    m_main = button;
    button->setProperty("kind", QStringLiteral("primary"));
    button->setDefault(true);
    addWidget(button);
    QWidget::setTabOrder(m_cancel, button);
    return button;
}

QPushButton* DialogButtons::addAccept(const QString& text, const QString& objectName)
{
    auto* button = new QPushButton(text, m_dialog);
    button->setObjectName(objectName);
    connect(button, &QPushButton::clicked, m_dialog, &QDialog::accept);
    return addMain(button);
}

void DialogButtons::pressOnReturn(QPushButton* button)
{
    m_main->setDefault(false);
    m_main->setAutoDefault(button == m_main);
    m_cancel->setAutoDefault(button != nullptr);
    if (button != nullptr)
        button->setDefault(true);
}

} // namespace ringmaster
