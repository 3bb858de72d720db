// SPDX-License-Identifier: GPL-3.0-or-later
// What the Faults page does to nodes, and its question before a cluster is broken.
#include "ui/flows/restart/quorum_prompt.h"
#include "ui/pages/faults/faults_page.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QMenu>
#include <QPushButton>

namespace ringmaster {

namespace {

constexpr int slowDiskMs = 50;
constexpr qint64 clockOffsetsMs[] = {3'600'000, 60'000, 5'000, 0, -5'000, -60'000, -3'600'000};

} // namespace

void FaultsPage::breakAfterAsking(const QString& what, const std::function<void()>& act)
{
    const ClusterMark mark = m_context.session.mark();
    if (!mark.production)
        return act();
    DangerPrompt::ask({what,
                       tr("%1 is marked as production. Clients may notice slow or failed requests until you "
                          "heal it. No acknowledged write is lost.")
                           .arg(mark.name),
                       tr("Break it")},
                      mark, this, act);
}

QPushButton* FaultsPage::makeNodeButton(const QString& text, const QString& name, NodeAct act)
{
    auto* button = new QPushButton(text, this);
    auto* menu = new QMenu(button);
    menu->setObjectName(name);
    button->setMenu(menu);
    if (act == NodeAct::Pause && !m_context.session.source().managesProcesses()) {
        button->setEnabled(false);
        button->setToolTip(plainToolTip(tr("A window can pause only nodes that it has started itself.")));
    }
    connect(menu, &QMenu::aboutToShow, this, [this, menu, act] { fillMenu(menu, act); });
    return button;
}

void FaultsPage::fillMenu(QMenu* menu, NodeAct act)
{
    menu->clear();
    qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    const ClusterFacts& facts = m_context.session.facts();
    for (const QString& node : m_watch.members()) {
        if (act == NodeAct::TurnClock) {
            addClockMenu(menu, node);
            continue;
        }
        const FaultReport report = m_watch.board().reportOf(node);
        const NodeRow* row = facts.node(node);
        QAction* entry = menu->addAction(node);
        entry->setCheckable(true);
        entry->setEnabled(act == NodeAct::Pause ? row != nullptr && canPause(*row)
                                                : m_watch.injection(node) == Injection::Enabled);
        entry->setChecked(act == NodeAct::Pause      ? row != nullptr && row->state == NodeState::Paused
                          : act == NodeAct::FillDisk ? report.diskFull
                                                     : report.diskSlowMs > 0);
        connect(entry, &QAction::triggered, this, [this, act, node](bool on) { doToNode(act, node, on); });
    }
}

void FaultsPage::doToNode(NodeAct act, const QString& node, bool isOn)
{
    const auto change = [this, act, node, isOn] {
        const FaultReport report = m_watch.board().reportOf(node);
        if (act == NodeAct::Pause)
            m_context.session.source().setPaused(node, isOn);
        else if (act == NodeAct::FillDisk)
            m_watch.send({diskOrder(node, isOn, report.diskSlowMs)});
        else
            m_watch.send({diskOrder(node, report.diskFull, isOn ? slowDiskMs : 0)});
    };
    if (!isOn)
        return change();
    if (act == NodeAct::Pause &&
        askIfQuorumEnds(m_context.session, node, tr("Pause %1").arg(node), this, change))
        return;
    breakAfterAsking(act == NodeAct::Pause      ? tr("Pause %1?").arg(node)
                     : act == NodeAct::FillDisk ? tr("Fill the disk of %1?").arg(node)
                                                : tr("Slow the disk of %1?").arg(node),
                     change);
}

void FaultsPage::addClockMenu(QMenu* menu, const QString& node)
{
    QMenu* offsets = menu->addMenu(node);
    offsets->setEnabled(m_watch.injection(node) == Injection::Enabled);
    for (const qint64 offsetMs : clockOffsetsMs) {
        QAction* entry =
            offsets->addAction(offsetMs == 0 ? tr("The right time") : clockOffsetWords(offsetMs));
        entry->setCheckable(true);
        entry->setChecked(offsetMs == m_watch.board().reportOf(node).clockJumpMs);
        connect(entry, &QAction::triggered, this, [this, node, offsetMs] { turnClock(node, offsetMs); });
    }
}

void FaultsPage::turnClock(const QString& node, qint64 offsetMs)
{
    const auto turn = [this, node, offsetMs] { m_watch.send({clockOrder(node, offsetMs)}); };
    if (offsetMs == 0)
        return turn();
    breakAfterAsking(tr("Turn the clock of %1?").arg(node), turn);
}

} // namespace ringmaster
