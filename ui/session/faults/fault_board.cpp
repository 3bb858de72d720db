// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/faults/fault_board.h"

#include "nodecore/protocol/words/field.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QJsonArray>

#include <algorithm>

namespace ringmaster {

namespace {

QString faultText(const char* text)
{
    return QCoreApplication::translate("Fault", text);
}

QString msWords(qint64 ms)
{
    return ms < 1000 ? faultText("%1 ms").arg(ms) : latencyWords(static_cast<double>(ms));
}

QString linkWords(const Fault& fault)
{
    const QString ends = faultText("%1 → %2").arg(fault.node, fault.peer);
    if (fault.link.isCut)
        return faultText("%1 is cut").arg(ends);
    QStringList troubles;
    if (fault.link.delayMs > 0)
        troubles.append(faultText("%1 late").arg(msWords(fault.link.delayMs)));
    if (fault.link.loss > 0)
        troubles.append(faultText("loses %1 %").arg(QString::number(100 * fault.link.loss, 'g', 3)));
    return faultText("%1: %2").arg(ends, troubles.join(QStringLiteral(", ")));
}

QString splitFaultWords(const QList<QStringList>& sides)
{
    if (sides.size() > 2)
        return faultText("Split into %1 sides").arg(sides.size());
    const QStringList& smaller = sides.last();
    if (smaller.size() > 2)
        return faultText("%1 nodes are cut off").arg(smaller.size());
    return (smaller.size() == 1 ? faultText("%1 is cut off") : faultText("%1 are cut off"))
        .arg(listed(smaller, faultText("and")));
}

bool shareSide(const QList<QStringList>& sides, const QString& a, const QString& b)
{
    return std::ranges::any_of(sides,
                               [&](const QStringList& side) { return side.contains(a) && side.contains(b); });
}

QLatin1StringView cutWord(bool isOut, bool isIn)
{
    if (isOut)
        return QLatin1StringView(isIn ? "both" : "out");
    return QLatin1StringView(isIn ? "in" : "none");
}

FaultOrder linkOrder(const QString& node, const QMap<QString, FaultReport::Link>& links)
{
    QJsonArray list;
    for (auto link = links.begin(); link != links.end(); ++link)
        list.append(QJsonObject{{field::peer, link.key()},
                                {field::cut, cutWord(link->cutOut, link->cutIn)},
                                {field::delayMs, link->delayMs},
                                {field::loss, link->loss}});
    return {node, {{field::links, list}}};
}

// Heals a direction at both ends. A cut that exists stays at its end; a new one is made by the sender.
void setCut(bool isCut, bool& bySender, bool& byReceiver)
{
    bySender = isCut && (bySender || !byReceiver);
    byReceiver = isCut && byReceiver;
}

} // namespace

QString clockOffsetWords(qint64 offsetMs)
{
    constexpr qint64 minuteMs = 60'000;
    const qint64 ms = qAbs(offsetMs);
    const QString amount = ms % minuteMs == 0 ? faultText("%1 min").arg(ms / minuteMs) : msWords(ms);
    return (offsetMs > 0 ? faultText("%1 ahead") : faultText("%1 behind")).arg(amount);
}

QString faultWords(const Fault& fault)
{
    switch (fault.kind) {
    case Fault::Kind::Link:
        return linkWords(fault);
    case Fault::Kind::FullDisk:
        return faultText("%1: disk is full").arg(fault.node);
    case Fault::Kind::SlowDisk:
        return faultText("%1: disk is %2 slower").arg(fault.node, msWords(fault.ms));
    case Fault::Kind::Clock:
        return faultText("%1: clock is %2").arg(fault.node, clockOffsetWords(fault.ms));
    case Fault::Kind::Paused:
        return faultText("%1 is paused").arg(fault.node);
    case Fault::Kind::Killed:
        return faultText("%1 is killed").arg(fault.node);
    case Fault::Kind::Split:
        return splitFaultWords(fault.sides);
    }
    return {};
}

void FaultBoard::setSilent(const QString& node)
{
    if (!m_paused.contains(node))
        m_reports.remove(node);
}

void FaultBoard::keep(const QStringList& nodes)
{
    m_reports.removeIf([&](const auto& report) { return !nodes.contains(report.key()); });
    m_paused.removeIf([&](const QString& node) { return !nodes.contains(node); });
}

FaultReport::Link FaultBoard::halfOf(const QString& node, const QString& peer) const
{
    const auto report = m_reports.constFind(node);
    return report == m_reports.constEnd() ? FaultReport::Link() : report->links.value(peer);
}

// Either end may lose the messages.
LinkTrouble FaultBoard::link(const QString& from, const QString& to) const
{
    const FaultReport::Link sender = halfOf(from, to);
    return {sender.cutOut || halfOf(to, from).cutIn, sender.delayMs, sender.loss};
}

QList<Fault> FaultBoard::faults() const
{
    using Kind = Fault::Kind;
    QMap<std::pair<QString, QString>, Fault> links; // by both ends, since both may report the same link
    QList<Fault> others;
    for (const QString& node : m_paused)
        others.append({Kind::Paused, node});
    for (auto each = m_reports.begin(); each != m_reports.end(); ++each) {
        const QString& node = each.key();
        if (each->diskFull)
            others.append({Kind::FullDisk, node});
        if (each->diskSlowMs > 0)
            others.append({.kind = Kind::SlowDisk, .node = node, .ms = each->diskSlowMs});
        if (each->clockJumpMs != 0)
            others.append({.kind = Kind::Clock, .node = node, .ms = each->clockJumpMs});
        for (const QString& peer : each->links.keys()) {
            for (const auto& [from, to] : {std::pair(node, peer), std::pair(peer, node)}) {
                if (const LinkTrouble trouble = link(from, to); !trouble.isNone())
                    links.insert({from, to}, {Kind::Link, from, to, trouble});
            }
        }
    }
    return links.values() + others;
}

// A node without a report joins the first side that it could reach, but connects no two sides.
QList<QStringList> FaultBoard::sides() const
{
    const auto reaches = [this](const QString& node, const QStringList& side) {
        return std::ranges::any_of(side, [&](const QString& peer) {
            return m_reports.contains(peer) && !(link(node, peer).isCut && link(peer, node).isCut);
        });
    };
    QList<QStringList> groups;
    QStringList silent;
    for (const auto& [node, report] : m_reports.asKeyValueRange()) {
        QStringList joined{node};
        for (qsizetype at = groups.size(); at-- > 0;) {
            if (reaches(node, groups.at(at)))
                joined = groups.takeAt(at) + joined;
        }
        groups.append(joined);
        silent += report.links.keys();
    }
    silent.removeDuplicates();
    silent.removeIf([this](const QString& node) { return m_reports.contains(node); });
    QStringList unreached;
    for (const QString& node : std::as_const(silent)) {
        const auto side = std::ranges::find_if(groups, std::bind_front(reaches, node));
        (side == groups.end() ? unreached : *side).append(node);
    }
    if (!unreached.isEmpty())
        groups.append(unreached);
    std::ranges::stable_sort(groups, std::greater(), &QStringList::size);
    return groups;
}

QList<Fault> FaultBoard::summary() const
{
    QList<Fault> all = faults();
    const QList<QStringList> groups = sides();
    if (groups.size() < 2)
        return all;
    all.removeIf(
        [&](const Fault& fault) { return fault.link.isCut && !shareSide(groups, fault.node, fault.peer); });
    all.prepend({.kind = Fault::Kind::Split, .node = {}, .sides = groups});
    return all;
}

QList<FaultOrder> FaultBoard::toSet(const QString& from, const QString& to, const LinkTrouble& there,
                                    const LinkTrouble& back) const
{
    FaultReport::Link near = halfOf(from, to);
    FaultReport::Link far = halfOf(to, from);
    setCut(there.isCut, near.cutOut, far.cutIn);
    setCut(back.isCut, far.cutOut, near.cutIn);
    near.delayMs = there.delayMs;
    near.loss = there.loss;
    far.delayMs = back.delayMs;
    far.loss = back.loss;
    QList<FaultOrder> orders;
    if (near != halfOf(from, to))
        orders.append(linkOrder(from, {{to, near}}));
    if (far != halfOf(to, from))
        orders.append(linkOrder(to, {{from, far}}));
    return orders;
}

QList<FaultOrder> FaultBoard::toHeal(const Fault& fault) const
{
    const FaultReport report = m_reports.value(fault.node);
    switch (fault.kind) {
    case Fault::Kind::Link:
        return toSet(fault.node, fault.peer, {}, link(fault.peer, fault.node));
    case Fault::Kind::FullDisk:
        return {diskOrder(fault.node, false, report.diskSlowMs)};
    case Fault::Kind::SlowDisk:
        return {diskOrder(fault.node, report.diskFull, 0)};
    case Fault::Kind::Clock:
        return {clockOrder(fault.node, 0)};
    case Fault::Kind::Split:
        return toJoin(fault.sides);
    case Fault::Kind::Paused:
    case Fault::Kind::Killed:
        break;
    }
    return {};
}

QList<FaultOrder> FaultBoard::toHealAll() const
{
    QList<FaultOrder> orders;
    for (auto each = m_reports.begin(); each != m_reports.end(); ++each) {
        if (*each != FaultReport())
            orders.append({each.key(), {{field::clear, true}}});
    }
    return orders;
}

QList<FaultOrder> FaultBoard::toSplit(const QStringList& side, const QStringList& members,
                                      const QStringList& running) const
{
    QList<FaultOrder> orders;
    for (const QString& node : running) {
        QMap<QString, FaultReport::Link> links;
        for (const QString& peer : members) {
            if (side.contains(peer) == side.contains(node))
                continue;
            FaultReport::Link& link = links[peer] = halfOf(node, peer);
            link.cutOut = link.cutIn = true;
        }
        if (!links.isEmpty())
            orders.append(linkOrder(node, links));
    }
    return orders;
}

QList<FaultOrder> FaultBoard::toHealCuts() const
{
    return toJoin({});
}

QList<FaultOrder> FaultBoard::toJoin(const QList<QStringList>& sides) const
{
    QList<FaultOrder> orders;
    for (auto each = m_reports.begin(); each != m_reports.end(); ++each) {
        QMap<QString, FaultReport::Link> links = each->links;
        links.removeIf([&](const auto& link) {
            return (!link->cutOut && !link->cutIn) || shareSide(sides, each.key(), link.key());
        });
        for (FaultReport::Link& link : links)
            link.cutOut = link.cutIn = false;
        if (!links.isEmpty())
            orders.append(linkOrder(each.key(), links));
    }
    return orders;
}

FaultOrder diskOrder(const QString& node, bool isFull, int slowMs)
{
    const QJsonObject disk{{field::full, isFull}, {field::slowMs, slowMs}};
    return {node, {{field::disk, disk}}};
}

FaultOrder clockOrder(const QString& node, qint64 offsetMs)
{
    return {node, {{field::clockJumpMs, offsetMs}}};
}

} // namespace ringmaster
