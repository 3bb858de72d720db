// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/confirm/unsaved_prompt.h"

#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

UnsavedPrompt::UnsavedPrompt(const QString& draft, bool canSave, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"unsavedPrompt"_s);
    setWindowTitle(tr("Unsaved changes"));
    setFixedWidth(480);
    QLabel* question =
        makeLabel((canSave ? tr("Save %1?") : tr("Discard %1?")).arg(draft), u"strong"_s, this);
    question->setWordWrap(true);
    auto* buttons = new QHBoxLayout;
    const auto addButton = [&](const QString& text, const QString& name) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, &QDialog::accept);
        buttons->addWidget(button);
        return button;
    };
    QPushButton* usual = addButton(tr("Keep editing"), u"cancel"_s);
    buttons->addStretch(1);
    connect(addButton(tr("Discard"), u"discard"_s), &QPushButton::clicked, this,
            &UnsavedPrompt::discardAsked);
    if (canSave) {
        usual = addButton(tr("Save"), u"save"_s);
        connect(usual, &QPushButton::clicked, this, &UnsavedPrompt::saveAsked);
    }
    usual->setProperty("kind", u"primary"_s);
    usual->setDefault(true);
    usual->setFocus();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->addWidget(question);
    layout->addSpacing(12);
    layout->addLayout(buttons);
}

} // namespace ringmaster
