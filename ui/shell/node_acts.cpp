// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/shell/node_acts.h"

#include "ui/flows/restart/quorum_prompt.h"
#include "ui/flows/restart/restart_dialog.h"
#include "ui/session/faults/fault_watch.h"
#include "ui/session/remedy.h"
#include "ui/session/servers/server_facts.h"
#include "ui/theme/style_sheet.h"
#include "ui/widgets/confirm/danger_prompt.h"

#include <QAction>
#include <QMenu>

#include <algorithm>

namespace ringmaster {
namespace {

auto fixedWords(const QString& text, const QString& withNode)
{
    return [text, withNode](const NodeRow&) { return std::pair(text, withNode); };
}

} // namespace

NodeActs::NodeActs(Session& session, const Theme& theme, QWidget* window)
    : QObject(window)
    , m_session(session)
    , m_window(window)
    , m_startAll(new QAction(tr("Start all nodes"), this))
    , m_restartAll(new QAction(tr("Restart all nodes, one at a time…"), this))
{
    addProcessActs();
    addRingActs();
    addJobActs();
    addOtherActs();
    m_startAll->setObjectName(QStringLiteral("startAllNodes"));
    m_restartAll->setObjectName(QStringLiteral("restartAllNodes"));
    connect(m_startAll, &QAction::triggered, this, &NodeActs::startAll);
    connect(m_restartAll, &QAction::triggered, this,
            [this, &theme] { RestartDialog::showFor(m_session, theme, m_window); });
    connect(&m_session, &Session::factsChanged, this, &NodeActs::update);
    connect(&m_session, &Session::selectionChanged, this, &NodeActs::update);
    connect(&m_session.faults(), &FaultWatch::changed, this, &NodeActs::update);
    update();
}

QAction* NodeActs::add(Act act)
{
    act.action = new QAction(this);
    act.action->setObjectName(QLatin1String(act.name));
    act.action->setShortcut(QKeySequence(act.keys));
    connect(act.action, &QAction::triggered, this, [this, run = act.run] { run(m_session.selectedNode()); });
    m_acts.append(act);
    return act.action;
}

void NodeActs::addProcessActs()
{
    add({.name = "restartNode",
         .group = Group::Process,
         .keys = tr("Ctrl+Shift+R"),
         .isPossible = [](const NodeRow& row) { return canStart(row) || canStop(row); },
         .words =
             [](const NodeRow& row) {
                 return canStart(row) ? std::pair(tr("Start"), tr("Start %1"))
                                      : std::pair(tr("Restart"), tr("Restart %1"));
             },
         .run = [this](const QString& node) { command(NodeAct::Restart, node); }});
    add({.name = "stopNode",
         .group = Group::Process,
         .keys = tr("Ctrl+Shift+S"),
         .isPossible = canStop,
         .words = fixedWords(tr("Stop"), tr("Stop %1")),
         .run = [this](const QString& node) { command(NodeAct::Stop, node); }})
        ->setToolTip(tr("Ends the node cleanly (Ctrl+Shift+S)"));
    add({.name = "killNode",
         .group = Group::Process,
         .keys = tr("Ctrl+Shift+K"),
         .isPossible = canStop,
         .words = fixedWords(tr("Kill"), tr("Kill %1")),
         .run = [this](const QString& node) { command(NodeAct::Kill, node); }})
        ->setToolTip(tr("Ends the node at once, as a crash would (Ctrl+Shift+K)"));
    add({.name = "pauseNode",
         .group = Group::Process,
         .keys = tr("Ctrl+Shift+P"),
         .isPossible = canPause,
         .words =
             [](const NodeRow& row) {
                 return row.state == NodeState::Paused ? std::pair(tr("Resume"), tr("Resume %1"))
                                                       : std::pair(tr("Pause"), tr("Pause %1"));
             },
         .run =
             [this](const QString& node) {
                 const NodeRow* row = m_session.facts().node(node);
                 command(row && row->state == NodeState::Paused ? NodeAct::Resume : NodeAct::Pause, node);
             }});
}

void NodeActs::addRingActs()
{
    add({.name = "isolateNode",
         .group = Group::Network,
         .keys = tr("Ctrl+Shift+I"),
         .isPossible = [this](const NodeRow& row) { return canIsolate(row); },
         .words = fixedWords(tr("Isolate"), tr("Isolate %1")),
         .run =
             [this](const QString& node) {
                 interrupt(tr("Isolate %1").arg(node), [this, node] { m_session.faults().split({node}); });
             }})
        ->setToolTip(tr("Cuts its links to all other nodes. Clients still reach it (Ctrl+Shift+I)"));
    const auto addChange = [this](const char* name, const QString& change, auto isPossible, auto words) {
        add({.name = name,
             .group = Group::Ring,
             .keys = {},
             .isPossible = isPossible,
             .words = words,
             .run = [this, change](const QString& node) {
                 Q_EMIT pageAsked(QStringLiteral("plan"), change + QLatin1Char(' ') + node);
             }});
    };
    addChange("moveOnRing", QStringLiteral("move"), canLeave,
              fixedWords(tr("Move it on the ring…"), tr("Move %1 on the ring…")));
    if (m_session.source().isOnServers())
        return; // its jobs also revoke the node's key
    addChange("leaveRing", QStringLiteral("leave"), canLeave,
              fixedWords(tr("Take it out of the ring…"), tr("Take %1 out of the ring…")));
    addChange(
        "replaceNode", QStringLiteral("replace"),
        [this](const NodeRow& row) { return m_session.facts().managesProcesses && canBeReplaced(row); },
        fixedWords(tr("Replace it by a new node…"), tr("Replace %1 by a new node…")));
    addChange("removeNode", QStringLiteral("remove"), canBeReplaced,
              fixedWords(tr("Remove it for good…"), tr("Remove %1 for good…")));
}

void NodeActs::addJobActs()
{
    const auto addJob = [this](const char* name, JobKind kind, auto isPossible, auto words) {
        add({.name = name,
             .group = Group::Ring,
             .keys = {},
             .isPossible = isPossible,
             .words = words,
             .run = [this, kind](const QString& node) { Q_EMIT jobAsked({.kind = kind, .nodes = {node}}); }});
    };
    const ServerFacts* servers = m_session.source().serverFacts();
    const auto isManaged = [servers](const NodeRow& row) {
        const NodeRecord* node = servers != nullptr ? servers->record.node(row.name) : nullptr;
        // A local node on the ring leaves it by a plan.
        return node != nullptr ? node->phase != NodeRecord::Phase::Retired
                               : servers == nullptr && row.hasProcess && !row.isFormer && !row.inRing;
    };
    if (servers != nullptr)
        addJob(
            "replaceNode", JobKind::Replace,
            [isManaged](const NodeRow& row) { return isManaged(row) && canBeReplaced(row); },
            fixedWords(tr("Replace it…"), tr("Replace %1…")));
    addJob("retireNode", JobKind::Retire, isManaged, fixedWords(tr("Retire it…"), tr("Retire %1…")));
}

void NodeActs::addOtherActs()
{
    m_remedy = add({.name = "remedy",
                    .group = Group::Other,
                    .keys = {},
                    .isPossible = [](const NodeRow& row) { return remedyFor(row) != NodeRemedy::None; },
                    .words =
                        [](const NodeRow& row) {
                            const QString words = remedyWords(remedyFor(row));
                            return std::pair(words, QStringLiteral("%1: ") + words);
                        },
                    .run = [this](const QString& node) { applyRemedy(node); }});
    add({.name = "nodeLog",
         .group = Group::Other,
         .keys = tr("Ctrl+L"),
         .isPossible = [](const NodeRow&) { return true; },
         .words = fixedWords(tr("Show its log"), tr("Show the log of %1")),
         .run = [this](const QString& node) { Q_EMIT pageAsked(QStringLiteral("logs"), node); }});
}

QList<QAction*> NodeActs::actions() const
{
    QList<QAction*> all;
    for (const Act& act : m_acts)
        all.append(act.action);
    return all;
}

QList<QAction*> NodeActs::buttonActions() const
{
    QList<QAction*> some;
    for (const Act& act : m_acts) {
        if (act.group != Group::Other)
            some.append(act.action);
    }
    return some;
}

void NodeActs::fillMenu(QMenu& menu) const
{
    for (qsizetype at = 0; at < m_acts.size(); ++at) {
        if (at > 0 && m_acts.at(at).group != m_acts.at(at - 1).group)
            menu.addSeparator();
        menu.addAction(m_acts.at(at).action);
    }
}

void NodeActs::showMenu(const QString& node, QPoint at)
{
    m_session.select(SelectedNode{node});
    auto* menu = new QMenu(m_window);
    menu->setObjectName(QStringLiteral("nodeMenu"));
    menu->setAttribute(Qt::WA_DeleteOnClose);
    const NodeRow* row = m_session.facts().node(node);
    menu->addAction(row ? tr("%1 · %2").arg(node, stateWords(*row)) : node)->setEnabled(false);
    menu->addSeparator();
    fillMenu(*menu);
    // Qt would push the menu up over the pointer, where a second click would take one of its acts.
    const int height = menu->sizeHint().height();
    const bool fitsBelow = m_window->mapFromGlobal(at).y() + height <= m_window->height();
    menu->popup(fitsBelow ? at : at - QPoint(0, height));
}

QList<PaletteEntry> NodeActs::paletteEntries() const
{
    QList<PaletteEntry> entries;
    const ClusterFacts& facts = m_session.facts();
    for (const Act& act : m_acts) {
        if (act.group == Group::Process && !facts.managesProcesses)
            continue;
        for (const NodeRow& row : facts.nodes) {
            // The node's state may change while the palette is open, and with it what the act would do.
            const auto runAsNamed = [this, &act, node = row.name, named = act.words(row)] {
                if (const NodeRow* now = m_session.facts().node(node);
                    now && act.isPossible(*now) && act.words(*now) == named)
                    act.run(node);
            };
            if (act.isPossible(row))
                entries.append({act.words(row).second.arg(row.name),
                                row.name == m_session.selectedNode() ? act.keys : QString(), runAsNamed});
        }
    }
    return entries;
}

// The acts on processes and links keep their places while they are not possible, so that no button moves.
void NodeActs::update()
{
    const ClusterFacts& facts = m_session.facts();
    const NodeRow* row = facts.node(m_session.selectedNode());
    for (const Act& act : std::as_const(m_acts)) {
        const bool isPossible = row != nullptr && act.isPossible(*row);
        bool isOffered = isPossible;
        if (act.group == Group::Process)
            isOffered = facts.managesProcesses;
        else if (act.group == Group::Network)
            isOffered = m_session.faults().anyMemberHas(Injection::Enabled);
        act.action->setText(act.words(row ? *row : NodeRow()).first);
        act.action->setVisible(isOffered);
        act.action->setEnabled(isOffered && isPossible);
    }
    m_remedy->setToolTip(plainToolTip(row ? adviceWords(*row) : QString()));
    m_startAll->setVisible(facts.managesProcesses);
    m_startAll->setEnabled(facts.managesProcesses && !stoppedNodes().isEmpty());
}

bool NodeActs::canIsolate(const NodeRow& row) const
{
    const ClusterFacts& facts = m_session.facts();
    const auto hasCompany = [&](const ClusterSide& side) {
        return side.members.size() > 1 && side.members.contains(row.name);
    };
    return m_session.faults().canSplit() && std::ranges::any_of(facts.sides, hasCompany);
}

QStringList NodeActs::stoppedNodes() const
{
    QStringList names;
    for (const NodeRow& row : m_session.facts().nodes) {
        if (canStart(row) && !row.isFormer)
            names.append(row.name);
    }
    return names;
}

void NodeActs::command(NodeAct act, const QString& node)
{
    const NodeRow* row = m_session.facts().node(node);
    const auto run = [this, act, node] { m_session.source().act(node, act); };
    if (act == NodeAct::Start) { // a second click must not restart the node
        if (stoppedNodes().contains(node))
            m_session.source().act(node, NodeAct::Restart);
        return;
    }
    if (act == NodeAct::Resume || (act == NodeAct::Restart && row && canStart(*row)))
        return run();
    const QString what = act == NodeAct::Stop    ? tr("Stop %1").arg(node)
                         : act == NodeAct::Kill  ? tr("Kill %1").arg(node)
                         : act == NodeAct::Pause ? tr("Pause %1").arg(node)
                                                 : tr("Restart %1").arg(node);
    if (!askIfQuorumEnds(m_session, node, what, m_window, run))
        interrupt(what, run);
}

void NodeActs::startAll()
{
    if (m_session.source().isOnServers())
        return Q_EMIT jobAsked({.kind = JobKind::Start});
    for (const QString& stopped : stoppedNodes())
        m_session.source().act(stopped, NodeAct::Restart);
}

void NodeActs::restartAll()
{
    m_restartAll->trigger();
}

void NodeActs::applyRemedy(const QString& node)
{
    ClusterSource& source = m_session.source();
    const NodeRow* row = m_session.facts().node(node);
    switch (row ? remedyFor(*row) : NodeRemedy::None) {
    case NodeRemedy::FreePorts:
        return source.moveToFreePorts();
    case NodeRemedy::SetDataAside:
        if (!canBeRefilled(m_session.facts(), node)) {
            Q_EMIT refused(
                tr("Some keys of %1 have no other complete replica that is up, so they would "
                   "be lost. Nothing was changed. Start the other nodes, or restore the folder of %1.")
                    .arg(node));
            return;
        }
        return DangerPrompt::ask({tr("Refill %1 from the other replicas?").arg(node),
                                  tr("The store of %1 moves into a folder \"set-aside\" inside its data "
                                     "folder; nothing is deleted. "
                                     "%1 then starts empty. Writes that only %1 had taken stay in the old "
                                     "store and are not served.")
                                      .arg(node),
                                  tr("Set the data aside and start %1").arg(node)},
                                 m_session.mark(), m_window, [&source, node] { source.setDataAside(node); });
    case NodeRemedy::Readmit:
        return source.readmitNode(node);
    case NodeRemedy::Join:
        Q_EMIT pageAsked(QStringLiteral("plan"), QStringLiteral("join ") + node);
        break;
    case NodeRemedy::None:
        break;
    }
}

void NodeActs::interrupt(const QString& what, const std::function<void()>& run)
{
    if (!m_session.mark().production)
        return run();
    DangerPrompt::ask(
        {tr("%1?").arg(what), tr("Requests of clients may fail. The data stays on disk."), what},
        m_session.mark(), m_window, run);
}

} // namespace ringmaster
