// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/session/node_row.h"

#include "nodecore/client/member_calls.h"
#include "nodecore/client/sides.h"
#include "ui/session/words.h"

#include <QCoreApplication>
#include <QHash>

#include <algorithm>
#include <tuple>

namespace ringmaster {
namespace {

QString rowText(const char* text)
{
    return QCoreApplication::translate("NodeRow", text);
}

NodeState memberState(const MemberSnapshot& member)
{
    if (!member.reachable)
        return member.isAwaited ? NodeState::Starting : NodeState::Down;
    if (member.state == MemberState::Ready)
        return NodeState::Up;
    if (member.state == MemberState::Leaving)
        return NodeState::Leaving;
    if (member.state == MemberState::Left)
        return NodeState::Left;
    if (member.state == MemberState::Standby)
        return NodeState::Standby;
    return NodeState::Joining;
}

// Sorts numbers by value. QCollator does not do this in the C locale.
std::tuple<QStringView, qulonglong, QStringView> orderOf(QStringView name)
{
    qsizetype stem = name.size();
    while (stem > 0 && name.at(stem - 1).isDigit())
        --stem;
    return {name.left(stem), name.mid(stem).toULongLong(), name};
}

QStringList cutOffMembers(const ClusterSnapshot& snapshot)
{
    QList<QStringList> sides = groupsOf(snapshot);
    if (sides.size() == 1 || (sides.size() > 1 && sides.at(0).size() > sides.at(1).size()))
        sides.removeFirst();
    QStringList members;
    for (const QStringList& side : std::as_const(sides))
        members += side;
    return members;
}

void addMembers(QList<NodeRow>& rows, const ClusterSnapshot& snapshot, qint64 agedMs)
{
    const QStringList cutOff = cutOffMembers(snapshot);
    QHash<QString, qint64> owed;
    for (const MemberSnapshot& member : snapshot.members) {
        for (auto kept = member.hints.cbegin(); kept != member.hints.cend(); ++kept)
            owed[kept.key()] += kept.value();
    }
    for (const MemberSnapshot& member : snapshot.members) {
        const bool isGone =
            member.state == MemberState::Removed || (member.state == MemberState::Left && !member.reachable);
        if (isGone)
            continue;
        NodeRow row;
        row.name = member.name;
        row.state = memberState(member);
        row.downMs = member.reachable ? 0 : member.unreachableMs + agedMs;
        row.address = member.httpAddress;
        row.keys = member.keys;
        row.requestsPerSecond = member.reachable ? member.requestsPerSecond : 0;
        row.isProblemGossip = member.reachable && !member.takesWrites;
        if (row.isProblemGossip)
            row.problem = rowText("takes no writes: its disk is full, or its store has failed");
        row.inRing = true;
        row.isFormer = member.state == MemberState::Left;
        row.hasRanges = member.state == MemberState::Ready || member.state == MemberState::Leaving;
        row.observer = member.hasAnswered ? QString() : snapshot.answeredBy;
        row.hints = owed.value(member.name);
        row.isCutOff = cutOff.contains(member.name);
        rows.append(row);
    }
}

// Returns the row of a process that is no member: not yet, or no longer.
NodeRow rowOutsideCluster(const QString& name, const ClusterSnapshot& snapshot)
{
    NodeRow row;
    row.name = name;
    for (const MemberSnapshot& member : snapshot.members) {
        if (member.name != name)
            continue;
        row.isFormer = true;
        // A node that was removed, joined again and left is listed twice.
        if (row.state != NodeState::Left)
            row.state = member.state == MemberState::Left ? NodeState::Left : NodeState::Removed;
    }
    return row;
}

// Its process serves, but the member whose view the row shows does not reach it.
bool runsUnreached(const NodeRow& row)
{
    return row.state == NodeState::Down && row.hasProcess && !row.observer.isEmpty();
}

bool isOffRing(NodeState state)
{
    return state == NodeState::Joining || state == NodeState::Leaving || state == NodeState::Left ||
           state == NodeState::Standby;
}

void addProcess(NodeRow& row, const ProcessStatus& process)
{
    if (!process.isSeen()) {
        row.address = process.httpAddress;
        if (row.state == NodeState::Down)
            row.problem = process.problem;
        return;
    }
    row.hasProcess = true;
    row.obstacle = process.obstacle;
    row.address = process.httpAddress;
    const bool isRemoved = row.state == NodeState::Removed || process.obstacle == NodeObstacle::Removed;
    if (isRemoved && !process.isAlive()) {
        row.state = NodeState::Removed;
        row.isFormer = true;
        return;
    }
    // A node that is off the ring, or on its way on or off, does not serve, and that is correct.
    const bool isSilentByDesign =
        (process.state == ProcessState::Starting || process.state == ProcessState::Paused) && row.inRing &&
        isOffRing(row.state);
    if (!process.problem.isEmpty() && (!isSilentByDesign || row.state == NodeState::Joining)) {
        row.problem = process.problem;
        row.isProblemGossip = false;
    }
    if (process.state != ProcessState::Serving)
        row.observer.clear();
    switch (process.state) {
    case ProcessState::Paused:
        row.state = NodeState::Paused;
        break;
    case ProcessState::Stopped:
    case ProcessState::Killed:
        row.state = NodeState::Stopped;
        break;
    case ProcessState::Died:
        row.state = NodeState::Down;
        row.downMs = std::max(row.downMs, process.sinceMs);
        break;
    case ProcessState::Starting:
        if (!isSilentByDesign)
            row.state = NodeState::Starting;
        break;
    case ProcessState::Stopping:
        row.state = NodeState::Stopping;
        break;
    default:
        if (!row.inRing)
            row.state = NodeState::Joining;
        break;
    }
}

} // namespace

QList<NodeRow> nodeRows(const ClusterSnapshot& snapshot, const QList<ProcessStatus>& processes,
                        const NodeHues& hues, qint64 agedMs)
{
    QList<NodeRow> rows;
    addMembers(rows, snapshot, agedMs);
    for (const ProcessStatus& process : processes) {
        auto row =
            std::find_if(rows.begin(), rows.end(), [&](const NodeRow& r) { return r.name == process.node; });
        if (row == rows.end()) {
            rows.append(rowOutsideCluster(process.node, snapshot));
            row = rows.end() - 1;
        }
        // Another program has started the node, and its process is not the one that has ended.
        const MemberSnapshot* member = findMember(snapshot.members, process.node);
        if (row->inRing && member != nullptr && member->hasAnswered && !process.isAlive())
            continue;
        addProcess(*row, process);
    }
    std::sort(rows.begin(), rows.end(),
              [](const NodeRow& a, const NodeRow& b) { return orderOf(a.name) < orderOf(b.name); });
    for (NodeRow& row : rows)
        row.hue = hues.hueOf(row.name);
    return rows;
}

const NodeRow* rowNamed(const QList<NodeRow>& rows, const QString& name, qsizetype likelyAt)
{
    if (likelyAt < rows.size() && rows.at(likelyAt).name == name)
        return &rows.at(likelyAt);
    const auto found =
        std::find_if(rows.begin(), rows.end(), [&](const NodeRow& row) { return row.name == name; });
    return found == rows.end() ? nullptr : &*found;
}

QString stateWords(const NodeRow& row)
{
    switch (row.state) {
    case NodeState::Up:
        return row.isCutOff ? rowText("Up, cut off") : rowText("Up");
    case NodeState::Joining:
        return rowText("Joining");
    case NodeState::Leaving:
        return rowText("Leaving");
    case NodeState::Standby:
        return rowText("Standby");
    case NodeState::Left:
        return rowText("Has left");
    case NodeState::Removed:
        return rowText("Removed");
    case NodeState::Starting:
        return rowText("Starting");
    case NodeState::Stopping:
        return rowText("Stopping");
    case NodeState::Stopped:
        return rowText("Stopped");
    case NodeState::Paused:
        return rowText("Paused");
    case NodeState::Down:
        break;
    }
    if (runsUnreached(row))
        return rowText("Unreachable");
    return row.downMs < 1000 ? rowText("Down") : rowText("Down %1").arg(durationWords(row.downMs));
}

QString loadWords(const NodeRow& row)
{
    if (!row.inRing)
        return {};
    const QString keys = counted(row.keys, rowText("key"), rowText("keys"));
    const bool isSilent = row.state == NodeState::Stopped || row.state == NodeState::Paused;
    if (isSilent || signOf(row.state) == NodeSign::Crossed)
        return keys;
    return rowText("%1 · %2/s").arg(keys, rateWords(row.requestsPerSecond));
}

QString hintWords(const NodeRow& row)
{
    return row.hints == 0
               ? QString()
               : rowText("%1 for %2").arg(counted(row.hints, rowText("hint"), rowText("hints")), row.name);
}

QString viewWords(const NodeRow& row)
{
    if (row.observer.isEmpty())
        return rowText("%1, as this program sees it").arg(stateWords(row));
    return rowText("%1, as %2 sees it").arg(stateWords(row), row.observer);
}

QString problemWords(const NodeRow& row)
{
    if (row.obstacle == NodeObstacle::PortInUse)
        return rowText("its port is in use");
    if (row.obstacle == NodeObstacle::DamagedData)
        return rowText("its data is unusable");
    const QString first = row.problem.section(QLatin1Char('\n'), 0, 0);
    const QString name = row.name + QLatin1Char(' ');
    return first.startsWith(name) ? first.mid(name.size()) : first;
}

QString detailWords(const NodeRow& row)
{
    if (row.hints > 0)
        return hintWords(row);
    return row.problem.isEmpty() ? loadWords(row) : problemWords(row);
}

NodeSign signOf(NodeState state)
{
    switch (state) {
    case NodeState::Up:
    case NodeState::Leaving:
        return NodeSign::Solid;
    case NodeState::Joining:
    case NodeState::Starting:
    case NodeState::Stopping:
        return NodeSign::Half;
    case NodeState::Standby:
    case NodeState::Left:
    case NodeState::Removed:
    case NodeState::Stopped:
    case NodeState::Paused:
        return NodeSign::Hollow;
    case NodeState::Down:
        break;
    }
    return NodeSign::Crossed;
}

Health healthOf(NodeState state)
{
    switch (state) {
    case NodeState::Up:
        return Health::Good;
    case NodeState::Down:
        return Health::Bad;
    case NodeState::Standby:
    case NodeState::Left:
    case NodeState::Removed:
    case NodeState::Stopped:
        return Health::Unknown;
    default:
        return Health::Warning;
    }
}

bool canStop(const NodeRow& row)
{
    return row.hasProcess && !canStart(row);
}

bool canStart(const NodeRow& row)
{
    return row.hasProcess && !runsUnreached(row) &&
           (row.state == NodeState::Stopped || row.state == NodeState::Down ||
            row.state == NodeState::Removed);
}

bool canPause(const NodeRow& row)
{
    return canStop(row) && row.state != NodeState::Stopping && row.state != NodeState::Starting;
}

bool canLeave(const NodeRow& row)
{
    return row.inRing && row.state == NodeState::Up && !row.isCutOff;
}

bool canBeReplaced(const NodeRow& row)
{
    return row.inRing && !runsUnreached(row) &&
           (row.state == NodeState::Down || row.state == NodeState::Stopped);
}

} // namespace ringmaster
