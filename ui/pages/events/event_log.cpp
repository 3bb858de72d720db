// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/events/event_log.h"

#include "nodecore/protocol/words/field.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

using Kind = ClusterEvent::Kind;

QString eventText(const char* text)
{
    return QCoreApplication::translate("EventLog", text);
}

// Returns the node's step onto or off the ring, with %1 for its name; empty if it has made none. before: null
// for a new node.
QString ringStepWords(const NodeRow* before, const NodeRow& now)
{
    const bool hadRanges = before != nullptr && before->hasRanges;
    if (!hadRanges && now.hasRanges)
        return eventText("%1 has joined the ring.");
    if (now.isFormer && hadRanges)
        return before->state == NodeState::Down || now.state == NodeState::Removed
                   ? eventText("%1 was removed from the ring.")
                   : eventText("%1 has left the ring.");
    if (before != nullptr && before->state == now.state)
        return {};
    if (now.state == NodeState::Joining)
        return eventText("%1 joins the ring.");
    return now.state == NodeState::Leaving ? eventText("%1 leaves the ring.") : QString();
}

} // namespace

void EventLog::add(ClusterEvent event)
{
    if (!m_events.isEmpty() && m_events.first().words == event.words) {
        event.count = m_events.first().count + 1;
        m_events.first() = event;
        return;
    }
    m_events.prepend(event);
    if (m_events.size() <= mostKept)
        return;
    // Old failed requests go first: thousands of them must not push out the event that explains them.
    const auto newerHalf = m_events.crbegin() + mostKept / 2;
    const auto request = std::find_if(m_events.crbegin(), newerHalf,
                                      [](const ClusterEvent& old) { return old.kind == Kind::Request; });
    m_events.erase(request == newerHalf ? m_events.cend() - 1 : request.base() - 1);
}

bool EventLog::takeFacts(const ClusterFacts& facts, qint64 nowMs)
{
    if (!facts.snapshot.connected)
        return false;
    const auto sizeBefore = m_events.size();
    const ClusterEvent last = m_events.value(0);
    for (qsizetype at = 0; at < facts.nodes.size(); ++at) {
        const NodeRow& now = facts.nodes.at(at);
        const NodeRow* before = rowNamed(m_nodes, now.name, at);
        if (const QString step = m_hasLooked ? ringStepWords(before, now) : QString(); !step.isEmpty())
            add({nowMs, Kind::Ring, Health::Unknown, step.arg(now.name), now.name});
        else if (before != nullptr)
            compare(*before, now, nowMs);
        else if (m_hasLooked)
            add({nowMs, Kind::Node, Health::Unknown, eventText("%1 has appeared.").arg(now.name), now.name});
    }
    for (qsizetype at = 0; at < m_nodes.size(); ++at) {
        const NodeRow& before = m_nodes.at(at);
        if (rowNamed(facts.nodes, before.name, at) == nullptr)
            add({nowMs,
                 Kind::Node,
                 Health::Unknown,
                 eventText("%1 is no longer a member.").arg(before.name),
                 {}});
    }
    compareNetwork(facts, nowMs);
    // The tokens arrive after the ring's digest. Alone, they also change when a member without tokens
    // appears.
    const QString ring = facts.snapshot.ringDigest;
    const QList<TokenSnapshot>& tokens = facts.snapshot.tokens;
    const bool isOtherRing = ring != m_ring && tokens != m_tokens;
    if (m_hasLooked && !m_ring.isEmpty() && isOtherRing)
        add({nowMs,
             Kind::Ring,
             Health::Unknown,
             eventText("The ring has changed: it has %1.")
                 .arg(counted(tokens.size(), eventText("token"), eventText("tokens"))),
             {}});
    m_nodes = facts.nodes;
    if (isOtherRing || ring == m_ring) {
        m_ring = ring;
        m_tokens = tokens;
    }
    m_hasLooked = true;
    return m_events.size() != sizeBefore || m_events.value(0) != last;
}

// The links of a split heal one after the other, so only the heal of the last one is an event.
void EventLog::compareNetwork(const ClusterFacts& facts, qint64 nowMs)
{
    QList<QStringList> sides;
    for (const ClusterSide& side : facts.sides)
        sides.append(side.members);
    const QList<CutLink> cuts = cutLinksOf(facts.snapshot);
    const QList<QStringList> sidesBefore = std::exchange(m_sides, sides);
    const QList<CutLink> cutsBefore = std::exchange(m_cuts, cuts);
    const auto isNew = [&](const CutLink& cut) {
        return !std::binary_search(cutsBefore.begin(), cutsBefore.end(), cut);
    };
    const auto hasHealed = [&](const CutLink& cut) {
        const MemberSnapshot* one = facts.member(cut.first);
        const MemberSnapshot* other = facts.member(cut.second);
        return one != nullptr && other != nullptr && one->reachable && other->reachable;
    };
    if (sides.size() > 1 ? sides.size() != sidesBefore.size() : std::ranges::any_of(cuts, isNew))
        add({nowMs,
             Kind::Node,
             sides.size() > 1 ? Health::Bad : Health::Warning,
             facts.availability.sentence,
             {}});
    else if (cuts.isEmpty() && std::ranges::any_of(cutsBefore, hasHealed))
        add({nowMs,
             Kind::Node,
             Health::Good,
             eventText("The network has healed: all running nodes reach each other."),
             {}});
}

void EventLog::compare(const NodeRow& before, const NodeRow& now, qint64 nowMs)
{
    if (now.state == before.state && now.problem == before.problem)
        return;
    if (now.state == before.state) {
        if (!now.problem.isEmpty())
            add({nowMs, Kind::Node, Health::Warning, now.name + QLatin1Char(' ') + problemWords(now),
                 now.name});
        return;
    }
    QString words;
    switch (now.state) {
    case NodeState::Up:
        words = before.state == NodeState::Down
                    ? eventText("%1 is back after %2.").arg(now.name, durationWords(before.downMs))
                    : eventText("%1 is up.").arg(now.name);
        break;
    case NodeState::Down:
        words = eventText("%1 went down.").arg(now.name);
        break;
    default:
        words = eventText("%1: %2.").arg(now.name, stateWords(now).toLower());
        break;
    }
    add({nowMs, Kind::Node, healthOf(now.state), words, now.name});
}

bool EventLog::takeMessage(const QJsonObject& message, qint64 nowMs)
{
    const auto text = [&](QLatin1StringView name) { return message.value(name).toString(); };
    const QString type = text(field::type);
    if (type == QLatin1String("hints")) {
        const QString hints = counted(message.value(QLatin1String("returned")).toInteger(), eventText("hint"),
                                      eventText("hints"));
        add({nowMs, Kind::Data, Health::Good,
             eventText("%1 returned %2 to %3.").arg(text(field::node), hints, text(field::owner)),
             text(field::owner)});
        return true;
    }
    if (type == QLatin1String("removal")) {
        add({nowMs, Kind::Ring, Health::Warning,
             eventText("%1 has begun to remove %2, which was down too long.")
                 .arg(text(field::node), text(QLatin1StringView("member"))),
             text(QLatin1StringView("member"))});
        return true;
    }
    if (type == QLatin1String("request") && !message.value(QLatin1String("ok")).toBool(true)) {
        add({nowMs, Kind::Request, Health::Bad,
             eventText("A %1 of %2 failed.").arg(text(field::op).toUpper(), visibleText(text(field::key))),
             text(field::trace), text(field::key)});
        return true;
    }
    return false;
}

} // namespace ringmaster
