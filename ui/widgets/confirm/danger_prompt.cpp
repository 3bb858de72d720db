// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/widgets/confirm/danger_prompt.h"

#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QLabel>
#include <QLineEdit>
#include <QPushButton>

namespace ringmaster {

void DangerPrompt::ask(const Danger& danger, const ClusterMark& cluster, QWidget* parent,
                       std::function<void()> act, std::function<void()> declined)
{
    auto* prompt = new DangerPrompt(danger, cluster, parent);
    connect(prompt, &QDialog::accepted, parent, std::move(act));
    if (declined)
        connect(prompt, &QDialog::rejected, parent, std::move(declined));
    prompt->open();
}

DangerPrompt::DangerPrompt(const Danger& danger, const ClusterMark& cluster, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setObjectName(QStringLiteral("dangerPrompt"));
    setWindowTitle(danger.question);
    setMinimumWidth(440);
    QLabel* consequence = makeParagraph(danger.consequence, QStringLiteral("secondary"), this);
    auto* buttons = new DialogButtons(this);
    QPushButton* cancel = buttons->cancelButton();
    m_agree = buttons->addAccept(danger.act, QStringLiteral("agree"));
    m_agree->setProperty("tone", QStringLiteral("bad"));
    // The Return key cancels, so that nobody destroys anything by accident, unless it follows the cluster's
    // name.
    buttons->pressOnReturn(cancel);
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(danger.question, QStringLiteral("strong"), this));
    layout->addWidget(consequence);
    if (danger.details != nullptr)
        layout->addWidget(danger.details);
    if (cluster.production) {
        auto* name = new QLineEdit(this);
        name->setObjectName(QStringLiteral("clusterName"));
        name->setAccessibleName(tr("The cluster's name"));
        layout->addSpacing(4);
        QLabel* why =
            makeParagraph(tr("%1 is marked as production. To continue, type its name:").arg(cluster.name),
                          QStringLiteral("warning"), this);
        layout->addWidget(why);
        layout->addWidget(name);
        setTabOrder(name, cancel);
        setTabOrder(cancel, m_agree);
        name->setFocus();
        m_agree->setEnabled(false);
        connect(name, &QLineEdit::textChanged, this,
                [this, cancel, wanted = cluster.name](const QString& typed) {
                    m_agree->setEnabled(typed == wanted);
                    (typed == wanted ? m_agree : cancel)->setDefault(true);
                });
    }
    layout->addSpacing(12);
    layout->addLayout(buttons);
}

} // namespace ringmaster
