// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/leave_prompt.h"

#include "ui/session/words.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"

#include <QCheckBox>
#include <QLabel>
#include <QPushButton>

namespace ringmaster {
namespace {

QStringList firstLooseEnds(const QStringList& all)
{
    constexpr int mostNamed = 5;
    constexpr int mostLetters = 60;
    QStringList names;
    for (const QString& name : all.mid(0, mostNamed))
        names.append(visibleText(name.left(mostLetters)));
    if (all.size() > mostNamed)
        names.append(LeavePrompt::tr("%1 more").arg(all.size() - mostNamed));
    return names;
}

} // namespace

LeavePrompt::LeavePrompt(const LooseEnds& ends, QWidget* parent)
    : QDialog(parent)
{
    setAttribute(Qt::WA_DeleteOnClose);
    setAttribute(Qt::WA_WindowPropagation);
    setObjectName(QStringLiteral("leavePrompt"));
    setWindowTitle(tr("Close Ringmaster"));
    setMinimumWidth(440);
    QVBoxLayout* layout = dialogColumn(this, 8);
    const bool canStop = !ends.runningNodes.isEmpty();
    addText(canStop
                ? tr("Stop the nodes? Still running: %1").arg(ends.runningNodes.join(QStringLiteral(", ")))
                : tr("Close the window?"),
            QStringLiteral("strong"));
    if (canStop)
        addText(tr("If they keep running, the window finds them the next time. If they stop, they keep their "
                   "data and start again with the window."),
                QStringLiteral("secondary"));
    for (const QString& draft : ends.drafts)
        addText(tr("Closing discards %1.").arg(draft), QStringLiteral("warning"));
    if (!ends.faults.isEmpty()) {
        addText(tr("Still broken: %1.").arg(firstLooseEnds(ends.faults).join(QStringLiteral("; "))),
                QStringLiteral("warning"));
        m_heal = new QCheckBox(canStop ? tr("Heal it, also if the nodes keep running") : tr("Heal it first"),
                               this);
        m_heal->setObjectName(QStringLiteral("healFirst"));
        m_heal->setChecked(true);
        layout->addWidget(m_heal);
    }
    layout->addSpacing(12);
    layout->addLayout(buildButtons(ends));
}

void LeavePrompt::addText(const QString& text, const QString& role)
{
    QLabel* label = makeParagraph(text, role, this);
    layout()->addWidget(label);
}

QLayout* LeavePrompt::buildButtons(const LooseEnds& ends)
{
    auto* buttons = new DialogButtons(this);
    QPushButton* leave = makeButton(ends.runningNodes.isEmpty() ? tr("Close") : tr("Leave them running"),
                                    this, "leaveRunning");
    connect(leave, &QPushButton::clicked, this,
            [this] { choose(m_heal != nullptr && m_heal->isChecked() ? Leaving::Healed : Leaving::AsItIs); });
    QPushButton* usual = leave;
    if (!ends.runningNodes.isEmpty()) {
        usual = makeButton(tr("Stop them"), this, "stopNodes");
        connect(usual, &QPushButton::clicked, this, [this] { choose(Leaving::Stopped); });
        buttons->addAct(leave);
    }
    buttons->addMain(usual);
    QPushButton* onReturn = ends.drafts.isEmpty() ? usual : buttons->cancelButton(); // it discards no input
    buttons->pressOnReturn(onReturn);
    onReturn->setFocus();
    return buttons;
}

void LeavePrompt::choose(Leaving leaving)
{
    accept();
    Q_EMIT chosen(leaving);
}

} // namespace ringmaster
