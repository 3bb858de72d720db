// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/editor/unsaved_prompt.h"

#include "ui/theme/elided_label.h"
#include "ui/theme/style_sheet.h"

#include <QBoxLayout>
#include <QPushButton>

namespace ringmaster {

using namespace Qt::StringLiterals;

UnsavedPrompt::UnsavedPrompt(const QString& key, bool canSave, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(u"unsavedPrompt"_s);
    setWindowTitle(tr("Unsaved changes"));
    setFixedWidth(480);
    auto* question = new ElidedLabel(u"strong"_s, this);
    question->setWhole(key.isEmpty() ? tr("Save the new key?") : tr("Save your changes to %1?").arg(key));
    auto* buttons = new QHBoxLayout;
    const auto addButton = [&](const QString& text, const QString& name) {
        auto* button = new QPushButton(text, this);
        button->setObjectName(name);
        connect(button, &QPushButton::clicked, this, &QDialog::accept);
        buttons->addWidget(button);
        return button;
    };
    addButton(tr("Keep editing"), u"cancel"_s);
    buttons->addStretch(1);
    connect(addButton(tr("Discard"), u"discard"_s), &QPushButton::clicked, this,
            &UnsavedPrompt::discardAsked);
    QPushButton* save = addButton(tr("Save"), u"save"_s);
    connect(save, &QPushButton::clicked, this, &UnsavedPrompt::saveAsked);
    save->setProperty("kind", u"primary"_s);
    save->setEnabled(canSave);
    save->setDefault(canSave);
    if (canSave)
        save->setFocus();
    auto* layout = new QVBoxLayout(this);
    layout->setContentsMargins(24, 20, 24, 20);
    layout->addWidget(question);
    layout->addSpacing(12);
    layout->addLayout(buttons);
}

} // namespace ringmaster
