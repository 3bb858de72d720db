// SPDX-License-Identifier: GPL-3.0-or-later
#include "ui/pages/timeline/event_log.h"

#include "nodecore/protocol/words/field.h"
#include "ui/session/words.h"

#include <QCoreApplication>

#include <algorithm>

namespace ringmaster {

namespace {

// For so long after the last one, the events that belong to it rewrite the line.
constexpr qint64 lineIsOpenMs = 20'000;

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

LogRecord EventLog::add(qint64 nowMs, const QString& words, const QString& node, LogEvent event)
{
    if (!m_tallies.contains(words))
        m_tallies.clear();
    return tally(words, 1, {.atMs = nowMs, .node = node, .text = {}, .event = event}, [&](qint64 times) {
        return times == 1 ? words : eventText("%1 (%2 times)").arg(words, grouped(times));
    });
}

LogRecord EventLog::tally(const QString& subject, qint64 count, LogRecord line,
                          const std::function<QString(qint64)>& words)
{
    Tally& sofar = m_tallies[subject];
    const bool isRepeat = sofar.number > 0 && line.atMs - sofar.lastMs < lineIsOpenMs;
    if (!isRepeat)
        sofar = {.beganMs = line.atMs, .number = ++m_lastNumber};
    sofar.lastMs = std::exchange(line.atMs, sofar.beganMs);
    sofar.sum += count;
    line.text = words(sofar.sum);
    line.event->number = sofar.number;
    isRepeat ? m_timeline.replaceEvent(line) : m_timeline.add({line});
    return line;
}

void EventLog::takeFacts(const ClusterFacts& facts, qint64 nowMs)
{
    if (!facts.snapshot.connected)
        return;
    if (!m_hasLooked)
        add(nowMs,
            eventText("This window has begun to watch the cluster %1.")
                .arg(visibleText(facts.snapshot.cluster)),
            {});
    for (qsizetype at = 0; at < facts.nodes.size(); ++at) {
        const NodeRow& now = facts.nodes.at(at);
        const NodeRow* before = rowNamed(m_nodes, now.name, at);
        if (const QString step = m_hasLooked ? ringStepWords(before, now) : QString(); !step.isEmpty())
            add(nowMs, step.arg(now.name), now.name);
        else if (before != nullptr)
            compare(*before, now, nowMs);
        else if (m_hasLooked)
            add(nowMs, eventText("%1 has appeared.").arg(now.name), now.name);
    }
    for (qsizetype at = 0; at < m_nodes.size(); ++at) {
        const NodeRow& before = m_nodes.at(at);
        if (rowNamed(facts.nodes, before.name, at) == nullptr)
            add(nowMs, eventText("%1 is no longer a member.").arg(before.name), {});
    }
    compareNetwork(facts, nowMs);
    // The tokens arrive after the ring's digest. Alone, they also change when a member without tokens
    // appears.
    const QString ring = facts.snapshot.ringDigest;
    const QList<TokenSnapshot>& tokens = facts.snapshot.tokens;
    const bool isOtherRing = ring != m_ring && tokens != m_tokens;
    if (m_hasLooked && !m_ring.isEmpty() && isOtherRing)
        add(nowMs,
            eventText("The ring has changed: it has %1.")
                .arg(counted(tokens.size(), eventText("token"), eventText("tokens"))),
            {});
    m_nodes = facts.nodes;
    if (isOtherRing || ring == m_ring) {
        m_ring = ring;
        m_tokens = tokens;
    }
    m_hasLooked = true;
}

// The links of a split fail and heal one after the other. Later cuts rewrite the line of the first, and only
// the heal of the last link is an event.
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
    const bool isWorse =
        sides.size() > 1 ? sides.size() != sidesBefore.size() : std::ranges::any_of(cuts, isNew);
    const Health health = sides.size() > 1 ? Health::Bad : Health::Warning;
    const bool isOpen = m_split && m_split->event && nowMs - m_split->atMs < lineIsOpenMs;
    if (cuts.isEmpty() && !isWorse) {
        m_split.reset();
        if (std::ranges::any_of(cutsBefore, hasHealed))
            add(nowMs, eventText("The network has healed: all running nodes reach each other."), {},
                {.health = Health::Good});
    } else if (isOpen && std::ranges::any_of(cuts, isNew)) {
        m_split->text = facts.availability.sentence;
        m_split->event->health = health;
        m_timeline.replaceEvent(*m_split);
    } else if (isWorse) {
        m_split = add(nowMs, facts.availability.sentence, {}, {.health = health});
    }
}

void EventLog::compare(const NodeRow& before, const NodeRow& now, qint64 nowMs)
{
    if (now.state == before.state && now.problem == before.problem)
        return;
    if (now.state == before.state) {
        const bool isEcho = now.isProblemGossip && !before.problem.isEmpty();
        if (now.problem.isEmpty() && now.state == NodeState::Up)
            add(nowMs, eventText("%1 is in order again.").arg(now.name), now.name, {.health = Health::Good});
        else if (!now.problem.isEmpty() && !isEcho)
            add(nowMs, now.name + QLatin1Char(' ') + problemWords(now), now.name,
                {.health = Health::Warning});
        return;
    }
    QString words;
    switch (now.state) {
    case NodeState::Up:
        words = before.state == NodeState::Down
                    ? eventText("%1 is back after %2.")
                          .arg(now.name, durationWords(std::max<qint64>(1000, before.downMs)))
                    : eventText("%1 is up.").arg(now.name);
        break;
    case NodeState::Down:
        words = eventText("%1 went down.").arg(now.name);
        break;
    default:
        words = eventText("%1: %2.").arg(now.name, stateWords(now).toLower());
        break;
    }
    add(nowMs, words, now.name, {.health = healthOf(now.state)});
}

void EventLog::takeMessage(const QJsonObject& message, qint64 nowMs)
{
    const auto text = [&](QLatin1StringView name) { return message.value(name).toString(); };
    const QString type = text(field::type);
    if (type == u"hints") {
        const QString owner = text(field::owner);
        tally(u' ' + owner, message.value(u"returned").toInteger(),
              {.atMs = nowMs, .node = owner, .text = {}, .event = LogEvent{.health = Health::Good}},
              [&](qint64 hints) {
                  return eventText("%1 got %2 back.")
                      .arg(owner, counted(hints, eventText("hint"), eventText("hints")));
              });
    } else if (type == u"removal") {
        const QString member = message.value(u"member").toString();
        add(nowMs,
            eventText("%1 has begun to remove %2, which was down too long.").arg(text(field::node), member),
            member, {.health = Health::Warning});
    } else if (type == u"request" && !message.value(u"ok").toBool(true)) {
        const QString words =
            eventText("A %1 of %2 failed.").arg(text(field::op).toUpper(), visibleText(text(field::key)));
        const LogEvent event{.health = Health::Bad, .trace = text(field::trace), .key = text(field::key)};
        tally(type, 1, {.atMs = nowMs, .node = {}, .text = {}, .event = event}, [&](qint64 failed) {
            return failed == 1
                       ? words
                       : eventText("%1 So did at least %2 before it.")
                             .arg(words, counted(failed - 1, eventText("request"), eventText("requests")));
        });
    }
}

} // namespace ringmaster
