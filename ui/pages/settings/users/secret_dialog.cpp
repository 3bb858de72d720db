// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/settings/users/secret_dialog.h"

#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QClipboard>
#include <QGuiApplication>
#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

SecretDialog::SecretDialog(const ClientToken& token, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("The new access token of %1").arg(token.user));
    setMinimumWidth(640);
    auto* secret = new QLineEdit(token.secret, this);
    secret->setObjectName(QStringLiteral("tokenSecret"));
    secret->setAccessibleName(tr("Access token"));
    secret->setProperty("data", QStringLiteral("true"));
    secret->setReadOnly(true);
    QLabel* words =
        makeParagraph(tr("Copy the access token now: it cannot be shown again. Clients send it as "
                         "\"Authorization: Bearer TOKEN\", and ringctl takes it from RINGCTL_TOKEN."),
                      QStringLiteral("secondary"), this);
    QPushButton* copy = makeButton(tr("Copy"), this, "copyToken");
    auto* buttons = new DialogButtons(this, tr("Close"));
    buttons->addMain(copy);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(windowTitle(), QStringLiteral("strong"), this));
    layout->addWidget(secret);
    layout->addWidget(words);
    layout->addLayout(buttons);
    connect(copy, &QPushButton::clicked, this, [copy, secret] {
        QGuiApplication::clipboard()->setText(secret->text());
        copy->setText(tr("Copied"));
    });
    copy->setFocus();
}

} // namespace ringmaster
