// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/lab/scenario/fault_ledger.h"

#include "nodecore/protocol/words/field.h"

#include <QJsonArray>

#include <algorithm>

namespace ringmaster::scenario {

using namespace Qt::StringLiterals;

void FaultLedger::apply(Verb verb, const QStringList& nodes, double number, const QStringList& members)
{
    const QString node = nodes.value(0);
    const QString peer = nodes.value(1);
    switch (verb) {
    case Verb::Cut:
        return cutBetween({node}, {peer});
    case Verb::CutOneWay:
        change(node).links[peer].isCut = true;
        return;
    case Verb::Delay:
        change(node).links[peer].delayMs = int(number);
        return;
    case Verb::Lose:
        change(node).links[peer].loss = number;
        return;
    case Verb::Isolate:
        m_isolated.insert(node);
        return cutBetween(nodes, members);
    case Verb::Split:
        return cutBetween(nodes, members);
    case Verb::HealAll:
        return healAll();
    case Verb::HealNode:
        return healNode(node);
    case Verb::HealLink:
        healLink(peer, node);
        return healLink(node, peer);
    case Verb::HealOneWay:
        return healLink(node, peer);
    case Verb::DiskFull:
        change(node).isDiskFull = true;
        return;
    case Verb::DiskSlow:
        change(node).diskSlowMs = int(number);
        return;
    case Verb::DiskOk:
        return healDisk(node);
    case Verb::Clock:
        change(node).clockMs = qint64(number);
        return;
    default:
        return;
    }
}

void FaultLedger::space(const QStringList& members)
{
    m_spaced = members;
    for (const QString& node : members) {
        for (const QString& peer : members) {
            if (peer != node)
                change(node).links.insert(peer, {});
        }
    }
}

// Each delay is over 1.5 times the one before, so that a node does not take two peers for equally fast.
// Between the primaries, an answer still comes before a read asks further replicas.
int FaultLedger::distanceMs(const QString& from, const QString& to) const
{
    static const QList<int> delays{0, 0, 7, 18, 32, 55, 90, 145};
    if (!m_spaced.contains(from) || !m_spaced.contains(to))
        return 0;
    return delays.value(m_spaced.indexOf(from) + m_spaced.indexOf(to), delays.last());
}

void FaultLedger::setProcess(const QString& node, NodeDamage::Process process)
{
    m_nodes[node].process = process;
    if (process == NodeDamage::Process::Killed && !requestFor(node).isEmpty())
        m_unconfirmed.insert(node); // its faults end with its process
}

NodeDamage& FaultLedger::change(const QString& node)
{
    m_unconfirmed.insert(node);
    return m_nodes[node];
}

void FaultLedger::cutBetween(const QStringList& some, const QStringList& others)
{
    for (const QString& other : others) {
        if (some.contains(other))
            continue;
        for (const QString& node : some) {
            change(node).links[other].isCut = true;
            change(other).links[node].isCut = true;
        }
    }
}

void FaultLedger::healLink(const QString& from, const QString& to)
{
    if (of(from).links.value(to) != LinkDamage())
        change(from).links[to] = {};
}

// Links with other isolated nodes stay cut.
void FaultLedger::healNode(const QString& node)
{
    m_isolated.remove(node);
    QStringList peers = m_nodes.keys() + of(node).links.keys();
    peers.removeIf([this](const QString& peer) { return isIsolated(peer); });
    for (const QString& peer : std::as_const(peers)) {
        healLink(node, peer);
        healLink(peer, node);
    }
}

void FaultLedger::healDisk(const QString& node)
{
    if (of(node).isDiskFull.value_or(false))
        change(node).isDiskFull = false;
    if (of(node).diskSlowMs.value_or(0) != 0)
        change(node).diskSlowMs = 0;
}

void FaultLedger::healAll()
{
    m_isolated.clear();
    for (const QString& node : m_nodes.keys()) {
        healNode(node);
        healDisk(node);
        if (of(node).clockMs.value_or(0) != 0)
            change(node).clockMs = 0;
    }
}

bool FaultLedger::isIntact(const QString& node, const QString& peer) const
{
    return isRunning(node) && isRunning(peer) && of(node).links.value(peer) == LinkDamage() &&
           of(peer).links.value(node) == LinkDamage();
}

QStringList FaultLedger::unconfirmed() const
{
    QStringList nodes = m_nodes.keys();
    nodes.removeIf([this](const QString& node) { return !m_unconfirmed.contains(node) || !isRunning(node); });
    return nodes;
}

QJsonObject FaultLedger::requestFor(const QString& node) const
{
    const NodeDamage damage = of(node);
    QJsonArray links;
    for (auto link = damage.links.begin(); link != damage.links.end(); ++link) {
        links.append(QJsonObject{{field::peer, link.key()},
                                 {field::cut, link->isCut ? u"out"_s : u"none"_s},
                                 {field::delayMs, std::max(link->delayMs, distanceMs(node, link.key()))},
                                 {field::loss, link->loss}});
    }
    QJsonObject disk;
    if (damage.isDiskFull)
        disk.insert(field::full, *damage.isDiskFull);
    if (damage.diskSlowMs)
        disk.insert(field::slowMs, *damage.diskSlowMs);
    QJsonObject body;
    if (!links.isEmpty())
        body.insert(field::links, links);
    if (!disk.isEmpty())
        body.insert(field::disk, disk);
    if (damage.clockMs)
        body.insert(field::clockJumpMs, *damage.clockMs);
    return body;
}

} // namespace ringmaster::scenario
