// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/settings/settings_button.h"

#include "ui/theme/dialog_buttons.h"
#include "ui/theme/focus.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QDialog>
#include <QLabel>

namespace ringmaster {

using namespace Qt::StringLiterals;

SettingsButton::SettingsButton(NodeSettings settings, OptionFilter isOffered, QWidget* parent)
    : QPushButton(parent)
    , m_settings(std::move(settings))
    , m_isOffered(std::move(isOffered))
{
    setAutoDefault(false);
    connect(this, &QPushButton::clicked, this, &SettingsButton::openForm);
    showCount();
}

void SettingsButton::openForm()
{
    constexpr int formWidth = 620;
    auto* dialog = new QDialog(window());
    dialog->setAttribute(Qt::WA_DeleteOnClose);
    dialog->setWindowTitle(tr("Settings of all nodes"));
    auto* form = new SettingsForm(m_settings, m_isOffered, dialog);
    form->setFixedWidth(formWidth);
    auto* buttons = new DialogButtons(dialog);
    buttons->addAccept(tr("Use these settings"), u"useSettings"_s);
    QVBoxLayout* layout = dialogColumn(dialog, 12);
    layout->setSizeConstraint(QLayout::SetFixedSize);
    layout->addWidget(makeLabel(dialog->windowTitle(), u"headline"_s, dialog));
    layout->addWidget(form);
    layout->addLayout(buttons);
    orderTabsAsLaidOut(dialog);
    connect(dialog, &QDialog::accepted, this, [this, form] {
        m_settings = form->settings();
        showCount();
        Q_EMIT edited();
    });
    dialog->open();
    form->setFocus();
}

void SettingsButton::showCount()
{
    setText(tr("Settings of the nodes (%1)…").arg(m_settings.size()));
}

} // namespace ringmaster
