// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/confirm/unsaved_prompt.h"

#include "ui/theme/dialog_buttons.h"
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
        makeParagraph((canSave ? tr("Save %1?") : tr("Discard %1?")).arg(draft), u"strong"_s, this);
    auto* buttons = new DialogButtons(this, tr("Keep editing"));
    QPushButton* usual = buttons->cancelButton();
    QPushButton* discard = nullptr;
    if (canSave) {
        discard = buttons->addAct(new QPushButton(tr("Discard"), this));
        discard->setObjectName(u"discard"_s);
        connect(discard, &QPushButton::clicked, this, &QDialog::accept);
        usual = buttons->addAccept(tr("Save"), u"save"_s);
        connect(usual, &QPushButton::clicked, this, &UnsavedPrompt::saveAsked);
    } else {
        discard = buttons->addAccept(tr("Discard"), u"discard"_s);
    }
    connect(discard, &QPushButton::clicked, this, &UnsavedPrompt::discardAsked);
    buttons->pressOnReturn(usual);
    usual->setFocus();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->addWidget(question);
    layout->addSpacing(12);
    layout->addLayout(buttons);
}

} // namespace ringmaster
