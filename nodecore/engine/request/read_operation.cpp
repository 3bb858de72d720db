// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/request/read_operation.h"

#include "nodecore/base/mutant.h"

#include <algorithm>

namespace ringmaster {

namespace {

// Compares addresses, not bytes: replies with equal sets share one buffer (see decoded()).
bool isSame(const QByteArray& a, const QByteArray& b)
{
    return a.size() == b.size() && (a.isEmpty() || a.constData() == b.constData());
}

} // namespace

ReadOperation::ReadOperation(wire::RequestId id, const OperationPorts& ports, GetRequest request,
                             OperationTime time, ReplicaRanking& ranking, GetCallback done)
    : m_id(id)
    , m_ports(ports)
    , m_request(std::move(request))
    , m_time(time)
    , m_ranking(ranking)
    , m_tally(answersNeeded(ports.peers.rings(), m_request.options, &Replication::readQuorum),
              primariesNeeded(ports.peers.rings(), m_request.options))
    , m_done(std::move(done))
{}

void ReadOperation::start(std::vector<NodeId> compared)
{
    m_compared = std::move(compared);
    m_ringDigest = m_ports.peers.rings().digest();
    const Slot slot = m_ports.replica.slot(m_request.key);
    std::vector<NodeId> order = replicasOf(m_ports.peers.rings(), slot);
    m_n = static_cast<int>(m_ports.peers.ring().preferenceList(slot).size());
    m_primaries = order;

    // Reading this node's own copy sends no message, so it comes first.
    const auto isSelf = [this](NodeId node) { return node == m_ports.peers.self(); };
    const std::span others(std::partition(order.begin(), order.end(), isSelf), order.end());
    m_ranking.sort(others, m_ports.clock.now());
    if (!m_compared.empty())
        std::ranges::stable_partition(others, [this](NodeId node) { return wasCompared(node); });

    addPrimaries(m_tally, order, slot, m_ports.peers);
    m_ports.traces.setNeeded(m_request.trace, m_tally.needed().most());
    // Walking the ring is slow, so fallbacks are added only if they are needed.
    m_hadUnreachablePrimary = std::any_of(m_primaries.begin(), m_primaries.end(),
                                          [this](NodeId node) { return !m_ports.peers.isReachable(node); });
    if (m_hadUnreachablePrimary)
        traceUnreachablePrimaries();
    if (m_request.options.sloppy && m_hadUnreachablePrimary)
        addFallbacks(m_tally, m_ports.peers.ring().walk(slot), m_primaries, m_ports.peers);
    if (m_request.asksAll)
        return askEveryone();
    askForShortfall();
    conclude();
}

void ReadOperation::traceUnreachablePrimaries() const
{
    for (const NodeId node : m_primaries) {
        if (!m_ports.peers.isReachable(node))
            note(TraceEvent::Missing, node, describeMissing(MissingReason::Unreachable));
    }
}

void ReadOperation::askForShortfall()
{
    while (m_tally.verdict() == QuorumTally::Verdict::Pending && m_tally.shortfall() > 0) {
        const std::optional<NodeId> next = m_tally.nextToAsk();
        if (!next)
            return;
        ask(*next);
    }
}

void ReadOperation::hedge()
{
    m_isHedged = true;
    askEveryone();
}

void ReadOperation::askEveryone()
{
    while (const std::optional<NodeId> next = m_tally.nextToAsk())
        ask(*next);
    conclude();
}

void ReadOperation::ask(NodeId node)
{
    m_tally.markAsked(node);
    if (node == m_ports.peers.self()) {
        const Result<QByteArray> held = m_ports.replica.readWithHints(m_request.key);
        m_own = OwnCopy(m_ports.replica, m_request.key, held);
        addReply(node, held);
        return;
    }
    if (!wasCompared(node))
        note(TraceEvent::Asked, node);
    const wire::ReadRequest message{.id = m_id,
                                    .budget = m_time.budget(m_ports.clock),
                                    .key = m_request.key,
                                    .standsIn = !isPrimary(node),
                                    .digest = m_own.digest()};
    if (sendOrMarkMissing(m_tally, m_ports.transport, node, wire::encode(message)))
        m_ranking.asked(node, m_id, m_ports.clock.now());
    else
        note(TraceEvent::Missing, node, QStringLiteral("could not be asked"));
}

void ReadOperation::note(TraceEvent event, NodeId node, const QString& detail) const
{
    m_ports.note(m_request.trace, {event, node, !isPrimary(node), {}, {}, detail});
}

bool ReadOperation::isPrimary(NodeId node) const
{
    return std::find(m_primaries.begin(), m_primaries.end(), node) != m_primaries.end();
}

bool ReadOperation::wasCompared(NodeId node) const
{
    return std::ranges::count(m_compared, node) > 0;
}

void ReadOperation::addReply(NodeId from, const Result<QByteArray>& held)
{
    Result<Reply> reply = held ? decoded(from, *held) : std::unexpected(held.error());
    if (!reply) {
        const Error& why = reply.error();
        if (why.code == ErrorCode::Damaged && isPrimary(from))
            m_damaged.push_back(from);
        m_tally.markMissing(from, MissingReason::Refused, why.message);
        return note(TraceEvent::Missing, from, describeMissing(MissingReason::Refused, why.message));
    }
    if (!m_tally.markAnswered(from, m_time.since(m_ports.clock)))
        return;
    m_replies.push_back(std::move(*reply));
    m_ports.note(m_request.trace,
                 {.event = TraceEvent::Answered,
                  .node = from,
                  .fallback = !isPrimary(from),
                  .dots = SiblingSet::dotsIn(*held, TraceStep::maxDots),
                  .detail = wasCompared(from) ? QStringLiteral("after a second request") : QString()});
}

bool ReadOperation::replied(NodeId from, const wire::ReadReply& reply)
{
    if (!m_tally.isWaiting(from) || !isAbout(reply.to, wire::subjectOf(m_request.key)))
        return false;
    if (reply.clock)
        m_earliestClock = std::min(*reply.clock, m_earliestClock.value_or(*reply.clock));
    addReply(from, m_own.setIn(reply));
    askForShortfall();
    conclude();
    return true;
}

void ReadOperation::linkLost(NodeId node)
{
    if (!m_tally.isWaiting(node))
        return;
    m_tally.markMissing(node, MissingReason::Unreachable);
    note(TraceEvent::Missing, node, describeMissing(MissingReason::Unreachable));
    askForShortfall();
    conclude();
}

void ReadOperation::deadlineReached()
{
    m_isStopped = true;
    if (!m_done)
        return;
    // The quorum has answered; only fallbacks have not, or replicas that were asked for their clocks.
    // (Verdict::Met: PR may need more primaries than absence.)
    if (m_tally.verdict() == QuorumTally::Verdict::Met) {
        if (SiblingSet merged = shownReplies(); merged.hasValue() || isAbsenceProven())
            return answer(std::move(merged));
        m_tally.markUnansweredMissing();
        RequestFailure failure = absenceNotProven(m_tally, m_n, m_ports.peers);
        failure.error = {ErrorCode::DeadlinePassed,
                         QStringLiteral("The deadline passed: ") + failure.error.message};
        return fail(std::move(failure));
    }
    fail(deadlinePassed(m_tally, m_n, m_ports.peers, RequestEffect::OnlyRead));
}

void ReadOperation::giveUp(const Error& why)
{
    fail({why, completedReport(m_tally, m_n, m_ports.peers), false});
}

void ReadOperation::conclude()
{
    if (m_done) {
        switch (m_tally.verdict()) {
        case QuorumTally::Verdict::Pending:
            return;
        case QuorumTally::Verdict::Met: {
            SiblingSet merged = shownReplies();
            if (!isConclusive(merged))
                return askRemainingOrFail();
            answer(std::move(merged));
            break;
        }
        case QuorumTally::Verdict::Impossible:
            return fail(quorumNotMet(m_tally, m_n, m_ports.peers, RequestEffect::OnlyRead));
        }
    }
    repairIfComplete();
}

// Replicas usually hold equal sets: decode and verify each distinct set once, and keep one copy of its bytes.
Result<ReadOperation::Reply> ReadOperation::decoded(NodeId from, const QByteArray& set) const
{
    if (set.isEmpty())
        return Reply{from, {}, {}};
    const auto same = std::find_if(m_replies.begin(), m_replies.end(), [&set](const Reply& earlier) {
        return isSame(earlier.set, set) || earlier.set == set;
    });
    if (same != m_replies.end())
        return Reply{from, same->set, same->decoded};
    Result<SiblingSet> decoded = m_ports.replica.decode(m_request.key, set);
    if (decoded)
        return Reply{from, set, std::move(*decoded)};
    m_ports.replica.integrity().foundDamagedMessage(m_request.key, QStringLiteral("as the answer to a read"));
    return std::unexpected(decoded.error());
}

SiblingSet ReadOperation::mergedReplies(std::vector<Dot>* contradictions) const
{
    SiblingSet merged;
    for (auto reply = m_replies.begin(); reply != m_replies.end(); ++reply) {
        const bool seen = std::any_of(m_replies.begin(), reply, [reply](const Reply& earlier) {
            return isSame(earlier.set, reply->set);
        });
        if (!seen)
            merged.merge(reply->decoded, contradictions);
    }
    return merged;
}

SiblingSet ReadOperation::shownReplies() const
{
    return shownByEarliestClock(mergedReplies(), m_ports.clock, m_earliestClock);
}

// A replica that has lost its disk answers only if it has a value. If another reply has deleted that value,
// the answer proves nothing: the lost disk may have held a later one.
bool ReadOperation::isAbsenceProven() const
{
    std::optional<QuorumTally> reduced; // rarely needed, so not copied in advance
    for (const Reply& reply : m_replies) {
        if (!reply.decoded.hasValue() || !m_ports.peers.isUnfilled(reply.from))
            continue;
        if (!reduced)
            reduced = m_tally;
        reduced->setRings(reply.from, QuorumTally::Rings::Neither);
    }
    const QuorumTally& tally = reduced ? *reduced : m_tally;
    return isMutant(Mutant::BelieveStandInsAbsence) ||
           tally.verdict(tally.needed()) == QuorumTally::Verdict::Met;
}

bool ReadOperation::isConclusive(const SiblingSet& merged) const
{
    if ((merged.hidesValue() || (m_request.asksAll && !m_isHedged)) && canHearMore())
        return false;
    return merged.hasValue() || (isAbsenceProven() && !(m_hadUnreachablePrimary && canHearMore()));
}

bool ReadOperation::canHearMore() const
{
    return m_tally.nextToAsk() || m_tally.waitingCount() > 0;
}

void ReadOperation::askRemainingOrFail()
{
    if (m_tally.nextToAsk())
        askEveryone(); // calls conclude() again
    else if (!canHearMore())
        fail(absenceNotProven(m_tally, m_n, m_ports.peers));
}

void ReadOperation::answer(SiblingSet merged)
{
    if (repliesDisagree())
        m_ports.replica.dots().noteSeen(m_request.key, merged);
    GetResponse response{std::move(merged), completedReport(m_tally, m_n, m_ports.peers),
                         !m_request.asksAll || !repliesDisagree() || isSettled()};
    std::exchange(m_done, nullptr)(std::move(response));
}

bool ReadOperation::isSettled() const
{
    const QByteArray merged = mergedReplies().encoded();
    int heard = 0;
    int holders = 0;
    for (const Reply& reply : m_replies) {
        heard += isPrimary(reply.from) ? 1 : 0;
        holders += isPrimary(reply.from) && reply.set == merged ? 1 : 0;
    }
    return holders == heard || holders + m_tally.needed().current > m_n;
}

bool ReadOperation::repliesDisagree() const
{
    return std::any_of(m_replies.begin(), m_replies.end(),
                       [this](const Reply& reply) { return !isSame(reply.set, m_replies.front().set); });
}

// After a change of the ring these replies may be older than what the replicas hold, and this node may have
// left the ring, so that it must not take anything. Anti-entropy does the rest.
void ReadOperation::repairIfComplete()
{
    if (hasRingChanged())
        return;
    if (m_tally.waitingCount() > 0 || m_replies.empty() || (!repliesDisagree() && m_damaged.empty()))
        return;
    std::vector<Dot> contradictions;
    const SiblingSet merged = mergedReplies(&contradictions);
    m_ports.replica.integrity().foundContradictions(m_request.key, contradictions);
    if (merged.isEmpty())
        return;
    const QByteArray encoded = merged.encoded();
    if (encoded.size() > SetMerger::maxSetBytes)
        return; // too large for any replica to accept: a client has to resolve the siblings first
    // The budget is a new one: repair is useful even after the read's deadline.
    const MonoTime now = m_ports.clock.now();
    const QByteArray message =
        wire::encode(wire::WriteRequest{{},
                                        OperationTime::budgetUntil(now + defaultRequestTimeout, now),
                                        m_request.key,
                                        encoded,
                                        std::nullopt});
    std::vector<NodeId> behind = std::exchange(m_damaged, {});
    for (const Reply& reply : m_replies) {
        if (isPrimary(reply.from) && reply.set != encoded)
            behind.push_back(reply.from);
    }
    for (const NodeId node : behind) {
        ++m_repaired;
        note(TraceEvent::Repaired, node);
        if (node == m_ports.peers.self())
            m_ports.replica.merger().merge(m_request.key, encoded, [](const Result<void>&) {});
        else
            (void)m_ports.transport.send(node, message); // without an id: the replica sends no reply
    }
}

void ReadOperation::fail(RequestFailure failure)
{
    m_isStopped = true;
    if (m_done)
        std::exchange(m_done, nullptr)(std::unexpected(std::move(failure)));
}

} // namespace ringmaster
