// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/membership/swim/detector.h"

#include <algorithm>
#include <iterator>

namespace ringmaster {

namespace {

// Maximum number of simultaneous probes for other members; further requests are ignored.
constexpr size_t maxRelays = 64;

} // namespace

SwimDetector::SwimDetector(SwimRules rules, NodeId self, quint64 clusterTag, Ports ports, Events events)
    : m_rules(rules)
    , m_self(self)
    , m_clusterTag(clusterTag)
    , m_ports(ports)
    , m_events(std::move(events))
    , m_health(rules.maxHealthMultiplier)
    , m_lastSequence(static_cast<quint32>(ports.random.next()))
{}

SwimDetector::~SwimDetector()
{
    for (const TimerId timer : {m_tickTimer, m_timeoutTimer, m_suspicionTimer})
        m_ports.timers.cancel(timer);
    for (const auto& [sequence, relay] : m_relays)
        m_ports.timers.cancel(relay.timer);
}

void SwimDetector::receive(const QString& fromAddress, QByteArrayView datagram)
{
    const std::optional<SwimMessage> message = SwimMessage::decode(datagram, m_clusterTag);
    if (!message) {
        ++m_foreign;
        return;
    }
    if (message->from != m_self)
        handle({fromAddress, message->from}, *message);
}

void SwimDetector::receiveOverLink(NodeId from, QByteArrayView datagram)
{
    const std::optional<SwimMessage> message = SwimMessage::decode(datagram, m_clusterTag);
    if (message && message->from == from)
        handle({{}, from}, *message);
}

void SwimDetector::handle(const Route& route, const SwimMessage& message)
{
    const bool isMember = m_peers.contains(message.from);
    noteHeard(message.from);
    if (isCredible(route, message.from, message.incarnation))
        applyAlive(message.from, message.incarnation);
    switch (message.kind) {
    case SwimMessage::Kind::Ping:
        answerPing(route, message);
        break;
    case SwimMessage::Kind::Ack:
        if (route.address.isEmpty() && message.from == message.about && m_events.answeredOverLink)
            m_events.answeredOverLink(message.from, message.sequence);
        takeAck(route, message);
        break;
    case SwimMessage::Kind::Nack:
        takeNack(message);
        break;
    case SwimMessage::Kind::PingFor:
        relay(route, message);
        break;
    }
    if (!isMember)
        // It may be a member whose record has not arrived yet; it gets an answer, but its updates are
        // ignored.
        return;
    for (const SwimUpdate& update : message.updates)
        apply(route, update, message.from);
    const bool isItsOwnCard =
        message.kind == SwimMessage::Kind::Ping || message.kind == SwimMessage::Kind::Ack;
    if (isItsOwnCard && !message.card.isEmpty() && m_events.card)
        m_events.card(message.from, message.card);
}

void SwimDetector::answerPing(const Route& route, const SwimMessage& ping)
{
    if (ping.about != m_self)
        return; // the ping was for the previous user of this address
    // Apply accusations first, so that the answer already refutes them.
    for (const SwimUpdate& update : ping.updates) {
        const bool accuses =
            update.kind == SwimUpdate::Kind::Suspect || update.kind == SwimUpdate::Kind::Down;
        if (update.member == m_self && accuses)
            apply(route, update, ping.from);
    }
    SwimMessage ack = message(SwimMessage::Kind::Ack, ping.sequence, m_self);
    ack.aboutIncarnation = m_incarnation;
    addAccusation(ack, ping.from);
    send(route, std::move(ack));
}

void SwimDetector::takeAck(const Route& route, const SwimMessage& ack)
{
    const auto relay = m_relays.find(ack.sequence);
    if (relay != m_relays.end() && relay->second.target == ack.about && ack.from == ack.about) {
        SwimMessage handedOn = message(SwimMessage::Kind::Ack, relay->second.askersSequence, ack.about);
        handedOn.aboutIncarnation = ack.aboutIncarnation;
        m_ports.timers.cancel(relay->second.timer);
        const Route asker = relay->second.asker;
        m_relays.erase(relay);
        return send(asker, std::move(handedOn));
    }
    const bool isAnswer = ack.sequence == m_probe.sequence && ack.about == m_probe.target;
    if (!isAnswer)
        return;
    noteHeard(ack.about);
    answered(ack.about, ack.aboutIncarnation);
    if (m_probe.isSecret)
        endSecretSuspicion();
    const bool isFirst = !std::exchange(m_probe.isAnswered, true);
    // An answer over the link does not show that this node receives datagrams in time.
    if (isFirst && !route.address.isEmpty())
        m_health.better();
}

void SwimDetector::takeNack(const SwimMessage& nack)
{
    const bool isAnswer = nack.sequence == m_probe.sequence && nack.about == m_probe.target;
    if (isAnswer && m_probe.nacks < m_probe.nacksExpected)
        ++m_probe.nacks;
}

SwimMessage SwimDetector::message(SwimMessage::Kind kind, quint32 sequence, NodeId about) const
{
    SwimMessage message;
    message.kind = kind;
    message.from = m_self;
    message.incarnation = m_incarnation;
    message.sequence = sequence;
    message.about = about;
    const bool hasCard = kind == SwimMessage::Kind::Ping || kind == SwimMessage::Kind::Ack;
    if (hasCard && m_events.ownCard)
        message.card = m_events.ownCard().left(SwimMessage::maxCardBytes);
    return message;
}

void SwimDetector::addAccusation(SwimMessage& message, NodeId to) const
{
    const auto peer = m_peers.constFind(to);
    if (peer != m_peers.constEnd() && peer->state != SwimState::Alive && !isSecret(to))
        message.updates.push_back(updateAbout(to, *peer));
}

quint32 SwimDetector::pingOverLink(NodeId member)
{
    constexpr size_t most = 40; // these fit into any datagram
    const quint32 sequence = ++m_lastSequence;
    SwimMessage ping = message(SwimMessage::Kind::Ping, sequence, member);
    addAccusation(ping, member);
    for (auto down = m_down.begin(); down != m_down.end() && ping.updates.size() < most; ++down)
        ping.updates.push_back(updateAbout(*down, m_peers[*down]));
    send({{}, member}, std::move(ping));
    return sequence;
}

// Strangers get no gossip. So an answer to a forged address is hardly longer than the ping, and cannot be
// used to flood its owner.
void SwimDetector::send(const Route& route, SwimMessage message)
{
    qsizetype room = message.roomForUpdates();
    for (const SwimUpdate& update : message.updates)
        room -= update.encodedSize();
    if (m_peers.contains(route.peer))
        m_gossip.take(message.updates, room, retransmitLimit(m_rules, memberCount()));
    const QByteArray bytes = message.encoded(m_clusterTag);
    if (!route.address.isEmpty())
        m_ports.datagrams.send(route.peer, route.address, bytes);
    else if (m_events.sendOverLink)
        m_events.sendOverLink(route.peer, bytes, message.kind == SwimMessage::Kind::Ping);
}

// ---- rounds of probes, and the end of suspicions ----------------------------------------------------------

// Starts at a random time, because members that start together would otherwise always probe at the same time.
void SwimDetector::start()
{
    m_ranAt = m_ports.clock.now();
    const auto interval = static_cast<quint64>(m_rules.probeInterval.count());
    m_tickDue = m_ranAt + Duration(static_cast<Duration::rep>(m_ports.random.below(interval)));
    m_tickTimer = m_ports.timers.startAt(m_tickDue, [this] { tick(); });
}

void SwimDetector::tick()
{
    (void)wasSuspended(m_tickDue);
    judgeProbe();
    m_ports.timers.cancel(m_timeoutTimer);
    probeNext();
    m_tickDue = m_ports.clock.now() + m_rules.probeInterval * slowness();
    m_tickTimer = m_ports.timers.startAt(m_tickDue, [this] { tick(); });
}

// Returns true if the timer is so late that this node must have been suspended.
bool SwimDetector::wasSuspended(MonoTime due)
{
    const MonoTime now = m_ports.clock.now();
    const Duration late = now - std::max(due, m_ranAt);
    m_ranAt = now;
    if (late <= m_rules.probeTimeout / 2)
        return false;
    m_health.worse(2); // more than the next answer restores
    m_probe.isJudged = false;
    m_suspicions.postpone(late);
    armSuspicions();
    return true;
}

void SwimDetector::judgeProbe()
{
    const auto target = m_peers.constFind(m_probe.target);
    if (!m_probe.isJudged || m_probe.isAnswered || target == m_peers.constEnd())
        return;
    if (target->state == SwimState::Alive)
        beginSecretSuspicion(m_probe.target);
    else if (!m_probe.isSecret)
        applySuspect({SwimUpdate::Kind::Suspect, m_probe.target, target->incarnation, m_self, 0});
    if (++m_probe.failures >= m_rules.probeTries && m_probe.isSecret)
        publishSecretSuspicion();
    // A nack shows that this node receives messages, so only missing nacks lower its health. The first
    // failure of a target already shows this; further ones add nothing.
    if (m_probe.failures == 1)
        m_health.worse(m_probe.nacksExpected > 0 ? m_probe.nacksExpected - m_probe.nacks : 1);
}

// A secret suspicion is followed until it is published or withdrawn. The sequence number stays the same, so
// that late answers count.
void SwimDetector::probeNext()
{
    if (!m_probe.isSecret) {
        m_probe = {};
        const auto target = nextTarget();
        if (!target)
            return;
        m_probe.target = *target;
        m_probe.sequence = ++m_lastSequence;
    }
    probe();
}

std::optional<NodeId> SwimDetector::nextTarget()
{
    ++m_ticks;
    if (!m_suspicions.isEmpty() && m_ticks % 2 == 0)
        return m_suspicions.at(m_ports.random.below(m_suspicions.size()));
    const auto downEvery = static_cast<quint64>(std::max(1, m_rules.probesPerDownProbe));
    if (!m_down.empty() && m_ticks % downEvery == 0) {
        const quint64 index = m_ports.random.below(m_down.size());
        return *std::next(m_down.begin(), static_cast<std::ptrdiff_t>(index));
    }
    for (size_t i = 0; i < m_order.size(); ++i) {
        const NodeId member = m_order.next(m_ports.random);
        if (m_down.count(member) == 0)
            return member;
    }
    return std::nullopt;
}

void SwimDetector::probe()
{
    m_probe.isJudged = stateOf(m_probe.target) != SwimState::Down;
    m_probe.isAnswered = false;
    m_probe.nacksExpected = 0;
    m_probe.nacks = 0;
    m_timeoutDue = m_ports.clock.now() + m_rules.probeTimeout * slowness();
    m_timeoutTimer = m_ports.timers.startAt(m_timeoutDue, [this] { probeTimedOut(); });
    pingTarget();
    if (m_probe.isSecret)
        askOthers();
}

void SwimDetector::pingTarget()
{
    SwimMessage ping = message(SwimMessage::Kind::Ping, m_probe.sequence, m_probe.target);
    addAccusation(ping, m_probe.target);
    send({m_peers.constFind(m_probe.target)->address, m_probe.target}, std::move(ping));
}

void SwimDetector::probeTimedOut()
{
    if (wasSuspended(m_timeoutDue) || !m_probe.isJudged || m_probe.isAnswered)
        return;
    if (m_probe.isSecret)
        pingTarget();
    askOthers();
}

void SwimDetector::askOthers()
{
    for (const NodeId other : chooseRelays(m_probe.target)) {
        ++m_probe.nacksExpected;
        send({m_peers.constFind(other)->address, other},
             message(SwimMessage::Kind::PingFor, m_probe.sequence, m_probe.target));
    }
    SwimMessage ping = message(SwimMessage::Kind::Ping, m_probe.sequence, m_probe.target);
    addAccusation(ping, m_probe.target);
    send({{}, m_probe.target}, std::move(ping));
}

std::vector<NodeId> SwimDetector::chooseRelays(NodeId target) const
{
    std::vector<NodeId> others;
    // If few members are alive, some additional draws nearly always find them all.
    const int draws = m_rules.indirectProbes * 4;
    for (int i = 0; i < draws && static_cast<int>(others.size()) < m_rules.indirectProbes; ++i) {
        const NodeId other = m_order.any(m_ports.random);
        const bool isTaken = std::find(others.begin(), others.end(), other) != others.end();
        if (other != target && !isTaken && stateOf(other) == SwimState::Alive)
            others.push_back(other);
    }
    return others;
}

void SwimDetector::relay(const Route& route, const SwimMessage& request)
{
    const auto target = m_peers.constFind(request.about);
    if (target == m_peers.constEnd() || !m_peers.contains(request.from) || m_relays.size() >= maxRelays)
        return;
    const quint32 sequence = ++m_lastSequence;
    Relay& relay = m_relays[sequence];
    relay = {route, request.sequence, request.about, false, {}};
    // Early enough for the nack to arrive within the asking member's interval.
    relay.timer = m_ports.timers.startAt(m_ports.clock.now() + m_rules.probeTimeout * 4 / 5,
                                         [this, sequence] { relayTimedOut(sequence); });
    SwimMessage ping = message(SwimMessage::Kind::Ping, sequence, request.about);
    addAccusation(ping, request.about);
    send({target->address, request.about}, std::move(ping));
}

void SwimDetector::relayTimedOut(quint32 sequence)
{
    Relay& relay = m_relays[sequence];
    if (relay.isNacked) {
        m_relays.erase(sequence);
        return;
    }
    // A late answer is still forwarded for a while.
    relay.isNacked = true;
    relay.timer = m_ports.timers.startAt(m_ports.clock.now() + m_rules.probeInterval,
                                         [this, sequence] { relayTimedOut(sequence); });
    send(relay.asker, message(SwimMessage::Kind::Nack, relay.askersSequence, relay.target));
}

void SwimDetector::suspicionsEnded()
{
    const MonoTime due = m_suspicionsDue.value_or(m_ports.clock.now());
    m_suspicionsDue.reset();
    (void)wasSuspended(due);
    const MonoTime now = m_ports.clock.now();
    for (const NodeId suspect : m_suspicions.endedBy(now)) {
        const auto found = m_peers.find(suspect);
        const std::optional<MonoTime> began = m_suspicions.beganAt(suspect);
        if (found == m_peers.end() || !began)
            continue; // a callback has removed the member meanwhile
        // If the member was heard after the suspicion began, its refutation was lost; the suspicion then
        // counts from that moment.
        const std::optional<MonoTime> heard = found->lastHeard;
        if (heard && *heard > *began)
            m_suspicions.begin(suspect, m_self, patience(), *heard);
        else
            setState(suspect, *found, SwimState::Down, found->incarnation);
    }
    armSuspicions();
}

// A node that probes slowly also gives suspects fewer chances to refute, so its suspicions last longer.
SuspicionTime SwimDetector::patience() const
{
    constexpr int most = 4; // limited, because a node that is cut off must notice it at some time
    SuspicionTime time = suspicionTime(m_rules, memberCount());
    time.least *= std::min(most, m_health.multiplier());
    time.most *= std::min(most, m_health.multiplier());
    return time;
}

void SwimDetector::armSuspicions()
{
    const std::optional<MonoTime> next = m_suspicions.nextEnd();
    if (next == m_suspicionsDue)
        return;
    m_ports.timers.cancel(m_suspicionTimer);
    m_suspicionsDue = next;
    if (next)
        m_suspicionTimer = m_ports.timers.startAt(*next, [this] { suspicionsEnded(); });
}

// ---- the state of each member, and which claims override it -----------------------------------------------

void SwimDetector::setMember(NodeId member, const QString& address)
{
    if (member == m_self)
        return;
    if (!m_peers.contains(member))
        m_order.add(member, m_ports.random);
    m_peers[member].address = address;
}

void SwimDetector::removeMember(NodeId member)
{
    m_peers.remove(member);
    m_order.remove(member);
    m_suspicions.end(member);
    m_down.erase(member);
    m_gossip.forget(member);
    if (m_probe.target == member)
        m_probe = {};
}

void SwimDetector::announce(const SwimNews& news)
{
    m_gossip.add({SwimUpdate::Kind::News, news.member, news.version, {}, news.digest});
}

SwimState SwimDetector::stateOf(NodeId member) const
{
    if (member == m_self)
        return SwimState::Alive;
    const auto found = m_peers.constFind(member);
    return found == m_peers.constEnd() ? SwimState::Down : found->state;
}

std::optional<MonoTime> SwimDetector::lastHeard(NodeId member) const
{
    const auto found = m_peers.constFind(member);
    return found == m_peers.constEnd() ? std::nullopt : found->lastHeard;
}

void SwimDetector::heard(NodeId member)
{
    noteHeard(member);
}

void SwimDetector::noteHeard(NodeId member)
{
    if (const auto found = m_peers.find(member); found != m_peers.end())
        found->lastHeard = m_ports.clock.now();
}

bool SwimDetector::isCredible(const Route& route, NodeId member, quint64 incarnation) const
{
    const bool cameOverLink = route.address.isEmpty();
    const auto peer = m_peers.constFind(member);
    const quint64 known = member == m_self             ? m_incarnation
                          : peer == m_peers.constEnd() ? 0
                                                       : peer->incarnation;
    return cameOverLink || incarnation <= known + SwimUpdate::mostAhead;
}

// The member answered this node's own probe, so it is alive and this is its real incarnation. A much larger
// known incarnation was forged, or comes from an earlier process of the member.
void SwimDetector::answered(NodeId member, quint64 incarnation)
{
    const auto found = m_peers.find(member);
    if (found == m_peers.end())
        return;
    if (found->incarnation > incarnation + SwimUpdate::mostAhead)
        setState(member, *found, SwimState::Alive, incarnation);
    else
        applyAlive(member, incarnation);
}

void SwimDetector::apply(const Route& route, const SwimUpdate& update, NodeId toldBy)
{
    if (update.kind != SwimUpdate::Kind::News && !isCredible(route, update.member, update.incarnation))
        return;
    switch (update.kind) {
    case SwimUpdate::Kind::Alive:
        return applyAlive(update.member, update.incarnation);
    case SwimUpdate::Kind::Suspect:
        return applySuspect(update);
    case SwimUpdate::Kind::Down:
        return applyDown(update);
    case SwimUpdate::Kind::News:
        if (m_events.news)
            m_events.news({update.member, update.incarnation, update.digest}, toldBy);
    }
}

void SwimDetector::applyAlive(NodeId member, quint64 incarnation)
{
    const auto found = m_peers.find(member);
    if (found != m_peers.end() && incarnation > found->incarnation)
        setState(member, *found, SwimState::Alive, incarnation);
}

void SwimDetector::applySuspect(const SwimUpdate& update)
{
    if (update.member == m_self)
        return refute(update.incarnation);
    const auto found = m_peers.find(update.member);
    if (found == m_peers.end() || update.incarnation < found->incarnation)
        return;
    const bool isLater = update.incarnation > found->incarnation;
    if (found->state == SwimState::Suspect && !isLater) {
        if (m_suspicions.confirm(update.member, update.by)) {
            m_gossip.add(update);
            armSuspicions();
        }
        if (isSecret(update.member))
            publishSecretSuspicion(); // this counts as one more confirmation
        return;
    }
    if (found->state == SwimState::Down && !isLater)
        return;
    m_suspicions.begin(update.member, update.by, patience(), m_ports.clock.now());
    setState(update.member, *found, SwimState::Suspect, update.incarnation);
    armSuspicions();
}

void SwimDetector::applyDown(const SwimUpdate& update)
{
    if (update.member == m_self)
        return refute(update.incarnation);
    const auto found = m_peers.find(update.member);
    if (found == m_peers.end() || update.incarnation < found->incarnation)
        return;
    const bool isLater = update.incarnation > found->incarnation;
    if (isLater || found->state != SwimState::Down)
        setState(update.member, *found, SwimState::Down, update.incarnation);
}

void SwimDetector::beginSecretSuspicion(NodeId member)
{
    Peer& peer = m_peers[member];
    m_probe.isSecret = true;
    m_suspicions.begin(member, m_self, patience(), m_ports.clock.now());
    if (updateState(member, peer, SwimState::Suspect, peer.incarnation))
        reportState(member);
    armSuspicions();
}

void SwimDetector::publishSecretSuspicion()
{
    m_probe.isSecret = false;
    m_gossip.add(updateAbout(m_probe.target, m_peers[m_probe.target]));
}

// Keeps the incarnation: nobody else knows of the suspicion, so there is nothing to refute.
void SwimDetector::endSecretSuspicion()
{
    m_probe.isSecret = false;
    Peer& peer = m_peers[m_probe.target];
    if (updateState(m_probe.target, peer, SwimState::Alive, peer.incarnation))
        reportState(m_probe.target);
    armSuspicions();
}

// Another member suspects this node. This node is alive, but may be slow.
void SwimDetector::refute(quint64 incarnation)
{
    if (incarnation < m_incarnation)
        return; // already refuted
    m_incarnation = std::min(incarnation + 1, SwimUpdate::maxIncarnation);
    m_health.worse();
    m_gossip.add({SwimUpdate::Kind::Alive, m_self, m_incarnation, {}, 0});
}

void SwimDetector::setState(NodeId id, Peer& peer, SwimState state, quint64 incarnation)
{
    if (isSecret(id))
        m_probe.isSecret = false;
    const bool isOther = updateState(id, peer, state, incarnation);
    m_gossip.add(updateAbout(id, peer));
    if (isOther)
        reportState(id);
}

bool SwimDetector::updateState(NodeId id, Peer& peer, SwimState state, quint64 incarnation)
{
    const bool isOther = peer.state != state;
    if (state != SwimState::Suspect)
        m_suspicions.end(id);
    if (state == SwimState::Down)
        m_down.insert(id);
    else
        m_down.erase(id);
    peer.state = state;
    peer.incarnation = incarnation;
    return isOther;
}

void SwimDetector::reportState(NodeId id)
{
    if (m_events.changed)
        m_events.changed(id, stateOf(id));
}

SwimUpdate SwimDetector::updateAbout(NodeId member, const Peer& peer) const
{
    switch (peer.state) {
    case SwimState::Alive:
        return {SwimUpdate::Kind::Alive, member, peer.incarnation, {}, 0};
    case SwimState::Suspect:
        return {SwimUpdate::Kind::Suspect, member, peer.incarnation, m_suspicions.accuserOf(member), 0};
    case SwimState::Down:
        break;
    }
    return {SwimUpdate::Kind::Down, member, peer.incarnation, m_self, 0};
}

} // namespace ringmaster
