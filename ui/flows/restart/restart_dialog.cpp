// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/flows/restart/restart_dialog.h"

#include "ui/session/access/cluster_access.h"
#include "ui/theme/dialog_buttons.h"
#include "ui/theme/layouts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QLabel>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int restartRowsShown = 7;

bool mayRestartNodes(ClusterSource& source)
{
    const ClusterAccess* access = source.access();
    return access == nullptr || access->identity().role == UserRole::Admin;
}

} // namespace

void RestartDialog::showFor(Session& session, const Theme& theme, QWidget* parent)
{
    auto* dialog = parent->findChild<RestartDialog*>();
    if (dialog == nullptr || !dialog->isVisible())
        dialog = new RestartDialog(session, theme, parent);
    dialog->show();
    dialog->raise();
    dialog->activateWindow();
}

RestartDialog::RestartDialog(Session& session, const Theme& theme, QWidget* parent)
    : QDialog(parent)
    , m_session(session)
    , m_table(new TextTable(theme, {{tr("Node"), 150}, {tr("Version"), 110}, {tr("Restart")}}, this))
    , m_status(makeParagraph({}, QStringLiteral("body"), this, "restartStatus"))
    , m_start(makeButton(tr("Restart all nodes"), this, "startRestart"))
{
    setAttribute(Qt::WA_DeleteOnClose);
    setWindowTitle(tr("Rolling restart"));
    m_table->setAccessibleName(tr("Nodes and their restarts"));
    m_table->setEmptyText(tr("No node of the cluster has answered yet."));
    m_status->setTextInteractionFlags(Qt::TextSelectableByMouse);
    buildLayout();
    connect(m_cancel, &QPushButton::clicked, this, &RestartDialog::cancelOrClose);
    connect(m_start, &QPushButton::clicked, this, &RestartDialog::confirmAndStart);
    connect(&session, &Session::factsChanged, this, &RestartDialog::showState);
    showState();
    m_cancel->setFocus();
}

void RestartDialog::buildLayout()
{
    QLabel* explanation = makeParagraph(
        tr("A node restarts only while every key keeps its quorums without it. The next one follows when it "
           "serves again and has received the writes that it missed. Each node then runs the ringnode that "
           "is installed on its machine."),
        QStringLiteral("secondary"), this);
    m_status->setAlignment(Qt::AlignTop);
    m_status->setMinimumHeight(3 * m_status->fontMetrics().lineSpacing());
    auto* buttons = new DialogButtons(this);
    m_cancel = buttons->cancelButton();
    m_cancel->setObjectName(QStringLiteral("cancelRestart"));
    m_cancel->disconnect(this); // see cancelOrClose()
    buttons->addMain(m_start);
    buttons->pressOnReturn(m_cancel); // the Return key restarts nothing by accident
    QVBoxLayout* layout = dialogColumn(this, 8);
    layout->addWidget(makeLabel(tr("Restart all nodes, one at a time"), QStringLiteral("strong"), this));
    layout->addWidget(explanation);
    layout->addWidget(m_table);
    layout->addWidget(m_status, 1);
    layout->addLayout(buttons);
    setMinimumWidth(560);
}

void RestartDialog::confirmAndStart()
{
    if (!m_session.mark().production)
        return start();
    DangerPrompt::ask(
        {tr("Restart all nodes?"),
         tr("Clients of a node that restarts must try again at another node. The data stays on disk."),
         tr("Restart all nodes")},
        m_session.mark(), this, [this] { start(); });
}

void RestartDialog::start()
{
    const QList<MemberSnapshot>& members = m_session.source().snapshot().members;
    m_run = std::make_unique<RestartRun>(members, RollingRestart(membersToRestart(members)));
    connect(m_run.get(), &RestartRun::changed, this, &RestartDialog::showState);
    m_cancel->setFocus();
    m_run->start();
}

void RestartDialog::cancelOrClose()
{
    if (isRunning())
        m_run->cancel();
    else
        reject();
}

void RestartDialog::reject()
{
    if (isRunning())
        m_run->cancel();
    QDialog::reject();
}

void RestartDialog::showState()
{
    const QList<MemberSnapshot>& members = m_session.source().snapshot().members;
    const QStringList names = m_run ? m_run->state().nodes() : membersToRestart(members);
    QList<TextRow> rows;
    for (const QString& name : names) {
        const auto member = std::ranges::find(members, name, &MemberSnapshot::name);
        const QString version = member == members.end() ? QString() : member->version;
        rows.append({name.toUtf8(), {{name}, {version, FontRole::Secondary}, progressOf(rows.size())}});
    }
    m_table->setRows(rows);
    m_table->fitHeight(restartRowsShown);
    const bool hasStopped = m_run && m_run->state().stage() == RollingRestart::Stage::Stopped;
    const bool isAllowed = mayRestartNodes(m_session.source());
    m_status->setText(m_run       ? m_run->state().status()
                      : isAllowed ? QString()
                                  : tr("Only an admin may restart nodes. Sign in as one."));
    setLook(m_status, "role", hasStopped ? QStringLiteral("bad") : QStringLiteral("body"));
    m_cancel->setText(isRunning() ? tr("Cancel") : tr("Close"));
    m_start->setEnabled(isAllowed && !isRunning() && !names.isEmpty());
    if (const int needed = heightForWidth(width()); isVisible() && needed > height())
        resize(width(), needed);
}

TextCell RestartDialog::progressOf(qsizetype node) const
{
    using Stage = RollingRestart::Stage;
    if (!m_run || node > m_run->state().completed())
        return {isRunning() ? tr("waiting") : tr("not begun"), FontRole::Secondary, Health::Unknown};
    if (node < m_run->state().completed())
        return {tr("restarted"), FontRole::Body, Health::Good};
    switch (m_run->state().stage()) {
    case Stage::Checking:
        return {tr("checking the quorums"), FontRole::Body, Health::Unknown};
    case Stage::Asking:
    case Stage::Returning:
        return {tr("restarting"), FontRole::Body, Health::Warning};
    case Stage::Linking:
        return {tr("linking with the others"), FontRole::Body, Health::Warning};
    case Stage::HandingOff:
        return {tr("receiving its hints"), FontRole::Body, Health::Warning};
    case Stage::Stopped:
        return {tr("stopped here"), FontRole::Body, Health::Bad};
    case Stage::Done:
    case Stage::Cancelled:
        break;
    }
    return {tr("cancelled"), FontRole::Secondary, Health::Unknown};
}

} // namespace ringmaster
