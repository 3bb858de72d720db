// SPDX-License-Identifier: GPL-3.0-or-later
#include "nodecore/engine/strict/proposer.h"

#include "nodecore/base/mutant.h"
#include "nodecore/engine/request/late_requests.h"
#include "nodecore/engine/request/trace_budget.h"
#include "nodecore/engine/strict/ordinary_register.h"
#include "nodecore/engine/version/checksum.h"

#include <algorithm>
#include <chrono>
#include <memory>
#include <optional>
#include <utility>
#include <vector>

namespace ringmaster::strict {

using namespace Qt::StringLiterals;

using namespace std::chrono_literals;
using wire::Phase;
using wire::Verdict;

namespace {

constexpr size_t maxCallsPerDecision = 256;
constexpr Duration firstPatience = 200ms;
constexpr int mostPauseDoublings = 7; // of 1 ms
constexpr Duration furtherClocksWithin = 50ms;
constexpr Duration fullDisksTriedFor = 2s;
constexpr Duration sparedAskedAfter = 50ms;
constexpr Duration sparesNobodyFor = 1s;
constexpr Duration writesWaitFor = 500ms;
constexpr Duration looksAtMintsEvery = 1ms;

// A peer's clock may show anything.
WallTime withinBounds(WallTime time)
{
    constexpr qint64 farthest = qint64{1} << 60;
    return {std::clamp(time.msSinceEpoch, -farthest, farthest)};
}

Author authorOf(const Proposer::Context& context)
{
    const Ports& ports = context.ports;
    const std::vector<quint64>& clusterIds = ports.membership.secrets().clusterIds();
    return {.id = ports.peers.self(),
            .actor = majorityActorOf(clusterIds.empty() ? 0 : clusterIds.front()),
            .stamps = ports.replica.stamps(),
            .notesSeen = ports.replica.keepsHistory(),
            .now = ports.clock.now(),
            .lastLoss = context.lastLoss};
}

bool isNamed(const Call& call)
{
    return !call.request.idempotencyId.isEmpty();
}

} // namespace

void Proposer::add(CallPtr call)
{
    call->timer = m_ports.timers.startAt(call->deadline, [this, call] { deadlinePassed(*call); });
    m_waiting.push_back(std::move(call));
    if (!std::exchange(m_isRunning, true))
        begin();
}

void Proposer::afterDecision(std::function<void()> resume)
{
    m_ports.after(writesWaitFor, [waiting = m_afterDecision.emplace_back(
                                      std::make_shared<std::function<void()>>(std::move(resume)))] {
        if (*waiting)
            std::exchange(*waiting, nullptr)();
    });
}

bool Proposer::isSettling() const
{
    return std::ranges::any_of(m_decision.calls,
                               [](const CallPtr& call) { return call->kind == Call::Kind::Settle; });
}

void Proposer::setTimer(Duration delay, std::function<void()> call)
{
    m_ports.timers.cancel(std::exchange(m_timer, m_ports.after(delay, std::move(call))));
}

void Proposer::takeWaiting()
{
    std::vector<CallPtr>& calls = m_decision.calls;
    std::erase_if(calls, [](const CallPtr& call) { return call->isAnswered(); });
    auto named = static_cast<quint64>(
        std::ranges::count_if(calls, [](const CallPtr& call) { return isNamed(*call); }));
    for (; !m_waiting.empty() && calls.size() < maxCallsPerDecision && named < wire::maxRecalledWrites;
         m_waiting.pop_front()) {
        if (m_waiting.front()->isAnswered())
            continue;
        named += isNamed(*m_waiting.front()) ? 1 : 0;
        calls.push_back(std::move(m_waiting.front()));
    }
}

void Proposer::begin()
{
    m_decision.forgetAbandonedAttempts();
    if (!m_decision.isInDoubt())
        takeWaiting();
    if (std::ranges::all_of(m_decision.calls, &Call::isAnswered))
        return endDecision();
    m_began = m_ports.clock.now();
    m_isOrdinary = !m_ports.isStrict(m_key);
    const auto isRead = [](const CallPtr& call) { return call->kind == Call::Kind::Read; };
    // Nobody may see a dot before it is durable, so a decision could not replace a version that is being
    // stored.
    if (m_isOrdinary && m_ports.replica.minter().isMinting(m_key))
        return setTimer(looksAtMintsEvery, [this] { begin(); });
    query(std::ranges::all_of(m_decision.calls, isRead) && m_soleVoters.empty() ? Phase::Read
                                                                                : Phase::Prepare);
}

// Any proposal that was ever sent may join those of the majority. Starting from this node's own usually
// spares the voters from sending theirs.
void Proposer::query(Phase phase)
{
    Voter& voter = m_context.voter;
    m_prepared = {};
    if (const Result<Proposal> own = voter.votes.latest(m_key); own && !isBypassed(m_ports.peers.self()))
        take({.round = {}, .key = m_key, .ballot = own->ballot, .isChosen = own->isChosen, .set = own->set});
    if (phase == Phase::Read && isMutant(Mutant::ReadWithoutRound))
        return answerReads();
    wire::VoteRequest::Item request{.round = {},
                                    .key = m_key,
                                    .phase = phase,
                                    .view = voter.electorate.view(),
                                    .ballot = m_prepared.latest.ballot};
    if (m_isOrdinary) {
        const bool isCopy = voter.votes.openVote(m_key) == nullptr;
        m_copies = {isCopy ? m_prepared.latest.set : m_ports.replica.read(m_key).value_or(QByteArray())};
        request.knownCopy = checksumOf(m_copies.front());
    }
    if (phase == Phase::Prepare) {
        quint64 writes = 0;
        for (const CallPtr& call : m_decision.calls) {
            writes += call->kind == Call::Kind::Write ? 1 : 0;
            if (isNamed(*call))
                request.names.push_back(receiptNameOf(call->request));
        }
        voter.promises.observe(request.ballot);
        // A busy rival has drawn further numbers by the time this prepare arrives, and would always win.
        if (m_failures > 1)
            voter.promises.draw(maxCallsPerDecision);
        request.range = m_prepared.range = voter.promises.draw(std::max<quint64>(writes, 1));
    }
    ask(std::move(request));
}

void Proposer::ask(wire::VoteRequest::Item request)
{
    const Electorate& electorate = m_context.voter.electorate;
    if (request.view == 0 || request.view != electorate.view())
        return retryLater();
    m_request = std::move(request);
    m_request.round = m_ports.ids.next();
    if (m_request.phase < Phase::Accept)
        m_tally = Tally(electorate.history(), m_slot);
    else
        m_tally.beginInDecidingRing();
    m_awaitsClocks = false;
    for (Tally::Entry& voter : m_tally.entries()) {
        voter.isLost = !m_ports.peers.isReachable(voter.node);
        if (voter.isLost)
            note(TraceEvent::Missing, voter.node, describeMissing(MissingReason::Unreachable));
        voter.isLost = voter.isLost || isBypassed(voter.node);
    }
    spareVoters();
    if (m_tally.maySucceed())
        askVoters(firstPatience);
    else
        evaluate();
}

void Proposer::spareVoters()
{
    const NodeId self = m_ports.peers.self();
    if (m_request.phase == Phase::Accept)
        return m_spared.letLeaderVoteFirst(m_tally, self);
    m_spared = {};
    const auto isFit = [this](const Tally::Entry& voter) {
        return !voter.isLost && m_ports.peers.takesValues(voter.node);
    };
    if (m_request.phase == Phase::Complete)
        m_tally.find(self)->verdict = Verdict::Granted;
    else if (m_isOrdinary && m_failures == 0 && m_began >= m_context.asksAllUntil &&
             m_tally.find(self) != nullptr && m_context.voter.electorate.history().terms().size() == 1 &&
             std::ranges::all_of(m_tally.entries(), isFit))
        m_spared.spareSlowest(m_tally, self,
                              std::bind_front(std::cref(m_context.sortBySpeed), std::cref(m_key)));
}

bool Proposer::isBypassed(NodeId voter) const
{
    return !m_soleVoters.empty() && std::ranges::count(m_soleVoters, voter) == 0;
}

// A new round would make slow disks start over. So a round is only repeated, unless a refusal calls for
// another ballot or view.
void Proposer::askVoters(Duration patience)
{
    for (const Tally::Entry& voter : m_tally.entries()) {
        if (voter.mayStillGrant() && !m_spared.contains(voter.node)) {
            m_context.outbox.add(voter.node, m_request);
            note(TraceEvent::Asked, voter.node);
        }
    }
    if (m_spared.isEmpty())
        return repeatAfter(patience);
    if (m_request.phase == Phase::Accept) // the timer of the prepare runs on
        return;
    setTimer(sparedAskedAfter, [this] {
        m_context.asksAllUntil = m_ports.clock.now() + sparesNobodyFor;
        askSpared();
    });
}

void Proposer::askSpared()
{
    for (const NodeId voter : m_spared.take()) {
        m_context.outbox.add(voter, m_request);
        note(TraceEvent::Asked, voter);
    }
    repeatAfter(firstPatience);
}

void Proposer::repeatAfter(Duration patience)
{
    setTimer(patience, [this, patience] {
        const bool hasOldView = m_request.view != m_context.voter.electorate.view();
        if (!m_tally.refusersWith(Verdict::Outbid).empty() || (hasOldView && m_tally.hasRefusal()))
            retryLater();
        else
            askVoters(2 * patience);
    });
}

void Proposer::handle(NodeId from, const wire::VoteReply::Item& reply, std::optional<WallTime> clock)
{
    Tally::Entry* voter =
        !reply.round.isNone() && reply.round == m_request.round ? m_tally.find(from) : nullptr;
    if (voter == nullptr || !voter->mayStillGrant())
        return;
    if (m_request.phase == Phase::Learn && reply.verdict != Verdict::Granted &&
        reply.verdict <= Verdict::Recovering)
        return m_context.outbox.add(from, m_request); // it has refused to complete the majority
    voter->clock = withinBounds(clock.value_or(m_ports.clock.wallNow()));
    voter->dueVersion = reply.dueVersion;
    const bool isNews = reply.verdict == Verdict::Granted && reply.ballot > m_prepared.latest.ballot;
    // The chosen proposal of an ordinary key may be in the copy alone.
    const bool needsSet = isNews && !(m_isOrdinary && reply.isChosen && reply.set.isEmpty());
    const bool isDamaged =
        (needsSet && SiblingSet::verify(m_key, reply.set) != Soundness::Sound) ||
        (!reply.copy.isEmpty() && SiblingSet::verify(m_key, reply.copy) > Soundness::Unchecked);
    const Verdict verdict = isDamaged ? Verdict::Damaged : reply.verdict;
    voter->verdict = verdict;
    voter->after = m_ports.clock.now() - m_began;
    if (verdict == Verdict::Granted) {
        take(reply);
        note(TraceEvent::Answered, from);
    } else {
        note(TraceEvent::Missing, from, describeMissing(MissingReason::Refused, describe(verdict)));
    }
    evaluate();
}

void Proposer::take(const wire::VoteReply::Item& reply)
{
    if (!reply.isChosen && isMutant(Mutant::IgnoreAcceptedValues))
        return;
    Proposal& latest = m_prepared.latest;
    if (reply.ballot > latest.ballot || (latest.ballot == 0 && !reply.set.isEmpty()))
        latest = {reply.ballot, reply.isChosen, reply.set};
    else if (reply.ballot == latest.ballot)
        latest.isChosen = latest.isChosen || reply.isChosen;
    m_prepared.recalled.insert(m_prepared.recalled.end(), reply.receipts.begin(), reply.receipts.end());
    if (!reply.copy.isEmpty() && !m_copies.contains(reply.copy))
        m_copies.append(reply.copy);
}

// Ordinary writes pass the votes by, so the state of an ordinary key is in the copies too. Returns false if
// the round must begin again: a hint has shown a version that was chosen under a later ballot.
bool Proposer::mergeCopies()
{
    Proposal& latest = m_prepared.latest;
    for (const CallPtr& call : m_decision.calls) {
        if (const auto& read = call->request.priorRead; read && !read->isEmpty())
            m_copies.append(read->encoded());
    }
    for (const QByteArray& copy : m_copies) {
        if (const quint64 chosen = ballotIn(copy); chosen >= latest.ballot)
            latest = {.ballot = chosen, .isChosen = true, .set = copy};
    }
    m_copies.removeIf([&latest](const QByteArray& copy) { return copy.isEmpty() || copy == latest.set; });
    if (!m_copies.isEmpty()) {
        SiblingSet merged = SiblingSet::decode(m_key, latest.set).value_or(SiblingSet());
        for (const QByteArray& copy : std::exchange(m_copies, {}))
            merged.merge(SiblingSet::decode(m_key, copy).value_or(SiblingSet()));
        latest.set = merged.encoded();
    }
    m_context.voter.promises.observe(latest.ballot);
    return m_request.phase == Phase::Read || latest.ballot < m_prepared.range.first;
}

void Proposer::linkLost(NodeId node)
{
    Tally::Entry* voter = m_request.round.isNone() ? nullptr : m_tally.find(node);
    if (voter != nullptr && voter->isAwaited()) {
        voter->isLost = true;
        note(TraceEvent::Missing, node, describeMissing(MissingReason::Unreachable));
        evaluate();
    }
}

void Proposer::evaluate()
{
    if (!m_tally.reachesMajority())
        return failAll(noMajority(ErrorCode::QuorumNotMet));
    if (!m_tally.maySucceed()) {
        std::vector<NodeId> full = m_tally.refusersWith(Verdict::NotStored);
        return full.empty() ? retryLater() : retryOnFullDisks(std::move(full));
    }
    if (m_request.phase == Phase::Accept && m_spared.wouldEachComplete(m_tally, m_ports.peers.self())) {
        m_request.phase = Phase::Complete;
        return ask(m_request);
    }
    const bool hasSucceeded = m_tally.hasSucceeded();
    const bool needsClocks = hasSucceeded && needsFurtherClocks();
    if (!m_spared.isEmpty() && (needsClocks || m_tally.hasRefusal() ||
                                std::ranges::any_of(m_tally.entries(), &Tally::Entry::isLost)))
        askSpared();
    if (!hasSucceeded)
        return;
    if (!needsClocks)
        endRound();
    else if (!std::exchange(m_awaitsClocks, true))
        setTimer(furtherClocksWithin, [this] { endRound(); });
}

Clocks Proposer::heardClocks() const
{
    return m_tally.clocks(m_ports.clock.wallNow(), m_ports.clock.now() - m_began);
}

// Of two clocks that differ, only a third can tell which is right.
bool Proposer::needsFurtherClocks() const
{
    const auto setsTtl = [](const CallPtr& call) { return call->request.ttl != noTtl; };
    const auto hasExpiry = [](const QByteArray& set) { return SiblingSet::hasExpiry(set); };
    return m_request.phase < Phase::Accept && m_tally.awaitsPrimary() &&
           (std::ranges::any_of(m_decision.calls, setsTtl) || hasExpiry(m_prepared.latest.set) ||
            std::ranges::any_of(m_copies, hasExpiry)) &&
           heardClocks().isDisputed();
}

void Proposer::endRound()
{
    const wire::RequestId round = std::exchange(m_request.round, {});
    if (m_isOrdinary && m_request.phase < Phase::Accept && !mergeCopies())
        retryLater();
    else if (m_request.phase == Phase::Read)
        answerReads();
    else if (m_request.phase == Phase::Prepare)
        propose();
    else if (m_request.phase == Phase::Complete)
        tellOutcome(round); // the votes that are still to come count as having learned
    else
        conclude();
}

// A proposal that may not be chosen, or an expiry, must be decided before a client learns of it.
void Proposer::answerReads()
{
    const Clocks clocks = heardClocks();
    const QByteArray& set = m_prepared.latest.set;
    bool hasExpired = false;
    const auto show = [&](auto state) {
        if constexpr (requires { state.expire(clocks); })
            hasExpired = state.expire(clocks);
        return state.shown(clocks);
    };
    const Result<SiblingSet> shown =
        m_isOrdinary ? OrdinaryRegister::decode(m_key, set, authorOf(m_context)).transform(show)
                     : Register::decode(m_key, set).transform(show);
    if (!shown)
        return failAll(shown.error());
    if (m_prepared.latest.isChosen && !hasExpired) {
        for (const CallPtr& call : m_decision.calls)
            answer(*call, PutResponse{{}, *shown, {}});
        return endDecision();
    }
    for (const CallPtr& call : m_decision.calls) {
        if (!call->passOn || call->isAnswered())
            continue;
        m_ports.timers.cancel(call->timer);
        const auto passOn = std::exchange(call->passOn, nullptr);
        passOn(std::make_shared<Call>(*call));
        call->done = nullptr;
    }
    if (std::ranges::all_of(m_decision.calls, &Call::isAnswered))
        endDecision();
    else
        query(Phase::Prepare);
}

void Proposer::propose()
{
    // An ordinary tombstone may cover a number from another cluster, above all promises of this one.
    if (!m_isOrdinary && m_prepared.latest.ballot == 0 && !m_prepared.latest.set.isEmpty()) {
        const Result<SiblingSet> ordinary = SiblingSet::decode(m_key, m_prepared.latest.set);
        if (ordinary && ordinary->counterOf(strictActor) >= m_prepared.range.first) {
            m_context.voter.promises.observe(ordinary->counterOf(strictActor));
            return retryLater();
        }
    }
    // Only a later ballot ends the proposal that this prepare has bypassed.
    if (!std::exchange(m_soleVoters, {}).empty())
        m_prepared.latest.isChosen = false;
    for (const CallPtr& call : m_decision.calls) {
        auto late = refusalIfLate(call->request, m_ports.timers, m_ports.clock.now());
        if (late && call->kind == Call::Kind::Write && !call->mayExist)
            answer(*call, std::unexpected(std::move(*late)));
        else if (late && call->kind == Call::Kind::Write)
            fail(*call, {ErrorCode::Unavailable, u"This node has stood still during the decision."_s});
    }
    Result<Decision::Outcome> outcome =
        m_isOrdinary ? m_decision.attemptOnOrdinary(m_key, m_prepared, authorOf(m_context), heardClocks())
                     : m_decision.attempt(m_key, m_prepared, m_ports.peers.self(), heardClocks());
    if (!outcome)
        return failAll(outcome.error());
    m_outcome = std::move(*outcome);
    if (m_outcome.proposal.isChosen)
        return conclude();
    ask({.round = {},
         .key = m_key,
         .phase = Phase::Accept,
         .view = m_request.view,
         .range = m_prepared.range,
         .ballot = m_outcome.proposal.ballot,
         .set = m_outcome.proposal.set});
}

// round: none, unless the voters are to reply.
void Proposer::tellOutcome(wire::RequestId round)
{
    const Phase last = m_request.phase;
    const wire::VoteRequest::Item learn{.round = round,
                                        .key = m_key,
                                        .phase = Phase::Learn,
                                        .view = m_request.view,
                                        .ballot = m_outcome.proposal.ballot,
                                        .set = m_outcome.proposal.set};
    for (Tally::Entry& voter : m_tally.entries()) {
        const bool hasSet = last >= Phase::Accept && !m_spared.contains(voter.node) &&
                            voter.verdict.value_or(Verdict::Granted) == Verdict::Granted;
        if (hasSet && last == Phase::Complete && voter.node != m_ports.peers.self())
            continue;
        wire::VoteRequest::Item item = learn;
        if (hasSet)
            item.set.clear();
        if (!voter.isLost)
            m_context.outbox.add(voter.node, std::move(item));
        if (!round.isNone())
            voter.verdict.reset();
    }
    if (round.isNone())
        return;
    m_request = learn;
    m_spared = {};
    if (last != Phase::Complete) // the timer of that round runs on
        repeatAfter(firstPatience);
}

void Proposer::conclude()
{
    const bool wasAccepted = m_request.phase == Phase::Accept;
    if (wasAccepted && m_isOrdinary)
        return tellOutcome(m_ports.ids.next());
    if (wasAccepted || (isSettling() && m_request.phase != Phase::Learn))
        tellOutcome({});
    const std::vector<CallPtr>& calls = m_decision.calls;
    for (size_t i = 0; i < calls.size(); ++i)
        answer(*calls[i], std::move(m_outcome.answers[i]));
    endDecision();
}

// A proposal that only a minority holds may be too large for the full disks of the others. Any majority may
// prepare, so every other attempt asks only those others, and decides on what they hold.
void Proposer::retryOnFullDisks(std::vector<NodeId> refusers)
{
    const MonoTime now = m_ports.clock.now();
    m_refusedSince = m_refusedSince.value_or(now);
    if (now - *m_refusedSince > fullDisksTriedFor)
        return failAll(noMajority(ErrorCode::Unavailable));
    const bool bypasses = m_failures % 2 == 1 && m_tally.areMajority(refusers);
    retryLater();
    if (bypasses)
        m_soleVoters = std::move(refusers);
}

// Of two proposers that outbid each other, one must pause for as long as the other needs.
void Proposer::retryLater()
{
    m_soleVoters.clear();
    m_request.round = {};
    const Duration longest = 1ms * (1 << std::min(m_failures++, mostPauseDoublings)) +
                             std::min<Duration>(2 * (m_ports.clock.now() - m_began), firstPatience);
    setTimer(Duration(m_ports.random.below(static_cast<quint64>(longest.count()))), [this] { begin(); });
}

void Proposer::endDecision()
{
    for (const auto& waiting : std::exchange(m_afterDecision, {})) {
        if (*waiting)
            m_ports.after({}, std::exchange(*waiting, nullptr));
    }
    m_decision = {};
    m_copies.clear();
    m_request.round = {};
    m_failures = 0;
    m_refusedSince.reset();
    m_soleVoters.clear();
    if (!m_waiting.empty())
        return setTimer({}, [this] { begin(); });
    m_ports.timers.cancel(m_timer);
    m_isRunning = false;
    m_context.idle(m_key);
}

void Proposer::answer(Call& call, RequestResult<PutResponse> result)
{
    if (call.isAnswered())
        return;
    m_ports.timers.cancel(call.timer);
    QuorumReport& report = result ? result->quorum : result.error().quorum;
    report = m_tally.report(m_ports.peers.self());
    if (const TraceId trace = call.request.trace; !isUntraced(trace))
        m_ports.traces.setNeeded(trace, report.needed);
    std::exchange(call.done, nullptr)(std::move(result));
}

void Proposer::fail(Call& call, Error why)
{
    answer(call, failureOf(call, std::move(why)));
}

void Proposer::failAll(const Error& why)
{
    for (const CallPtr& call : m_decision.calls)
        fail(*call, why);
    endDecision();
}

void Proposer::deadlinePassed(Call& call)
{
    fail(call, noMajority(ErrorCode::DeadlinePassed));
    call.request.content.reset(); // it may stay queued, but no longer counts against the limit
    if (std::ranges::all_of(m_decision.calls, &Call::isAnswered))
        endDecision();
}

Error Proposer::noMajority(ErrorCode code) const
{
    QStringList reasons;
    for (const QuorumReport::Missing& voter : m_tally.report({}).missing)
        reasons.append(m_ports.peers.nameOf(voter.node) + u' ' + describeMissing(voter.reason, voter.detail));
    return {code, u"%1 needs a majority of its primaries%2: %3."_s.arg(
                      m_isOrdinary ? u"A condition on this key"_s : u"This key is strict, and"_s,
                      m_context.voter.electorate.history().terms().size() > 1
                          ? u" both before and after the last change of the ring"_s
                          : QString(),
                      reasons.isEmpty() ? u"they have not decided in time"_s : reasons.join(u"; "))};
}

void Proposer::note(TraceEvent event, NodeId node, const QString& problem) const
{
    for (const CallPtr& call : m_decision.calls) {
        if (isUntraced(call->request.trace) || call->isAnswered())
            continue;
        TraceStep step{.event = event, .node = node, .detail = problem};
        if (problem.isEmpty())
            step.detail = m_request.phase == Phase::Read      ? u"read"_s
                          : m_request.phase == Phase::Prepare ? u"prepare"_s
                          : m_request.phase == Phase::Learn   ? u"learn"_s
                                                              : u"accept"_s;
        m_ports.traces.step(call->request.trace, m_ports.clock.now(), std::move(step));
    }
}

} // namespace ringmaster::strict
