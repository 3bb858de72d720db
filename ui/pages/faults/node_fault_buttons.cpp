// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/faults/node_fault_buttons.h"

#include "ui/flows/restart/quorum_prompt.h"
#include "ui/theme/style_sheet.h"

#include <QGridLayout>
#include <QMenu>
#include <QPushButton>

#include <array>

namespace ringmaster {

using namespace Qt::StringLiterals;

namespace {

constexpr int slowDiskMs = 50;
constexpr std::array clockOffsetsMs{3'600'000, 60'000, 5'000, 0, -5'000, -60'000, -3'600'000};

} // namespace

NodeFaultButtons::NodeFaultButtons(Session& session, AskFirst askFirst, QWidget* parent)
    : QWidget(parent)
    , m_session(session)
    , m_watch(session.faults())
    , m_askFirst(std::move(askFirst))
{
    auto* grid = new QGridLayout(this);
    grid->setContentsMargins(0, 0, 0, 0);
    grid->setSpacing(4);
    grid->addWidget(makeNodeButton(tr("Pause a node"), u"pauseMenu"_s, Trouble::Pause), 0, 0);
    grid->addWidget(makeNodeButton(tr("Turn a clock"), u"clockMenu"_s, Trouble::TurnClock), 0, 1);
    grid->addWidget(makeNodeButton(tr("Fill a disk"), u"fillMenu"_s, Trouble::FillDisk), 1, 0);
    grid->addWidget(makeNodeButton(tr("Slow a disk"), u"slowMenu"_s, Trouble::SlowDisk), 1, 1);
}

QPushButton* NodeFaultButtons::makeNodeButton(const QString& text, const QString& name, Trouble trouble)
{
    auto* button = new QPushButton(text, this);
    auto* menu = new QMenu(button);
    menu->setObjectName(name);
    button->setMenu(menu);
    if (trouble == Trouble::Pause && !m_session.source().managesProcesses()) {
        button->setEnabled(false);
        button->setToolTip(plainToolTip(tr("A window can pause only nodes that it has started itself.")));
    }
    connect(menu, &QMenu::aboutToShow, this, [this, menu, trouble] { fillMenu(menu, trouble); });
    return button;
}

void NodeFaultButtons::fillMenu(QMenu* menu, Trouble trouble)
{
    menu->clear();
    qDeleteAll(menu->findChildren<QMenu*>(Qt::FindDirectChildrenOnly));
    const ClusterFacts& facts = m_session.facts();
    for (const QString& node : m_watch.members()) {
        if (trouble == Trouble::TurnClock) {
            addClockMenu(menu, node);
            continue;
        }
        const FaultReport report = m_watch.board().reportOf(node);
        const NodeRow* row = facts.node(node);
        QAction* entry = menu->addAction(node);
        entry->setCheckable(true);
        entry->setEnabled(trouble == Trouble::Pause ? row != nullptr && canPause(*row)
                                                    : m_watch.injection(node) == Injection::Enabled);
        entry->setChecked(trouble == Trouble::Pause      ? row != nullptr && row->state == NodeState::Paused
                          : trouble == Trouble::FillDisk ? report.diskFull
                                                         : report.diskSlowMs > 0);
        connect(entry, &QAction::triggered, this,
                [this, trouble, node](bool on) { doToNode(trouble, node, on); });
    }
}

void NodeFaultButtons::doToNode(Trouble trouble, const QString& node, bool isOn)
{
    const auto change = [this, trouble, node, isOn] {
        const FaultReport report = m_watch.board().reportOf(node);
        if (trouble == Trouble::Pause)
            m_session.source().act(node, isOn ? NodeAct::Pause : NodeAct::Resume);
        else if (trouble == Trouble::FillDisk)
            m_watch.send({diskOrder(node, isOn, report.diskSlowMs)});
        else
            m_watch.send({diskOrder(node, report.diskFull, isOn ? slowDiskMs : 0)});
    };
    if (!isOn)
        return change();
    if (trouble == Trouble::Pause && askIfQuorumEnds(m_session, node, tr("Pause %1").arg(node), this, change))
        return;
    m_askFirst(trouble == Trouble::Pause      ? tr("Pause %1?").arg(node)
               : trouble == Trouble::FillDisk ? tr("Fill the disk of %1?").arg(node)
                                              : tr("Slow the disk of %1?").arg(node),
               change);
}

void NodeFaultButtons::addClockMenu(QMenu* menu, const QString& node)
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

void NodeFaultButtons::turnClock(const QString& node, qint64 offsetMs)
{
    const auto turn = [this, node, offsetMs] { m_watch.send({clockOrder(node, offsetMs)}); };
    if (offsetMs == 0)
        return turn();
    m_askFirst(tr("Turn the clock of %1?").arg(node), turn);
}

} // namespace ringmaster
